package node

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
)

func TestMappedRolesExpire(t *testing.T) {
	t.Parallel()
	ctx, clock := t.Context(), &later{}
	n := open(t, vfs.NewMem(), clock)
	b := &bench{T: t, users: n.users, at: clock.now().UTC().Truncate(time.Millisecond)}
	b.must(second(n.spaces.CreateSpace(ctx, domain.CreateSpace{Meta: b.meta(), By: rollout.System,
		Space: domain.Space{Slug: "game", Name: "Game"}})))
	const moderator = domain.RoleUser | domain.RoleModerator
	// signIn does what a sign-in through the provider does.
	signIn := func(name string) domain.ID {
		identity := domain.LinkedIdentity{Issuer: "https://id.example", Subject: name, Provider: "acme",
			Roles: moderator}
		b.at = clock.now().UTC().Truncate(time.Millisecond)
		u, err := n.users.IdentityOwner(ctx, identity)
		if err != nil {
			email := name + "@example.org"
			id, _ := n.users.UserID(ctx, email, b.at)
			u, err = n.users.SignUpWithIdentity(ctx, domain.SignUp{Meta: b.meta(), ID: id, Email: email,
				Name: name}, identity)
			b.must(err)
		}
		b.must(second(n.users.UpdateIdentity(ctx, domain.UpdateIdentity{Meta: b.meta(), User: u.ID,
			Identity: identity})))
		b.must(n.spaces.MapMemberships(ctx, domain.MapMemberships{Meta: b.meta(), User: u.ID, Provider: "acme",
			Roles: map[string]domain.Roles{"game": moderator}}))
		return u.ID
	}
	roles := func(id domain.ID) [2]domain.Roles {
		u, err := n.users.User(ctx, id)
		b.must(err)
		spaces, err := n.spaces.RolesOf(ctx, id)
		b.must(err)
		return [2]domain.Roles{u.Roles, spaces["game"]}
	}
	gone, stayed := signIn("gone"), signIn("stayed")
	clock.by.Add(int64(domain.MappedRoleLife - time.Hour))
	signIn("stayed")
	if got := roles(gone); got != [2]domain.Roles{moderator, moderator} {
		t.Fatalf("before the expiry: %v", got)
	}
	clock.by.Add(int64(3 * time.Hour))
	eventually(t, "the roles expire", func() bool {
		clock.by.Add(int64(time.Minute)) // a sweep that was running during the jump delays the next by an hour
		for _, g := range n.replicas() {
			g.actor.Tidy()
		}
		return roles(gone) == [2]domain.Roles{domain.RoleUser, 0}
	})
	if got := roles(stayed); got != [2]domain.Roles{moderator, moderator} {
		t.Errorf("confirmed roles have expired: %v", got)
	}
}
