package query

import (
	"slices"
	"testing"
	"time"

	"ticketing"
)

// People are found by parts of their names, page by page, the newest first; removed accounts are not.
func TestPeople(t *testing.T) {
	p := openEmpty(t)
	for i, u := range []ticketing.User{
		{Name: "Ann Müller", Email: "ann@example.org"},
		{Name: "Bob", Email: "mul@example.org", Roles: ticketing.RoleModerator},
		{Name: "MULLIGAN", Suspension: ticketing.Suspension{Until: began.Add(time.Hour)}}, {Name: "amüller"},
		{Name: "x", Removed: true}, {Name: "Zoë"}, {Name: "Κόσμος O’Neill"},
	} {
		u.CreatedAt = began.Add(time.Duration(i) * time.Second)
		u.ID = ticketing.NewID(ticketing.Slot(900-100*i), u.CreatedAt, uint64(i))
		push(t, p, Source{"users", 0}, &ticketing.UserSignedUp{User: u})
	}
	for _, tc := range []struct {
		name   string
		filter ticketing.PeopleFilter
		want   []string
	}{
		{"all", ticketing.PeopleFilter{},
			[]string{"Κόσμος O’Neill", "Zoë", "amüller", "MULLIGAN", "Bob", "Ann Müller"}},
		{"name", ticketing.PeopleFilter{Text: " MÜL"}, []string{"amüller", "Ann Müller"}},
		{"other letters", ticketing.PeopleFilter{Text: "ΚΌΣΜΟΣ O'N"}, []string{"Κόσμος O’Neill"}},
		{"name only", ticketing.PeopleFilter{Text: "mul"}, []string{"MULLIGAN"}},
		{"address, too", ticketing.PeopleFilter{Text: "mul", Emails: true}, []string{"MULLIGAN", "Bob"}},
		{"staff", ticketing.PeopleFilter{Role: ticketing.RoleModerator | ticketing.RoleOperator}, []string{"Bob"}},
		{"suspended", ticketing.PeopleFilter{Suspended: began}, []string{"MULLIGAN"}},
		{"no longer", ticketing.PeopleFilter{Suspended: began.Add(time.Hour)}, nil},
	} {
		var got []string
		for pg := (ticketing.Page{Limit: 2}); ; {
			found, err := p.People(t.Context(), tc.filter, pg)
			if err != nil {
				t.Fatal(err)
			}
			for _, u := range found.People {
				got = append(got, u.Name)
			}
			if pg.After = found.Next; pg.After == "" {
				break
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: %q, want %q", tc.name, got, tc.want)
		}
	}
}

func TestStaffFollowsRoles(t *testing.T) {
	p := openEmpty(t)
	u := ticketing.User{ID: ticketing.NewID(1, began, 1), CreatedAt: began, Name: "Ann"}
	push(t, p, Source{"users", 0}, &ticketing.UserSignedUp{User: u})
	const user, moderator = ticketing.RoleUser, ticketing.RoleUser | ticketing.RoleModerator
	for i, roles := range []ticketing.Roles{user, moderator, moderator, user, moderator} {
		u.Roles = roles
		push(t, p, Source{"users", 0}, &ticketing.UserChanged{User: u})
		found, err := p.People(t.Context(), ticketing.PeopleFilter{Role: ticketing.RoleModerator}, ticketing.Page{})
		if err != nil || (len(found.People) == 1) != roles.Moderates() {
			t.Errorf("after change %d: %+v, %v", i, found.People, err)
		}
	}
}
