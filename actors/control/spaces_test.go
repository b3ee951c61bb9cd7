package control_test

import (
	"reflect"
	"testing"
	"time"

	"ticketing/actors/control"

	"ticketing"
)

func TestSpaces(t *testing.T) {
	client, _ := open(t)
	c := control.NewDirectory(client)
	n := uint64(0)
	create := func(slug, name string, roles ticketing.Roles) ticketing.Kind {
		n++
		at := time.UnixMilli(1_800_000_000_000)
		_, err := c.CreateSpace(t.Context(), ticketing.CreateSpace{
			Meta:  ticketing.Meta{ID: ticketing.NewCommandID(at, n), At: at, Fresh: true},
			By:    ticketing.Principal{ID: ticketing.ID{1}, Roles: roles},
			Space: ticketing.Space{Slug: slug, Name: name}})
		return ticketing.KindOf(err)
	}
	for _, tc := range []struct {
		slug, name string
		roles      ticketing.Roles
		want       ticketing.Kind
	}{
		{"game", "Our game", ticketing.RoleModerator, ticketing.Forbidden},
		{"game", "Our game", ticketing.RoleOperator, ticketing.OK},
		{"game", "Another", ticketing.RoleOperator, ticketing.Conflict},
		{"a-site", "A site", ticketing.RoleOperator, ticketing.OK},
		{"Game", "x", ticketing.RoleOperator, ticketing.Invalid},
		{"-x", "x", ticketing.RoleOperator, ticketing.Invalid},
		{"x", "", ticketing.RoleOperator, ticketing.Invalid},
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
	if _, err := c.Space(t.Context(), "none"); ticketing.KindOf(err) != ticketing.NotFound {
		t.Errorf("a space that there is not: %v", err)
	}
}
