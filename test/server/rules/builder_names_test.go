package rules_test

import (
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

func TestRulesForOneKindLeaveNamesAlone(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	const oneWord = `{"field":"text","op":"matches","value":"^\\S+$"}`
	config := `{"regex":[{"patterns":["^\\S+$"],"kind":"comment","action":"reject"},
		{"patterns":["^\\S+$"],"kind":"post","action":"reject"}],"rules":[
		{"name":"Newcomers","action":"reject","priority":9,"when":{"field":"author.approved","op":"lt","value":1}},
		{"name":"Zebras","action":"reject","message":"No zebras.",
			"when":{"field":"content","op":"contains","value":"zebra"}}`
	for i, limit := range []string{`{"field":"kind","op":"is","value":"comment"}`,
		`{"not":{"field":"kind","op":"is","value":"post"}}`, `{"field":"kind","op":"is","value":["post","comment"]}`,
		`{"field":"isReply","op":"is","value":false}`} {
		config += fmt.Sprintf(`,{"name":"%d","action":"reject","priority":5,"when":{"all":[%s,%s]}}`, i, limit, oneWord)
	}
	must(0, saveConditions(s, s.Operator, config+"]}"))

	for name, scope := range map[string][]string{"scoped": {"comment"}, "unscoped": nil} {
		script := `export default item => (item.text === "Okapi" && item.kind === "comment" ||
			item.text === "` + name + `") && {action: "reject"}`
		module := must(authoring.BuildScript(domain.ScriptProject{
			Script:   script,
			Manifest: `{"name": "names", "abi": "ticketing/1"}`,
		}))
		must(s.Operator.SetRule(s.Ctx, name, "",
			client.RuleChange{Active: uploadPlugin(s, name, module), Scope: scope}))
	}

	ann := s.Member("Ann")
	for name, refused := range map[string]bool{"Okapi": false, "scoped": false, "Zebra": true, "unscoped": true} {
		_, handle := s.Client("", "").SignUp(s.Ctx, name+"@example.com", testserver.Password, "Bo Li", client.WithHandle(name))
		_, signUp := s.Client("", "").SignUp(s.Ctx, name+"@example.org", testserver.Password, name)
		_, rename := ann.SetName(s.Ctx, name)
		for _, err := range []error{signUp, rename, handle} {
			if (err != nil) != refused {
				t.Errorf("the name %s: %v", name, err)
			}
		}
	}
	if _, err := ann.SetName(s.Ctx, "Zebra"); err == nil || !strings.Contains(err.Error(), "No zebras.") {
		t.Errorf("another rule hides the one about names: %v", err)
	}
}

func TestPreviewShowsTheNamesThatARuleWouldStop(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	for i, name := range []string{"李明", "Ann"} {
		user := s.Member(fmt.Sprint("user", i))
		must(user.SetName(s.Ctx, name))
		must(0, user.SignIn(s.Ctx, user.Email, testserver.Password))
		post := must(user.CreatePost(s.Ctx, "", "Hello", "Hello from "+name))
		assert.Equal(t, "the post is decided", len(must(s.Operator.Decisions(s.Ctx, post.ID))) > 0, true)
	}

	p := s.OpenForm(s.Operator, forumEdit, ruleForm).
		Submit(forumDraft, "c1-field", "text", "c1-op", "matches", "c1-text", "^[^a-z]+$")
	p.WantText(http.StatusOK, "matched 0 of the last 2", "also checks display names", "1 of 2 recent authors", "李明")
	for _, without := range []*testserver.FormPage{p.Submit(forumDraft, "then", "flag"), p.Submit(chessDraft),
		p.Submit(forumDraft, "do", "add:0").Submit(forumDraft, "c2-field", "kind", "c2-choice", "comment")} {
		without.WantText(http.StatusOK).LacksText("display names")
	}
}
