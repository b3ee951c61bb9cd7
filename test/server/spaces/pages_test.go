package spaces_test

import (
	"strings"
	"testing"

	"ticketing/client"
)

// What the forms of a space send takes effect, and what is wrong with it comes back with the form.
func TestForms(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ola, ada := s.person("ola", "operator", "chess"), s.person("ada", "")
	send := func(page, form string, want int, says string) {
		t.Helper()
		if status, text := s.request(ola.Token(), "POST", page, form); status != want || !strings.Contains(text, says) {
			t.Errorf("%s %s: %d, want %d and %q: %s", page, form, status, want, says, text)
		}
	}
	const members, settings, rules = "/spaces/chess/members", "/spaces/chess/settings", "/spaces/chess/rules"
	send(members, "email=eve@example.org", 400, "eve@example.org")
	send(members, "email=ada@example.org&role=moderator", 303, "")
	s.equal("role", must(ada.Space(s.ctx, "chess")).Role, "moderator")
	first := must(ola.SpaceMembers(s.ctx, "chess", client.Page{Limit: 1}))
	rest := must(ola.SpaceMembers(s.ctx, "chess", client.Page{Cursor: first.Next})).Items
	s.equal("page by page", len(rest) == 1 && rest[0].ID != first.Items[0].ID, true)
	send(members, "remove=1&id="+ada.id.String(), 303, "")
	s.equal("removed", statusOf(ada.Space(s.ctx, "chess")), 404)

	send(settings, "name=Knights&link=javascript:x", 400, "Knights")
	send(settings, "name=Knights&retentionDays=soon", 400, "whole number")
	send(settings, "name=Knights&retentionDays=7&without=spam&fuelPerSecond=9", 303, "")
	now := must(ola.Space(s.ctx, "chess"))
	s.equal("settings", []any{now.Name, now.RetentionDays, now.Without, now.FuelPerSecond}, "[Knights 7 [] 0]")

	rule := "rule=blocklist&digest=" + must(s.Operator.Rule(s.ctx, "blocklist")).Active
	send(rules, rule+"&do=add", 303, "")
	send(rules, rule+`&version=1&onFailure=hold&config={"patzer"`, 400, "patzer")
	send(rules, rule+`&version=1&onFailure=hold&config={"match":[{"action":"hold","words":["patzer"]}]}`, 303, "")
	for _, step := range [][2]string{{"retire", "allow"}, {"add", "hold"}} {
		send(rules, rule+"&do="+step[0], 303, "")
		s.equal(step[0], must(ola.Judge(s.ctx, "chess", line(step[0], "A patzer moves."))).Action, step[1])
	}
	send("/programs/keys?space=chess", "name=Administrator&scope=write", 400, "")
	send("/programs/keys?space=chess", "name=Clock&scope=write", 200, "tkt_")
}
