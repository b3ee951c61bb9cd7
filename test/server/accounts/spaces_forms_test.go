package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// The forms of a space apply valid input, and show invalid input again with an error.
func TestForms(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ola := s.MemberOf("ola", "operator", "chess")
	ada := s.Member("ada")
	send := func(page, form string, want int, text string) {
		t.Helper()
		r := s.Do(ola.Token(), "POST", page, form)
		assert.Equal(t, page+" with "+form, accessStatus(r), want)
		assert.Contains(t, page, r.Body, text)
	}

	const members, settings, rules = "/spaces/chess/members", "/spaces/chess/settings", "/spaces/chess/rules"
	send(members, "email=eve@example.org", 400, "eve@example.org")
	send(members, "email=ada@example.org&role=moderator", 303, "")
	assert.Equal(t, "role", must(ada.Space(s.Ctx, "chess")).Role, "moderator")

	first := must(ola.SpaceMembers(s.Ctx, "chess", client.Page{Limit: 1}))
	rest := must(ola.SpaceMembers(s.Ctx, "chess", client.Page{Cursor: first.Next})).Items
	assert.Equal(t, "page by page", len(rest) == 1 && rest[0].ID != first.Items[0].ID, true)

	send(members, "remove=1&id="+ada.ID.String(), 303, "")
	assert.Equal(t, "removed", testserver.StatusOf(ada.Space(s.Ctx, "chess")), 404)

	send(settings, "name=Knights&link=javascript:x", 400, "Knights")
	send(settings, "name=Knights&retentionDays=soon", 400, "whole number")
	send(settings, "name=Knights&retentionDays=7&without=spam&fuelPerSecond=9", 303, "")
	now := must(ola.Space(s.Ctx, "chess"))
	assert.Equal(t, "the name", now.Name, "Knights")
	assert.Equal(t, "the retention", now.RetentionDays, 7)
	assert.Equal(t, "the excluded rules", now.Without, nil)
	assert.Equal(t, "the fuel limit", now.FuelPerSecond, 0)

	rule := "rule=blocklist&digest=" + must(s.Operator.Rule(s.Ctx, "blocklist")).Active
	send(rules, rule+"&do=add", 303, "")
	send(rules, rule+`&version=1&onFailure=hold&config={"patzer"`, 400, "patzer")
	send(rules, rule+`&version=1&onFailure=hold&config={"match":[{"action":"hold","words":["patzer"]}]}`, 303, "")
	for _, step := range [][2]string{{"retire", "allow"}, {"add", "hold"}} {
		send(rules, rule+"&do="+step[0], 303, "")
		verdict := must(ola.Judge(s.Ctx, "chess", testserver.Item(step[0], "A patzer moves.")))
		assert.Equal(t, step[0], verdict.Action, step[1])
	}

	send("/programs/keys?space=chess", "name=Administrator&scope=write", 400, "")
	send("/programs/keys?space=chess", "name=Clock&scope=write", 200, "tkt_")
}
