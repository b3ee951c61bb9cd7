package spaces_test

import (
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestOneListOfRules(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op, ola := s.Operator.Token(), s.person("ola", "operator", "chess")
	s.setRules(domain.FirstSpace, `{"name":"Casino links","when":{"field":"text","op":"containsWord","value":"roulette"}}`)
	s.setRules("chess", `{"name":"No golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`)

	page := s.pageShows(op, "en", "/plugins", "Spam filter", "Turn off Casino links", "roulette")
	s.equal("the plugin behind the builder's rules", strings.Contains(page, `id="rule-conditions"`), false)
	s.pageShows(op, "en", "/spaces/chess/rules", "Turn off No golf", "Casino links", "On, inherited from the server")
	s.equal("the server's conditions for a space's operator",
		strings.Contains(s.pageShows(ola.Token(), "en", "/spaces/chess/rules", "No golf"), "roulette"), false)

	off := url.Values{"do": {"off"}, "name": {"Casino links"}}
	s.equal("after the switch", s.redirect(op, s.target(page, "/moderation/rules?back="), off), "/plugins")
	s.pageShows(op, "en", "/plugins", "Turn on Casino links")
	s.pageShows(op, "en", "/spaces/chess/rules", "Off on the server")
	s.equal("audit entries", len(s.auditEntries(s.Operator, client.AuditFilter{Action: "rule.change"})), 3)
	s.pageShows(op, "en", "/admin/audit", "turned off the rule", "<bdi>Casino links</bdi>")

	s.pageShows(op, "en", "/moderation/lists", "Blocked words and domains", "/plugins/blocklist/lists?list=")
	s.equal("a plugin's lists for a moderator",
		strings.Contains(s.page(s.serverModerator().Token(), "/moderation/lists"), "/plugins/blocklist"), false)
}

func TestPagesNameTheDecidingRule(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess")
	s.setRules("chess", `{"name":"No golf","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	post := s.post(ada, "chess", "Putting")
	published := s.comment(ada, post.ID, "Keep your wrists still")
	s.comment(ada, post.ID, "Mind the bunker")

	page := s.pageShows(ada.Token(), "en", "/posts/"+post.ID.String(), "by a rule that the moderators wrote")
	s.equal("the rule's name for the author", strings.Contains(page, "No golf"), false)
	s.pageShows(s.Operator.Token(), "en", "/decisions", "Mind the bunker", "No golf", "#c-"+published.ID.String())
}

func TestSpaceChecklist(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	op := s.Operator.Token()
	create := func(slug, purpose string) string {
		return s.redirect(op, "/spaces", url.Values{"slug": {slug}, "name": {slug}, "purpose": {purpose}})
	}
	api := create("game", "moderation")
	s.pageShows(op, "en", api, "0 of 5 steps", "Send your first request")
	s.key("game", "judge")
	s.pageShows(op, "en", api, "1 of 5 steps")

	forum := create("club", "forum")
	s.pageShows(op, "en", forum, "0 of 3 steps", "Start the first topic")
	s.post(s.person("moe", "moderator", "club"), "club", "Welcome")
	s.pageShows(op, "en", forum, "2 of 3 steps")
}
