package moderation_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/plugins/authoring"
)

// save replaces the conditions of a client's space.
func (s *site) save(c *client.Client, config string) error {
	_, err := c.SaveConditions(s.ctx, must(c.Conditions(s.ctx)).ETag, client.ConditionsChange{Config: []byte(config)})
	return err
}

func TestRulesForOneKindLeaveNamesAlone(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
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
	must(0, s.save(s.Operator, config+"]}"))
	for name, scope := range map[string][]string{"scoped": {"comment"}, "unscoped": nil} {
		script := `export default item => (item.text === "Okapi" && item.kind === "comment" ||
			item.text === "` + name + `") && {action: "reject"}`
		v, _, err := s.Operator.Upload(s.ctx, name, must(authoring.BuildScript(domain.ScriptProject{Script: script,
			Manifest: `{"name": "names", "abi": "ticketing/1"}`})))
		must(0, err)
		must(s.Operator.SetRule(s.ctx, name, "", client.RuleChange{Active: v.Digest.String(), Scope: scope}))
	}

	ann := s.user("Ann", "", "")
	for name, refused := range map[string]bool{"Okapi": false, "scoped": false, "Zebra": true, "unscoped": true} {
		_, handle := s.Client("", "").SignUpWithHandle(s.ctx, name+"@example.com", "a long passphrase", "Bo Li", name)
		_, signUp := s.Client("", "").SignUp(s.ctx, name+"@example.org", "a long passphrase", name)
		_, rename := ann.SetName(s.ctx, name)
		for _, err := range []error{signUp, rename, handle} {
			if (err != nil) != refused {
				t.Errorf("the name %s: %v", name, err)
			}
		}
	}
	if _, err := ann.SetName(s.ctx, "Zebra"); err == nil || !strings.Contains(err.Error(), "No zebras.") {
		t.Errorf("another rule hides the one about names: %v", err)
	}
}

func TestPreviewShowsTheNamesThatARuleWouldStop(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	for i, name := range []string{"李明", "Ann"} {
		user := s.user(fmt.Sprint("user", i), "", "")
		must(user.SetName(s.ctx, name))
		must(0, user.SignIn(s.ctx, fmt.Sprint("user", i, "@example.org"), "a long passphrase"))
		post := must(user.CreatePost(s.ctx, "", "Hello", "Hello from "+name))
		s.equal("the post is decided", len(must(s.Operator.Decisions(s.ctx, post.ID))) > 0, true)
	}
	const edit, draft = "/moderation/rules/edit", "/moderation/rules/draft"
	p := s.open(s.Operator, edit).submit(draft, "c1-field", "text", "c1-op", "matches", "c1-text", "^[^a-z]+$")
	p.expect(http.StatusOK, "matched 0 of the last 2", "also checks display names", "1 of 2 recent authors", "李明")
	for _, without := range []*page{p.submit(draft, "then", "flag"), p.submit(draft + "?space=chess"),
		p.submit(draft, "do", "add:0").submit(draft, "c2-field", "kind", "c2-choice", "comment")} {
		if without.expect(http.StatusOK); strings.Contains(without.text, "display names") {
			t.Errorf("the rule does not check names:\n%s", without.text)
		}
	}
}
