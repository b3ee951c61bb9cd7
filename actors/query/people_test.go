package query

import (
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

// People are found by parts of their names, page by page, the newest first; removed accounts are not.
func TestPeople(t *testing.T) {
	p := openEmpty(t)
	for i, u := range []domain.User{
		{Name: "Ann Müller", Email: "ann@example.org"},
		{Name: "Bob", Email: "mul@example.org", Roles: domain.RoleModerator},
		{Name: "MULLIGAN", Suspension: domain.Suspension{Until: began.Add(time.Hour)}}, {Name: "amüller"},
		{Name: "x", Removed: true}, {Name: "Zoë", Handle: "Reader_17"}, {Name: "Κόσμος O’Neill"},
	} {
		u.CreatedAt = began.Add(time.Duration(i) * time.Second)
		u.ID = domain.NewID(domain.Slot(900-100*i), u.CreatedAt, uint64(i))
		push(t, p, Source{"users", 0}, &domain.UserSignedUp{User: u})
	}
	for _, tc := range []struct {
		name   string
		filter domain.PeopleFilter
		want   []string
	}{
		{"all", domain.PeopleFilter{},
			[]string{"Κόσμος O’Neill", "Zoë", "amüller", "MULLIGAN", "Bob", "Ann Müller"}},
		{"name", domain.PeopleFilter{Text: " MÜL"}, []string{"amüller", "Ann Müller"}},
		{"other letters", domain.PeopleFilter{Text: "ΚΌΣΜΟΣ O'N"}, []string{"Κόσμος O’Neill"}},
		{"name only", domain.PeopleFilter{Text: "mul"}, []string{"MULLIGAN"}},
		{"handle", domain.PeopleFilter{Text: "reader_17"}, []string{"Zoë"}},
		{"mention", domain.PeopleFilter{Text: "@READER_17"}, []string{"Zoë"}},
		{"part of a handle", domain.PeopleFilter{Text: "reader_1"}, nil},
		{"address, too", domain.PeopleFilter{Text: "mul", Emails: true}, []string{"MULLIGAN", "Bob"}},
		{"staff", domain.PeopleFilter{Role: domain.RoleModerator | domain.RoleOperator}, []string{"Bob"}},
		{"suspended", domain.PeopleFilter{Suspended: began}, []string{"MULLIGAN"}},
		{"no longer", domain.PeopleFilter{Suspended: began.Add(time.Hour)}, nil},
	} {
		var got []string
		for pg := (domain.Page{Limit: 2}); ; {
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
	u := domain.User{ID: domain.NewID(1, began, 1), CreatedAt: began, Name: "Ann"}
	push(t, p, Source{"users", 0}, &domain.UserSignedUp{User: u})
	const user, moderator = domain.RoleUser, domain.RoleUser | domain.RoleModerator
	for i, roles := range []domain.Roles{user, moderator, moderator, user, moderator} {
		u.Roles = roles
		push(t, p, Source{"users", 0}, &domain.UserChanged{User: u})
		found, err := p.People(t.Context(), domain.PeopleFilter{Role: domain.RoleModerator}, domain.Page{})
		if err != nil || (len(found.People) == 1) != roles.Moderates() {
			t.Errorf("after change %d: %+v, %v", i, found.People, err)
		}
	}
}
