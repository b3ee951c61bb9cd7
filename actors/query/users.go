package query

import (
	"context"

	"ticketing/domain"
)

// User returns an account as query knows it; NotFound if it does not yet.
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

// name replaces an author's name by the newest known.
func (p *Projection) name(a *domain.Author) error {
	name, ok, since := p.names.get(a.ID)
	if !ok {
		var u domain.User
		if _, err := p.read(idKey(kindUser, a.ID), &u); err != nil {
			return err
		}
		name = u.Name
		p.names.fill(a.ID, name, 1, since)
	}
	if name != "" {
		a.Name = name
	}
	return nil
}

// Totals counts users, posts, comments and tickets; deleted items do not count.
func (p *Projection) Totals(ctx context.Context) (domain.Totals, error) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	return p.totals.named(), nil
}

func (n *totals) named() domain.Totals {
	t := domain.Totals{Users: n.users, Posts: map[string]uint64{}, Comments: map[string]uint64{},
		Tickets: map[string]uint64{}, Open: map[string]uint64{}, Escalated: n.escalated}
	for s := domain.Pending; s <= domain.Held; s++ {
		t.Posts[s.String()], t.Comments[s.String()] = n.posts[s], n.comments[s]
	}
	for s := domain.TicketOpen; s <= domain.TicketClosed; s++ {
		t.Tickets[s.String()] = n.tickets[s]
	}
	for _, k := range domain.TicketKinds {
		t.Open[k.String()] = n.open[k]
	}
	return t
}
