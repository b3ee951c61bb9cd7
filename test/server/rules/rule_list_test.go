package rules_test

import (
	"net/url"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestOneListOfRules(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := s.Operator.Token()
	ola := s.MemberOf("ola", "operator", "chess")
	s.SetRules(domain.FirstSpace,
		`{"name":"Casino links","when":{"field":"text","op":"containsWord","value":"roulette"}}`)
	s.SetRules("chess", `{"name":"No golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`)

	page := s.Get(op, "/plugins").Want(200, "Spam filter", "Turn off Casino links", "roulette")
	page.Lacks(`id="rule-conditions"`) // the plugin behind the builder's rules
	s.Get(op, "/spaces/chess/rules").Want(200, "Turn off No golf", "Casino links", "On, inherited from the server")
	s.Get(ola.Token(), "/spaces/chess/rules").Want(200, "No golf").Lacks("roulette") // the server's condition

	off := url.Values{"do": {"off"}, "name": {"Casino links"}}
	next := s.Do(op, "POST", page.Link("/moderation/rules?back="), off.Encode()).Location()
	assert.Equal(t, "the page after the switch", next, "/plugins")
	s.Get(op, "/plugins").Want(200, "Turn on Casino links")
	s.Get(op, "/spaces/chess/rules").Want(200, "Off on the server")
	assert.Equal(t, "audit entries", len(s.AuditEntries(s.Operator, client.AuditFilter{Action: "rule.change"})), 3)
	s.Get(op, "/admin/audit").Want(200, "turned off the rule", "<bdi>Casino links</bdi>")

	s.Get(op, "/moderation/lists").Want(200, "Built-in blocklist", "/plugins/blocklist/lists?list=")
	s.Get(s.Moderator("sid").Token(), "/moderation/lists").Want(200).Lacks("/plugins/blocklist")
}

func TestPagesNameTheDecidingRule(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess")
	s.SetRules("chess", `{"name":"No golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	post := s.Post(ada, "chess", "Putting")
	published := s.Comment(ada, post.ID, "Keep your wrists still")
	s.Comment(ada, post.ID, "Mind the bunker")

	page := s.Get(ada.Token(), "/posts/"+post.ID.String()).Want(200, "by a rule that the moderators wrote")
	assert.Lacks(t, "the author's page", page.Body, "No golf")
	s.Get(s.Operator.Token(), "/decisions").Want(200, "Mind the bunker", "No golf", "#c-"+published.ID.String())
}

func TestSpaceChecklist(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	op := s.Operator.Token()
	create := func(slug, purpose string) string {
		form := url.Values{"slug": {slug}, "name": {slug}, "purpose": {purpose}}
		return s.Do(op, "POST", "/spaces", form.Encode()).Location()
	}

	api := create("game", "moderation")
	s.Get(op, api).Want(200, "0 of 5 steps", "Send your first request")
	s.Key("game", "judge")
	s.Get(op, api).Want(200, "1 of 5 steps")

	forum := create("club", "forum")
	s.Get(op, forum).Want(200, "0 of 3 steps", "Start the first topic")
	s.Post(s.MemberOf("moe", "moderator", "club"), "club", "Welcome")
	s.Get(op, forum).Want(200, "2 of 3 steps")
}
