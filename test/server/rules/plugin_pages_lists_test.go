package rules_test

import (
	"fmt"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/web"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

const threeLists = `{"max":1,"match":[{"label":"ads","words":["a"]},{"label":"links","domains":["x.example"]},` +
	`{"label":"rude","words":["b"]}]}`

// Forms edit the lists in a config without JSON, and leave the rest of it alone.
func TestListsOnThePage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	f := newPluginFixture(s)
	edit := func(mode, list, kind string, fields ...string) browser.Response {
		return f.submit("/lists", append(fields, "mode", mode, "list", list, "kind", kind)...)
	}
	f.save(threeLists).Want(303)
	f.wantPage("", `href="/plugins/house/lists?list=rude&amp;kind=words"`)
	f.wantPage("/lists", `name="csrf_token"`)
	f.wantPage("/lists?list=rude&kind=words",
		`href="/plugins/house/lists?list=ads&amp;kind=words"`, "rude: 1 entry", ">\nb\n</textarea>")

	edit("add", "rude", "words", "more", " \n").Want(400, "Enter one entry per line")
	edit("add", "rude", "words", "more", "two  words\n\n# a comment\nc* \nb").Want(303)
	edit("add", "links", "domains", "more", "https://www.bad.example/\n0.0.0.0 worse.example").Want(303)
	assert.Equal(t, "the config", string(f.rule().Config), `{"max":1,"match":[{"label":"ads","words":["a"]},`+
		`{"label":"links","domains":["x.example","bad.example","worse.example"]},`+
		`{"label":"rude","words":["b","two words","c*"]}]}`)

	edit("replace", "links", "domains", "entries", "one.example\nnonsense").
		Want(400, "line 2, “nonsense”", "one.example\nnonsense", `name="skip"`)
	edit("replace", "links", "domains", "entries", "one.example\nnonsense", "skip", "1").Want(303)
	edit("replace", "ads", "words", "entries", "a*b\nfine").Want(303)
	f.wantPage("/lists?list=ads&kind=words", "1 entry is matched literally", "a*b")
	file := s.Get(s.Operator.Token(), "/plugins/house/lists/file?list=links&kind=domains")
	assert.Equal(t, "the download", file.Body, "one.example\n")

	edit("new", "mine", "domains", "first", "nonsense").Want(400, "line 1, “nonsense”", `value="mine"`)
	edit("new", "mine", "domains", "first", "my.example").Want(303)
	assert.Contains(t, "the config", string(f.rule().Config), `,{"label":"mine","domains":["my.example"]}]}`)
}

// A long list is stored outside the config, and can be read back in full.
func TestLongLists(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	op := s.Operator.Token()
	f := newPluginFixture(s)
	f.save(threeLists).Want(303)
	words := make([]string, 100_000)
	for i := range words {
		words[i] = fmt.Sprintf("word number %d", i)
	}
	wantSmallConfig := func() {
		t.Helper()
		set := must(s.Node.Services().Plugins.RuleSet(s.Ctx))
		if n := len(web.FindRule(&set, "house").Config); n > 1000 {
			t.Errorf("the stored config has %d bytes", n)
		}
	}

	const path = "/api/rules/house/lists"
	s.Do(op, "POST", path, `{"list":"rude","mode":"add","entries":`+testserver.JSON(words)+`}`).Want(200,
		`"count":100001`)
	wantSmallConfig()
	s.Get(op, path+"?list=rude").Want(200, `"word number 99999"]`)
	f.wantPage("/lists?list=rude&kind=words", "100001 entries", "too long to edit here")

	s.Do(op, "POST", path, `{"list":"rude","mode":"replace","entries":["b"]}`).Want(200, `"removed":100000`)
	assert.Equal(t, "the config", string(f.rule().Config), threeLists)

	large := `{"match":[{"words":` + testserver.JSON(words[:30_000]) + `}]}`
	assert.Equal(t, "the config exceeds the limit", len(large) > domain.MaxRuleConfig, true)
	f.save(large, "drop", "1").Want(303)
	wantSmallConfig()

	s.Do(op, "POST", path, `{"list":"none","mode":"add","entries":["b"]}`).Want(400)
	s.Do(op, "POST", path, `{"mode":"burn","entries":["b"]}`).Want(400)
}
