package control_test

import (
	"reflect"
	"testing"
	"time"

	"ticketing/actors/control"

	"ticketing/domain"
)

func TestSpaces(t *testing.T) {
	client, _ := open(t)
	c := control.NewDirectory(client)
	n := uint64(0)
	create := func(slug, name string, roles domain.Roles) domain.Kind {
		n++
		at := time.UnixMilli(1_800_000_000_000)
		_, err := c.CreateSpace(t.Context(), domain.CreateSpace{
			Meta:  domain.Meta{ID: domain.NewCommandID(at, n), At: at, Fresh: true},
			By:    domain.Principal{ID: domain.ID{1}, Roles: roles},
			Space: domain.Space{Slug: slug, Name: name}})
		return domain.KindOf(err)
	}
	for _, tc := range []struct {
		slug, name string
		roles      domain.Roles
		want       domain.Kind
	}{
		{"game", "Our game", domain.RoleModerator, domain.Forbidden},
		{"game", "Our game", domain.RoleOperator, domain.OK},
		{"game", "Another", domain.RoleOperator, domain.Conflict},
		{"a-site", "A site", domain.RoleOperator, domain.OK},
		{"Game", "x", domain.RoleOperator, domain.Invalid},
		{"-x", "x", domain.RoleOperator, domain.Invalid},
		{"x", "", domain.RoleOperator, domain.Invalid},
	} {
		if got := create(tc.slug, tc.name, tc.roles); got != tc.want {
			t.Errorf("%s, %s: %v, want %v", tc.slug, tc.name, got, tc.want)
		}
	}
	all, err := c.Spaces(t.Context())
	if err != nil || len(all) != 2 || all[0].Slug != "a-site" || all[1].Name != "Our game" {
		t.Errorf("%+v, %v", all, err)
	}
	if s, err := c.Space(t.Context(), "game"); err != nil || !reflect.DeepEqual(s, all[1]) {
		t.Errorf("%+v, %v", s, err)
	}
	if _, err := c.Space(t.Context(), "none"); domain.KindOf(err) != domain.NotFound {
		t.Errorf("a space that there is not: %v", err)
	}
}

func TestCachedSpaceFollowsTheReplica(t *testing.T) {
	const origin = "https://game.example"
	client, _ := open(t)
	reader, writer := control.NewDirectory(client), control.NewDirectory(client)
	read := func() domain.Space {
		s, err := reader.Space(t.Context(), "game")
		must(t, err)
		return s
	}
	_, err := writer.CreateSpace(t.Context(), domain.CreateSpace{By: operator,
		Space: domain.Space{Slug: "game", Name: "Game"}})
	must(t, err)
	read()
	_, err = writer.ChangeSpace(t.Context(), domain.ChangeSpace{By: operator, Slug: "game",
		Embed: &domain.EmbedSettings{Origins: []string{origin}}})
	must(t, err)
	for range 2 {
		s := read()
		if !s.Embed.Allows(origin) {
			t.Fatalf("the origins are %q", s.Embed.Origins)
		}
		s.Embed.Origins[0] = "changed by a caller"
	}
}
