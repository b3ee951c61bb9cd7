package moderation_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// uploadTested uploads a script with golden tests, which the server runs.
func (s *site) uploadTested(script, test string) error {
	s.t.Helper()
	module := must(authoring.BuildScript(domain.ScriptProject{Script: script, Tests: "[" + test + "]",
		Manifest: `{"name": "tested", "abi": "ticketing/1"}`}))
	v, _, err := s.Operator.Upload(s.ctx, "tested", module)
	if text := must(json.Marshal(v)); err == nil && !strings.Contains(string(text), `"state":"probed"`) {
		return fmt.Errorf("the tests did not pass: %s", text)
	}
	return err
}

func (s *site) keyWith(scopes ...string) *client.Client {
	key := must(s.Operator.CreateKey(s.ctx, client.NewKey{Name: strings.Join(scopes, "-"), Scopes: scopes}))
	return s.Client(key.Key, "")
}

func (s *site) tryItem(rule, item string) domain.RuleOutcome {
	s.t.Helper()
	var trial client.Trial
	must(0, json.Unmarshal([]byte(item), &trial.Item))
	return must(s.Operator.Try(s.ctx, rule, trial)).Outcome
}

func TestAMarkdownPostGetsOneVerdictEverywhere(t *testing.T) {
	t.Parallel()
	p := startScriptEditor(t)
	s := &site{Site: p.site, t: t, ctx: t.Context()}
	const echo = `export default item => ({ action: "hold",
		detail: JSON.stringify([item.kind, item.title, item.text, item.body, item.source, item.tags, item.links]) })`
	const source = "# Help\n\nIs [th**is**](https://a.example/x) a bug?"
	const post = `"title": "Hello", "format": "markdown", "tags": ["bug-report"]`
	item := fmt.Sprintf(`{"kind": "post", %s, "text": %q}`, post, source)
	s.activateScript("echo", echo, "{}")

	var created struct{ ID domain.ID }
	r := s.Do(t, s.Operator.Token(), http.MethodPost, "/api/posts", fmt.Sprintf(`{%s, "body": %q}`, post, source))
	must(0, json.Unmarshal([]byte(r.Body), &created))
	posted := must(s.Operator.Decisions(s.ctx, created.ID))[0].Deciding().Detail
	if !strings.Contains(posted, "Is this a bug?") || !strings.Contains(posted, "bug report") {
		t.Fatalf("the rule read %s", posted)
	}

	s.equal("the dry run", s.tryItem("echo", item).Detail, posted)
	must(0, s.uploadTested(echo, fmt.Sprintf(`{"name": "a", "item": %s, "want": {"detail": %q}}`, item, posted)))
	p = p.open(draftPath+"?template=blank").set("name", "draft", "script", echo)
	p.set("kind", "post", "title", "Hello", "text", source, "format", "markdown",
		"tags", "Bug report").press("try").shows(200, posted)
	p.set("title", "", "text", "", "tags", "", "item", item).press("try").shows(200, posted)

	// The second test has the spelling of earlier releases, which did not append tags to the text.
	must(0, s.save(s.Operator, `{"rules": [{"name": "Bugs", "when": {"all": [
		{"field": "text", "op": "matches", "value": "this a bug"},
		{"field": "text", "op": "matches", "value": "report"}]},
		"tests": [{"item": `+item+`, "match": true},
			{"item": {"text": "this a bug", "tags": ["report"]}, "match": false}]}]}`))
}

func TestItemsHaveAHistoryScoresAndLists(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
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
	s.activateScript("history", script, "{}")
	s.equal("the dry run", s.tryItem("history", "{"+properties+"}").Detail, want)

	const common = `"config": {"match": [{"label": "bad", "words": {"list": "scams"}}]},
		"item": {"title": "casino", ` + properties + `}`
	must(0, s.uploadTested(script,
		`{"name": "listed", "lists": {"scams": ["casino"]}, `+common+`, "want": {"detail": "`+want+`"}},
		{"name": "empty list", `+common+`, "want": {"action": "none"}}`))

	entries := []string{"casino", "poker"}
	for i := range 200 {
		entries = append(entries, fmt.Sprintf("scam%d", i))
	}
	must(s.Operator.SaveNamedList(s.ctx, "scams", "", client.NamedListChange{Kind: "words", Entries: entries}))
	s.activateScript("history", script, `{"match": [{"label": "bad", "words": {"list": "scams"}}]}`)
	must(0, s.save(s.Operator, `{"rules": [{"name": "Scams",
		"when": {"field": "title", "op": "inList", "value": "scams"}}]}`))
	post := must(s.user("Ann", "", "").CreatePost(s.ctx, "", "Casino", "Or P-Ó-K-E-R?"))
	decision := must(s.Operator.Decisions(s.ctx, post.ID))[0].ID
	for _, rule := range []string{"history", "conditions"} {
		made := must(s.Operator.DecisionTest(s.ctx, decision, rule, false))
		s.equal(rule+": the entries from a long list", made.Test.Lists["scams"], entries[:2])
		s.equal(rule+": the hold is reproduced", made.Reproduced && made.Outcome.Catches(), true)
	}
}

func TestStoryAFailedDecisionBecomesATest(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	const fixed = `import { increment, kv } from "ticketing"
		export default item => {
			const again = increment("items", 3600) > 1 && kv.get(item.author) === item.authorName + item.post
			kv.set(item.author, item.authorName + item.post)
			console.log(item.text)
			if (again && item.text.includes("@bob")) return { action: "flag" }
		}`
	broken := strings.Replace(fixed, `return { action: "flag" }`, `throw new Error("boom")`, 1)
	ann := s.user("Annabel", "", "")
	var failed, comment domain.ID

	// The first failure has no version to fall back on, and the second has one.
	for _, versions := range [][]string{{broken}, {fixed, broken + "\n"}} {
		for _, script := range versions {
			s.activateScript("memory", script, "{}")
		}
		post := must(s.Operator.CreatePost(s.ctx, "", "Gardening", "What grows in the shade?"))
		must(ann.CreateComment(s.ctx, "", post.ID, domain.ID{}, "Ferns do well."))
		comment = must(ann.CreateComment(s.ctx, "", post.ID, domain.ID{}, "Hostas, @bob. I am ann@a.example")).ID
		decision := must(s.Operator.Decisions(s.ctx, comment))[0]
		failed = decision.ID

		lines := must(s.Operator.RuleLogs(s.ctx, "memory", 100))
		s.equal("the decision of the last line", lines[len(lines)-1].Decision, failed)
		s.equal("the decision of the first line", lines[0].Decision, domain.ID{})
		s.open(s.Operator, "/plugins/memory/logs").expect(200, "Failed decision "+failed.String())
		s.open(s.Operator, "/decisions/"+failed.String()+"/replay").expect(200, "rule.js:6", "boom")

		made := must(s.Operator.DecisionTest(s.ctx, failed, "memory", false))
		test := string(must(json.Marshal(made.Test)))
		s.equal("reproduced", made.Reproduced, true)
		s.equal("the identifiers that remain", strings.Join(made.Kept, ","), "mentions")
		for _, personal := range []string{"nnabel", "a.example", decision.Author.String(), post.ID.String()} {
			if strings.Contains(test, personal) {
				t.Errorf("%s remains in %s", personal, test)
			}
		}
		if err := s.uploadTested(broken, test); err == nil || !strings.Contains(err.Error(), "boom") {
			t.Errorf("the broken rule with %s: %v", test, err)
		}
		must(0, s.uploadTested(fixed, test))
	}

	deployer := s.keyWith("rules")
	replay := must(deployer.Replay(s.ctx, failed))
	if text := must(json.Marshal(replay)); !replay.LogsWithheld || strings.Contains(string(text), "Hostas") {
		t.Errorf("a key with the rules scope got %s", text)
	}
	path := "/api/decisions/" + failed.String() + "/test?rule=memory"
	s.equal("the test for that key", s.Do(t, deployer.Token(), http.MethodGet, path, "").Status, http.StatusForbidden)
	kept := must(s.keyWith("rules", "moderate").DecisionTest(s.ctx, failed, "memory", true))
	s.equal("the kept name", kept.Test.Item.Author.Name, "Annabel")

	must(ann.DeleteComment(s.ctx, kept.Test.Item.IDs.Post, comment, "*"))
	s.equal("after deletion", s.Do(t, s.Operator.Token(), http.MethodGet, path, "").Status, http.StatusConflict)
	path = strings.TrimSuffix(path, "?rule=memory")
	s.equal("without a rule", s.Do(t, s.Operator.Token(), http.MethodGet, path, "").Status, http.StatusConflict)
}
