package notifications

import (
	"context"

	"ticketing/domain"
)

// maxLastResortPages bounds the pages of open reports that one run of AlertLastResort reads.
const maxLastResortPages = 10

// AlertLastResort emails operators about urgent complaints about themselves that have lost their other reviewers. A
// moderator can drop out in many ways, and none of them changes the ticket. The queue drops repetitions for
// [domain.NotificationWindow].
func (g *Handlers) AlertLastResort(ctx context.Context) error {
	const op = "gateway.AlertLastResort"
	d := &dispatcher{Handlers: g, ctx: ctx}
	filter := domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketReport}
	page := domain.Page{Limit: domain.MaxLimit}

	for range maxLastResortPages {
		found, err := g.Services.Query.Tickets(ctx, filter, page)
		if err != nil {
			return domain.Wrap(op, err)
		}

		for i := range found.Tickets {
			if err := d.lastResort(&found.Tickets[i]); err != nil {
				return domain.Wrap(op, err)
			}
		}

		page.After = found.Next
		if page.After == "" {
			break
		}
	}
	return domain.Wrap(op, d.flush())
}

// isComplaint reports whether a person has reported a ticket's author, or sent a notice about them.
func isComplaint(t *domain.Ticket) bool {
	return t.Kind == domain.TicketReport && !t.Author.IsZero() && (t.Notices > 0 || len(t.Reporters) > 0)
}

// lastResort notifies a server operator of an urgent complaint about them, unless an email reaches somebody else who
// can read and decide it.
func (d *dispatcher) lastResort(t *domain.Ticket) error {
	if !isComplaint(t) || urgency(t) == "" {
		return nil
	}

	author, err := d.Services.Query.User(d.ctx, t.Author)
	if err != nil || !author.Roles.Has(domain.RoleOperator) {
		return ignoreNotFound(err)
	}

	found, err := d.Services.Tickets.Case(d.ctx, t.ID)
	if err != nil {
		return ignoreNotFound(err)
	}

	staff, err := d.emailedStaff(t.Space)
	if err != nil || !found.ForLastResort(domain.Principal{ID: author.ID, Roles: author.Roles}, staff).LastResort {
		return err
	}

	return d.notify(author.ID, domain.EmailNotification{
		Kind:       domain.KindTicket,
		Subject:    t.ID,
		Categories: domain.EmailTickets,
		Version:    urgentVersion(t),
		Author:     t.Opener,
	}, t.Space)
}

// emailedStaff returns the active staff of a space who get emails about urgent tickets.
func (d *dispatcher) emailedStaff(space string) (emailed []domain.Principal, _ error) {
	staff, err := d.ActiveStaff(d.ctx, space)
	if err != nil {
		return nil, err
	}

	for _, p := range staff {
		u, err := d.Services.Query.User(d.ctx, p.ID)
		if ignoreNotFound(err) != nil {
			return nil, err
		}
		if wanted(&u, &domain.EmailNotification{})&domain.EmailTickets != 0 {
			emailed = append(emailed, p)
		}
	}
	return emailed, nil
}
