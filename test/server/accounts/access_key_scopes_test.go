package accounts_test

import (
	"net/http"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestSpacesScopeCannotEscalate(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.Member("ada")
	ola := s.MemberOf("ola", "operator", "chess")
	key := s.Key("", "spaces")
	host := s.Client(key.Key, "")
	strong := s.Client(s.Key("", domain.AllScopes()...).Key, "")
	set := func(by *client.Client, space string, id domain.ID, role string) int {
		return testserver.StatusOf(by.SetSpaceMember(s.Ctx, space, client.NewSpaceMember{ID: id, Role: role}))
	}
	change := func(to domain.SpaceChange) int { return testserver.StatusOf(host.ChangeSpace(s.Ctx, "chess", to)) }
	must(host.CreateSpace(s.Ctx, "go", "The go club"))
	const lobby = `{"slug":"lobby","name":"Lobby","preset":"chat"}`
	s.Do(key.Key, "POST", "/api/spaces", lobby).Want(http.StatusForbidden, "rules scope")
	s.Do(strong.Token(), "POST", "/api/spaces", lobby).Want(http.StatusCreated)

	own := s.Client(s.Key("golf", "spaces").Key, "")
	for _, step := range []struct {
		name      string
		got, want int
	}{
		{"member", set(host, "chess", ada.ID, "member"), 200},
		{"moderator without moderate", set(host, "chess", ada.ID, "moderator"), 403},
		{"moderator with moderate", set(strong, "chess", ada.ID, "moderator"), 200},
		{"removing a moderator", testserver.StatusOf(0, host.RemoveSpaceMember(s.Ctx, "chess", ada.ID)), 403},
		{"operator", set(strong, "chess", ada.ID, "operator"), 403},
		{"demoting an operator", set(strong, "chess", ola.ID, "member"), 403},
		{"the key's own account", set(host, "chess", key.ID, "member"), 403},
		{"renaming", change(domain.SpaceChange{Name: new("Chess")}), 200},
		{"publishing", change(domain.SpaceChange{Public: new(true)}), 403},
		{"disabling a rule", change(domain.SpaceChange{Without: &[]string{"spam"}}), 403},
		{"a space's key in its space", set(own, "golf", ada.ID, ""), 200},
		{"a space's key elsewhere", set(own, "chess", ada.ID, ""), 403},
		{"a space's key creates one", testserver.StatusOf(own.CreateSpace(s.Ctx, "mine", "Mine")), 403},
	} {
		assert.Equal(t, step.name, step.got, step.want)
	}
}
