package rules_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// uploadTested uploads a script with golden tests, which the server runs.
func uploadTested(s *testserver.Site, script, test string) error {
	s.T.Helper()
	module := must(authoring.BuildScript(domain.ScriptProject{
		Script:   script,
		Tests:    "[" + test + "]",
		Manifest: `{"name": "tested", "abi": "ticketing/1"}`,
	}))
	v, _, err := s.Operator.Upload(s.Ctx, "tested", module)
	if text := must(json.Marshal(v)); err == nil && !strings.Contains(string(text), `"state":"probed"`) {
		return fmt.Errorf("the tests did not pass: %s", text)
	}
	return err
}

func tryItem(s *testserver.Site, rule, item string) domain.RuleOutcome {
	s.T.Helper()
	var trial client.Trial
	must(0, json.Unmarshal([]byte(item), &trial.Item))
	return must(s.Operator.Try(s.Ctx, rule, trial)).Outcome
}

func TestAMarkdownPostGetsOneVerdictEverywhere(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const echo = `export default item => ({ action: "hold",
		detail: JSON.stringify([item.kind, item.title, item.text, item.body, item.source, item.tags, item.links]) })`
	const source = "# Help\n\nIs [th**is**](https://a.example/x) a bug?"
	const post = `"title": "Hello", "format": "markdown", "tags": ["bug-report"]`
	item := fmt.Sprintf(`{"kind": "post", %s, "text": %q}`, post, source)
	activateScript(s, "echo", echo, "{}")

	var created struct{ ID domain.ID }
	r := s.Do(s.Operator.Token(), http.MethodPost, "/api/posts", fmt.Sprintf(`{%s, "body": %q}`, post, source))
	r.Decode(&created)
	posted := must(s.Operator.Decisions(s.Ctx, created.ID))[0].Deciding().Detail
	assert.Contains(t, "the rule's input", posted, "Is this a bug?", "bug report")

	assert.Equal(t, "the dry run", tryItem(s, "echo", item).Detail, posted)
	must(0, uploadTested(s, echo, fmt.Sprintf(`{"name": "a", "item": %s, "want": {"detail": %q}}`, item, posted)))
	p := openScriptPage(s, draftPath+"?template=blank").set("name", "draft", "script", echo)
	p.set("kind", "post", "title", "Hello", "text", source, "format", "markdown",
		"tags", "Bug report").press("try").want(200, posted)
	p.set("title", "", "text", "", "tags", "", "item", item).press("try").want(200, posted)

	// The second test has the spelling of earlier releases, which did not append tags to the text.
	must(0, saveConditions(s, s.Operator, `{"rules": [{"name": "Bugs", "when": {"all": [
		{"field": "text", "op": "matches", "value": "this a bug"},
		{"field": "text", "op": "matches", "value": "report"}]},
		"tests": [{"item": `+item+`, "match": true},
			{"item": {"text": "this a bug", "tags": ["report"]}, "match": false}]}]}`))
}

func TestItemsHaveAHistoryScoresAndLists(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	const script = `import { increment, kv, scoreOf, findWord } from "ticketing"
		export default item => {
			const texts = kv.get("texts") + item.text
			kv.set("texts", texts)
			if (item.title && !findWord("bad", "title")) return
			return { action: "hold", detail: [texts, increment("zählen", 60), scoreOf("spam") > 0, item.itemReports,
				!!item.parent, item.emailDomain].join(" ") }
		}`
	const properties = `"text": "d", "isReply": true, "reports": 2, "author": {"emailDomain": "a.example"},
		"scores": {"spam": 80}, "earlier": [{"text": "b", "secondsAgo": 600}, {"text": "c"}],
		"state": {"values": {"texts": "\"a\""}, "counters": [{"name": "zählen", "count": 10}]}`
	const want = "abcd 12 true 2 true a.example"
	activateScript(s, "history", script, "{}")
	assert.Equal(t, "the dry run", tryItem(s, "history", "{"+properties+"}").Detail, want)

	const common = `"config": {"match": [{"label": "bad", "words": {"list": "scams"}}]},
		"item": {"title": "casino", ` + properties + `}`
	must(0, uploadTested(s, script,
		`{"name": "listed", "lists": {"scams": ["casino"]}, `+common+`, "want": {"detail": "`+want+`"}},
		{"name": "empty list", `+common+`, "want": {"action": "none"}}`))

	entries := []string{"casino", "poker"}
	for i := range 200 {
		entries = append(entries, fmt.Sprintf("scam%d", i))
	}
	must(s.Operator.SaveNamedList(s.Ctx, "scams", "", client.NamedListChange{Kind: "words", Entries: entries}))
	activateScript(s, "history", script, `{"match": [{"label": "bad", "words": {"list": "scams"}}]}`)
	must(0, saveConditions(s, s.Operator, `{"rules": [{"name": "Scams",
		"when": {"field": "title", "op": "inList", "value": "scams"}}]}`))

	post := must(s.Member("Ann").CreatePost(s.Ctx, "", "Casino", "Or P-Ó-K-E-R?"))
	decision := must(s.Operator.Decisions(s.Ctx, post.ID))[0].ID
	for _, rule := range []string{"history", "conditions"} {
		made := must(s.Operator.DecisionTest(s.Ctx, decision, rule, false))
		assert.Equal(t, rule+": the entries from a long list", made.Test.Lists["scams"], entries[:2])
		assert.Equal(t, rule+": the hold is reproduced", made.Reproduced && made.Outcome.Catches(), true)
	}
}

func TestStoryAFailedDecisionBecomesATest(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	const fixed = `import { increment, kv } from "ticketing"
		export default item => {
			const again = increment("items", 3600) > 1 && kv.get(item.author) === item.authorName + item.post
			kv.set(item.author, item.authorName + item.post)
			console.log(item.text)
			if (again && item.text.includes("@bob")) return { action: "flag" }
		}`
	broken := strings.Replace(fixed, `return { action: "flag" }`, `throw new Error("boom")`, 1)
	ann := s.Member("Annabel")
	var failed, comment domain.ID

	// The first failure has no version to fall back on, and the second has one.
	for _, versions := range [][]string{{broken}, {fixed, broken + "\n"}} {
		for _, script := range versions {
			activateScript(s, "memory", script, "{}")
		}
		post := must(s.Operator.CreatePost(s.Ctx, "", "Gardening", "What grows in the shade?"))
		must(ann.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "Ferns do well."))
		comment = must(ann.CreateComment(s.Ctx, "", post.ID, domain.ID{}, "Hostas, @bob. I am ann@a.example")).ID
		decision := must(s.Operator.Decisions(s.Ctx, comment))[0]
		failed = decision.ID

		lines := must(s.Operator.RuleLogs(s.Ctx, "memory", 100))
		assert.Equal(t, "the decision of the last line", lines[len(lines)-1].Decision, failed)
		assert.Equal(t, "the decision of the first line", lines[0].Decision, domain.ID{})
		s.Get(s.Operator.Token(), "/plugins/memory/logs").WantText(200, "Failed decision "+failed.String())
		s.Get(s.Operator.Token(), "/decisions/"+failed.String()+"/replay").WantText(200, "rule.js:6", "boom")

		made := must(s.Operator.DecisionTest(s.Ctx, failed, "memory", false))
		test := string(must(json.Marshal(made.Test)))
		assert.Equal(t, "reproduced", made.Reproduced, true)
		assert.Equal(t, "the identifiers that remain", made.Kept, []string{"mentions"})
		assert.Lacks(t, "the test", test, "nnabel", "a.example", decision.Author.String(), post.ID.String())
		if err := uploadTested(s, broken, test); err == nil || !strings.Contains(err.Error(), "boom") {
			t.Errorf("the broken rule with %s: %v", test, err)
		}
		must(0, uploadTested(s, fixed, test))
	}

	deployer := s.Client(s.Key("", "rules").Key, "")
	replay := must(deployer.Replay(s.Ctx, failed))
	if text := must(json.Marshal(replay)); !replay.LogsWithheld || strings.Contains(string(text), "Hostas") {
		t.Errorf("a key with the rules scope got %s", text)
	}
	path := "/api/decisions/" + failed.String() + "/test?rule=memory"
	assert.Equal(t, "the test for that key", s.Get(deployer.Token(), path).Status, http.StatusForbidden)
	kept := must(s.Client(s.Key("", "rules", "moderate").Key, "").DecisionTest(s.Ctx, failed, "memory", true))
	assert.Equal(t, "the kept name", kept.Test.Item.Author.Name, "Annabel")

	must(ann.DeleteComment(s.Ctx, kept.Test.Item.IDs.Post, comment, "*"))
	assert.Equal(t, "after deletion", s.Get(s.Operator.Token(), path).Status, http.StatusConflict)
	path = strings.TrimSuffix(path, "?rule=memory")
	assert.Equal(t, "without a rule", s.Get(s.Operator.Token(), path).Status, http.StatusConflict)
}
