package edge

import (
	"context"
	"slices"
	"strings"

	"ticketing/domain"
)

// ActiveStaff returns the people who can moderate a space, with their roles there. It leaves out disabled and banned
// accounts, and those that nobody signs in to.
func (g *Edge) ActiveStaff(ctx context.Context, space string) (active []domain.Principal, _ error) {
	const op = "gateway.ActiveStaff"
	staff, err := g.StaffOf(ctx, space)
	if err != nil {
		return nil, domain.Wrap(op, err)
	}

	for id, roles := range staff {
		u, err := g.Services.Query.User(ctx, id)
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return nil, domain.Wrap(op, err)
		}
		if err != nil || !signsIn(&u) {
			continue
		}

		banned, err := g.IsBannedIn(ctx, &u, space)
		if err != nil {
			return nil, domain.Wrap(op, err)
		}
		if !banned {
			active = append(active, domain.Principal{ID: id, Roles: roles})
		}
	}
	return active, nil
}

// signsIn reports whether a person can use an account. Of the placeholder addresses, only those of single sign-on
// belong to one.
func signsIn(u *domain.User) bool {
	placeholder := strings.HasSuffix(u.Email, ".invalid") && !strings.HasSuffix(u.Email, "@app.invalid")
	return !u.Disabled && !u.Removed && !placeholder
}

// IsBannedIn reports whether a user is banned from a space or from the server.
func (g *Edge) IsBannedIn(ctx context.Context, u *domain.User, space string) (bool, error) {
	now := g.Now()
	if suspended := u.Suspension.Active(now); suspended {
		return suspended, nil
	}

	active, err := g.Services.SanctionLists.AccountSanctions(ctx, u.ID, now)
	s := domain.StrictestSanction(active, space, now)
	return s != nil && s.Kind == domain.SanctionBan, err
}

// DecidesOwnAppeal reports whether a ticket is the caller's appeal against a sanction, and the caller is the server's
// only active operator. Nobody else can lift an operator's sanction.
func (c *Call) DecidesOwnAppeal(t *domain.Ticket) (bool, error) {
	if t.Sanction.IsZero() || t.Author != c.Caller.User || !c.Self().Roles.Has(domain.RoleOperator) {
		return false, nil
	}

	staff, err := c.Edge.ActiveStaff(c.Context(), domain.FirstSpace)
	if err != nil {
		return false, err
	}

	return !slices.ContainsFunc(staff, func(p domain.Principal) bool {
		return p.ID != c.Caller.User && p.Roles.Has(domain.RoleOperator)
	}), nil
}
