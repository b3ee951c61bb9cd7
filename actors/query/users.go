package query

import (
	"context"

	"ticketing/domain"
)

// User returns an account, or NotFound if the account has not reached the read model yet.
func (p *Projection) User(ctx context.Context, id domain.ID) (domain.User, error) {
	const op = "query.User"
	var u domain.User
	ok, err := p.read(idKey(kindUser, id), &u)
	if err != nil {
		return domain.User{}, domain.Wrap(op, err)
	}
	if !ok {
		return domain.User{}, domain.Wrap(op, domain.Errorf(domain.NotFound, "User not found."))
	}
	return u, nil
}

// name sets an author's current name and handle, and whether they moderate the server.
func (p *Projection) name(a *domain.Author) error {
	current, ok, since := p.names.get(a.ID)
	if !ok {
		var u domain.User
		if _, err := p.read(idKey(kindUser, a.ID), &u); err != nil {
			return err
		}
		current = u.Author()
		p.names.fill(a.ID, current, 1, since)
	}
	if current.Name != "" {
		*a = current
	}
	return nil
}

// byline is name for the author of content. It gives the badge to the moderators of the content's space too, and hides
// what was erased with a deleted account.
func (p *Projection) byline(a *domain.Author, c *domain.Content) error {
	err := p.name(a)
	if !a.Moderator && c.Space != domain.FirstSpace && p.limits.roles != nil {
		a.Moderator = p.limits.roles.Moderates(c.Space, a.ID)
	}
	c.HideErased(*a)
	return err
}

// SpaceRoles supplies users' roles in spaces, which are not in the projected event logs. Its methods must not block.
type SpaceRoles interface {
	Moderates(space string, user domain.ID) bool
	// RolesVersion increases whenever a result of Moderates may have changed.
	RolesVersion() uint64
}

// WithSpaceRoles gives the moderators of a space their badge.
func WithSpaceRoles(r SpaceRoles) Option { return func(l *limits) { l.roles = r } }

func (p *Projection) rolesVersion() uint64 {
	if p.limits.roles == nil {
		return 0
	}
	return p.limits.roles.RolesVersion()
}

// Totals counts users, posts, comments and tickets; deleted items do not count.
func (p *Projection) Totals(ctx context.Context) (domain.Totals, error) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	return p.totals.named(), nil
}

func (n *totals) named() domain.Totals {
	t := domain.Totals{
		Users:     n.users,
		Posts:     map[string]uint64{},
		Comments:  map[string]uint64{},
		Tickets:   map[string]uint64{},
		Open:      map[string]uint64{},
		Escalated: n.escalated,
	}
	for s := domain.Pending; s <= domain.Held; s++ {
		t.Posts[s.String()] = n.posts[s]
		t.Comments[s.String()] = n.comments[s]
	}
	for s := domain.TicketOpen; s <= domain.TicketClosed; s++ {
		t.Tickets[s.String()] = n.tickets[s]
	}
	for _, k := range domain.TicketKinds {
		t.Open[k.String()] = n.open[k]
	}
	return t
}
