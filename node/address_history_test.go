package node

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// The address history survives a restore into more shards.
func TestAddressHistoryInBackup(t *testing.T) {
	n := openShards(t, vfs.NewMem(), 2)
	b := &bench{T: t, users: n.users, at: time.Now().UTC().Truncate(time.Millisecond)}
	until := b.at.Add(time.Hour)
	var deleted domain.User
	for _, email := range []string{"ann@example.org", "bob@example.org"} {
		u := b.signUp(email, "h", domain.RoleUser)
		b.must(second(n.users.Suspend(t.Context(), domain.Suspend{Meta: b.meta(), User: u.ID, Until: until,
			Reason: "Spam.", By: domain.Principal{ID: domain.ID{1}, Roles: domain.RoleModerator}})))
		b.must(second(n.users.RemoveUser(t.Context(), domain.RemoveUser{Meta: b.meta(), User: u.ID,
			PasswordHash: "h"})))
		deleted = u
	}
	path, fs := filepath.Join(t.TempDir(), "backup"), vfs.NewMem()
	(&backupFixture{Node: n, t: t}).backup(path, "")
	closeNode(t, n)
	b.must(second(Restore(t.Context(), smallConfig(0), path, Restoration{Shards: 4}, quietOptions(t, fs))))
	b.users = openShards(t, fs, 0).users

	signUp := func(c domain.SignUp) domain.User {
		var err error
		c.Name = "Ann"
		c.ID, err = b.users.UserID(t.Context(), c.Email, b.at)
		b.must(err)
		u, err := b.users.SignUp(t.Context(), c)
		b.must(err)
		return u
	}
	if u := signUp(domain.SignUp{Email: deleted.Email, Existing: true}); u.ID != deleted.ID || !u.Removed {
		t.Errorf("an import recreates %+v", u)
	}
	retried := domain.SignUp{Meta: b.meta(), Email: "ann@example.org", PasswordHash: "h"}
	if u, again := signUp(retried), signUp(retried); !u.Suspension.Until.Equal(until) || again.ID != u.ID {
		t.Errorf("signed up as %+v, and on retry as %+v", u, again)
	}
	b.at = until
	if u := b.signUp("bob@example.org", "h", domain.RoleUser); !u.Suspension.Until.IsZero() {
		t.Errorf("an expired suspension is inherited: %+v", u)
	}
}
