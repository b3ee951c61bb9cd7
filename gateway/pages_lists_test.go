package gateway

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/domain"
)

// list sends the form of a list.
func (c *console) list(list, kind string, pairs ...string) answer {
	c.t.Helper()
	all := append([]string{csrfField, c.token("/plugins/links/lists"), "version", fmt.Sprint(c.rule().Changed),
		"list", list, "kind", kind}, pairs...)
	return c.send("POST", "/plugins/links/lists", encoded(all...))
}

const listed = `{"max":1,"match":[{"label":"ads","words":["a"]},{"label":"links","domains":["x.example"]},{"label":"rude","words":["b"]}]}`

// Who does not know JSON changes lists all the same, and loses nothing.
func TestListsOnThePage(t *testing.T) {
	c := newConsole(t)
	c.save(listed).want(303)
	c.page("/plugins/links", `href="/plugins/links/lists?list=rude&amp;kind=words"`)
	c.page("/plugins/links/lists?list=rude&kind=words", `href="/plugins/links/lists?list=ads&amp;kind=words"`,
		"rude: 1 entry", ">\nb\n</textarea>")
	c.says(c.list("rude", "words", "mode", "add", "more", " \n").want(400), "Enter one entry per line")
	c.list("rude", "words", "mode", "add", "more", "two  words\n\n# a comment\nc* \nb").want(303)
	c.list("links", "domains", "mode", "add", "more", "https://www.bad.example/\n0.0.0.0 worse.example").want(303)
	want := `{"max":1,"match":[{"label":"ads","words":["a"]},{"label":"links","domains":["x.example","bad.example","worse.example"]},` +
		`{"label":"rude","words":["b","two words","c*"]}]}`
	if string(c.rule().Config) != want {
		t.Errorf("%s", c.rule().Config)
	}
	c.says(c.list("links", "domains", "mode", "replace", "entries", "one.example\nnonsense").want(400),
		"line 2, “nonsense”", "one.example\nnonsense", `name="skip"`)
	c.list("links", "domains", "mode", "replace", "entries", "one.example\nnonsense", "skip", "1").want(303)
	c.list("ads", "words", "mode", "replace", "entries", "a*b\nfine").want(303)
	c.page("/plugins/links/lists?list=ads&kind=words", "1 entry is matched literally", "a*b")
	if r := c.send("GET", "/plugins/links/lists/file?list=links&kind=domains", ""); string(r.Body) != "one.example\n" {
		t.Errorf("%q", r.Body)
	}
	for i := range c.w.m.plugins {
		c.w.m.plugins[i].Manifest.Capabilities = []string{"match"}
	}
	c.says(c.list("mine", "domains", "mode", "new", "first", "nonsense").want(400), "line 1, “nonsense”",
		`value="mine"`)
	c.list("mine", "domains", "mode", "new", "first", "my.example").want(303)
	if !strings.HasSuffix(string(c.rule().Config), `,{"label":"mine","domains":["my.example"]}]}`) {
		t.Errorf("%s", c.rule().Config)
	}
}

// A long list fits through the API, and comes back whole.
func TestLongLists(t *testing.T) {
	c := newConsole(t)
	c.save(listed).want(303)
	op, many := c.w.op, make([]string, 100_000)
	for i := range many {
		many[i] = fmt.Sprintf("word number %d", i)
	}
	body := `{"list":"rude","mode":"add","entries":["` + strings.Join(many, `","`) + `"]}`
	if r := op.do("POST", "/api/rules/links/lists", body).want(200); !strings.Contains(string(r.Body), `"count":100001`) {
		t.Errorf("%.300s", r.Body)
	}
	if n := len(c.rule().Config); n > 1000 {
		t.Errorf("the config has %d bytes", n)
	}
	r := op.do("GET", "/api/rules/links/lists?list=rude", "").want(200)
	if !strings.Contains(string(r.Body), `"word number 99999"]`) {
		t.Errorf("%.300s", r.Body)
	}
	c.page("/plugins/links/lists?list=rude&kind=words", "100001 entries", "too long to edit here")
	r = op.do("POST", "/api/rules/links/lists", `{"list":"rude","mode":"replace","entries":["b"]}`).want(200)
	if !strings.Contains(string(r.Body), `"removed":100000`) {
		t.Errorf("%s", r.Body)
	}
	if string(c.rule().Config) != listed {
		t.Errorf("%s", c.rule().Config)
	}
	big := `{"match":[{"words":["` + strings.Join(many[:30_000], `","`) + `"]}]}`
	c.save(big, "drop", "1").want(303)
	if n := len(c.rule().Config); n > 1000 || len(big) < domain.MaxRuleConfig {
		t.Errorf("a config of %d bytes is stored with %d", len(big), n)
	}
	op.do("POST", "/api/rules/links/lists", `{"list":"none","mode":"add","entries":["b"]}`).want(400)
	op.do("POST", "/api/rules/links/lists", `{"mode":"burn","entries":["b"]}`).want(400)
}
