package edge

import (
	"context"

	"ticketing/domain"
)

// PrincipalIn returns a user's roles in a space, for work that is not part of that user's request. If the user cannot
// read the space, or it does not exist, ok is false.
func (g *Edge) PrincipalIn(ctx context.Context, u *domain.User, space string) (p domain.Principal, ok bool, err error) {
	_, there, err := g.visit(ctx, readerOf(u), space)
	if err != nil {
		return p, false, ignoreNotFound(err)
	}
	return there.Principal(), true, nil
}

// readerOf returns the parts of an identity that decide what it may read.
func readerOf(u *domain.User) *Identity {
	return &Identity{
		User:      u.ID,
		Roles:     u.Roles,
		Guest:     u.Guest,
		Approval:  u.SignUpReview.State,
		Suspended: u.Suspension.Until,
	}
}

// RankIn is [Edge.PrincipalIn] for comparing ranks. A user keeps their rank during a ban, and while a private forum
// excludes them.
func (g *Edge) RankIn(ctx context.Context, u *domain.User, slug string) (p domain.Principal, ok bool, err error) {
	who := &Identity{User: u.ID, Roles: u.Roles}
	space, roles, err := g.rolesIn(ctx, who, slug)
	if err != nil || !who.admitted(space, roles) {
		return p, false, ignoreNotFound(err)
	}
	return who.in(slug, roles).Principal(), true, nil
}

func ignoreNotFound(err error) error {
	if domain.KindOf(err) == domain.NotFound {
		return nil
	}
	return err
}

// StaffOf returns the roles of the moderators and operators of the server and of a space.
func (g *Edge) StaffOf(ctx context.Context, space string) (map[domain.ID]domain.Roles, error) {
	staff := map[domain.ID]domain.Roles{}
	filter := domain.PeopleFilter{Role: domain.RoleModerator | domain.RoleOperator}
	for page, more := (domain.Page{Limit: domain.MaxLimit}), true; more; more = page.After != "" {
		found, err := g.Services.Query.People(ctx, filter, page)
		if err != nil {
			return nil, err
		}
		for _, u := range found.People {
			staff[u.ID] = u.Roles
		}
		page.After = found.Next
	}

	for after, more := (domain.ID{}), space != domain.FirstSpace; more; {
		members, err := g.Services.Spaces.Members(ctx, space, after, domain.MaxLimit)
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return staff, err
		}
		for _, m := range members {
			after = m.User
			if m.Roles.Moderates() {
				staff[m.User] |= m.Roles
			}
		}
		more = len(members) == domain.MaxLimit
	}
	return staff, nil
}
