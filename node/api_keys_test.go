package node

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// appBench signs the users of an app in.
type appBench struct {
	*bench
	n *Node
}

// enter lets somebody in by an assertion; name is what the app says, and what the gateway makes of it.
func (b appBench) enter(subject, assertion, name string) (domain.User, error) {
	foreign := domain.ForeignUser(domain.ID{1}, subject)
	id, err := b.users.UserID(b.Context(), foreign, b.at)
	b.must(err)
	return b.users.EnterByApp(b.Context(), domain.EnterByApp{Meta: b.meta(), ID: id, Foreign: foreign, Said: name,
		Name: name, Assertion: hashOf(assertion), Until: b.at.Add(time.Hour)})
}

// An app's user is the same person each time; an assertion counts once; and what was decided about somebody here stays.
func TestUsersOfApps(t *testing.T) {
	n := open(t, vfs.NewMem(), &later{})
	b := appBench{&bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}, n}
	op := b.signUp("op@example.org", "h", domain.RoleUser|domain.RoleOperator)
	by := domain.Principal{ID: op.ID, Name: op.Name, Roles: op.Roles}
	kim, err := b.enter("7", "a", "Kim")
	b.must(err)
	if _, err := b.enter("7", "a", "Kim"); domain.KindOf(err) != domain.Unauthorized {
		t.Errorf("the same assertion again: %v", err)
	}
	_, err = n.users.GiveName(t.Context(), domain.GiveName{Meta: b.meta(), By: by, User: kim.ID, Name: "Plain"})
	b.must(err)
	if u, err := b.enter("7", "b", "Kim"); err != nil || u.ID != kim.ID || u.Name != "Plain" {
		t.Errorf("the app takes back what a moderator did: %+v, %v", u, err)
	}
	if u, err := b.enter("7", "c", "Kim B."); err != nil || u.Name != "Kim B." {
		t.Errorf("a new name: %+v, %v", u, err)
	}
	email := func(address string) (domain.User, error) {
		return n.users.SetAppEmail(t.Context(), domain.SetAppEmail{Meta: b.meta(), User: kim.ID, Email: address})
	}
	if _, err := email("op@example.org"); domain.KindOf(err) != domain.Conflict {
		t.Errorf("somebody else's address: %v", err)
	}
	for _, address := range []string{"kim@example.org", "kim@example.net"} {
		if u, err := email(address); err != nil || u.Email != address || !u.Verified {
			t.Errorf("%+v, %v", u, err)
		}
	}
	b.signUp("kim@example.org", "h", domain.RoleUser) // nobody has it any more

	_, err = n.users.SetRoles(t.Context(), domain.SetRoles{Meta: b.meta(), By: by, User: kim.ID,
		Roles: domain.RoleOperator})
	b.must(err)
	us, err := n.users.StartSession(t.Context(), domain.StartSession{Meta: b.meta(), User: kim.ID,
		ID: domain.NewID(kim.ID.Slot(), b.at, 1), App: domain.ID{1}})
	if b.must(err); us.User.Roles != domain.RoleUser {
		t.Errorf("who comes by an app has the roles %v", us.User.Roles.Names())
	}
	_, err = n.users.SetDisabled(t.Context(), domain.SetDisabled{Meta: b.meta(), By: by, User: kim.ID, Disabled: true})
	b.must(err)
	if _, err := b.enter("7", "d", "Kim"); domain.KindOf(err) != domain.Forbidden {
		t.Errorf("a disabled account: %v", err)
	}
}
