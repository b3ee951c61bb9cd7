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

	const members, settings = "/spaces/chess/members", "/spaces/chess/settings"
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

	const rule, retire = "/plugins/blocklist/rule?space=chess", "/plugins/blocklist/change/retire?space=chess"
	form := "version=0&onFailure=hold&scope=post&scope=comment&active=" + must(s.Operator.Rule(s.Ctx, "blocklist")).Active
	judge := func(id string) string {
		return must(ola.Judge(s.Ctx, "chess", testserver.Item(id, "A patzer moves."))).Action
	}
	send(rule, form+`&config={"patzer"`, 400, "patzer")
	send(rule, form+`&config={"match":[{"action":"hold","words":["patzer"]}]}`, 303, "")
	assert.Equal(t, "with the rule", judge("1"), "hold")
	send(retire, "version=1", 303, "")
	assert.Equal(t, "without the rule", judge("2"), "allow")

	send("/programs/keys?space=chess", "name=Administrator&scope=write", 400, "")
	send("/programs/keys?space=chess", "name=Clock&scope=write", 200, "tkt_")
}
