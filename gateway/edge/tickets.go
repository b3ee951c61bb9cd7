package edge

import (
	"cmp"
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// Handlers read the tickets that they show through this file, and not from the services. Pages and the API then get
// the same filtered data (see [domain.TicketCase.For]), so a template cannot show more than the API does.

// ReadableTicket returns what the caller may read of a ticket and its timeline, or NotFound.
func (c *Call) ReadableTicket(id domain.ID) (domain.TicketCase, error) {
	found, err := c.Edge.Services.Tickets.Case(c.Context(), id)
	if domain.KindOf(err) == domain.NotFound {
		return domain.TicketCase{}, NotFound() // the same error as for a hidden ticket
	}
	if err != nil {
		return domain.TicketCase{}, domain.Wrap("gateway.Case", err)
	}
	reader, err := c.principalIn(found.Ticket.Space)
	if err != nil || !found.Ticket.VisibleTo(reader) {
		return domain.TicketCase{}, cmp.Or(err, NotFound())
	}

	hideSenders(found.Notices)
	if !found.ConcealedFrom(reader) {
		return c.filterCase(found, reader), nil
	}

	staff, err := c.Edge.ActiveStaff(c.Context(), found.Ticket.Space)
	if err != nil {
		return domain.TicketCase{}, err
	}
	return c.withCurrentNames(found).ForLastResort(reader, staff), nil
}

// Tickets lists the tickets that match a filter and are visible to the caller, with only what the caller may read.
func (c *Call) Tickets(f domain.TicketFilter, p domain.Page) (domain.TicketPage, error) {
	return c.listTickets(f, p, domain.Ticket.VisibleTo)
}

// HandledTickets is [Call.Tickets] without the tickets that the caller sees only as a member.
func (c *Call) HandledTickets(f domain.TicketFilter, p domain.Page) (domain.TicketPage, error) {
	return c.listTickets(f, p, domain.Ticket.HandledBy)
}

func (c *Call) listTickets(f domain.TicketFilter, p domain.Page,
	keep func(domain.Ticket, domain.Principal) bool) (out domain.TicketPage, err error) {
	readers := map[string]domain.Principal{}
	for more := true; more; more = len(out.Tickets) == 0 && p.After != "" { // an empty page would reveal hidden tickets
		found, err := c.Edge.Services.Query.Tickets(c.Context(), f, p)
		if err != nil {
			return out, domain.Wrap("gateway.listTickets", err)
		}
		for i, t := range found.Tickets {
			if _, known := readers[t.Space]; !known {
				if readers[t.Space], err = c.principalIn(t.Space); err != nil {
					return out, err
				}
			}
			if !keep(t, readers[t.Space]) {
				continue
			}
			t = c.FilterTicket(t, readers[t.Space])
			out.Tickets = append(out.Tickets, t)
			if i < len(found.Items) {
				out.Items = append(out.Items, c.TicketItem(&t, found.Items[i]))
			}
		}
		out.Next = found.Next
		p.After = found.Next
	}
	return out, nil
}

// FilterTicket returns what a reader may see of a ticket that the caller has read or changed by other means.
func (c *Call) FilterTicket(t domain.Ticket, reader domain.Principal) domain.Ticket {
	whole := domain.TicketCase{Ticket: t}
	if t.Opener != reader.ID && !t.HandledBy(reader) && slices.Contains(t.Reporters, reader.ID) {
		// Only the timeline has the reader's own report. A list is still useful without it.
		found, _ := c.Edge.Services.Tickets.Case(c.Context(), t.ID)
		whole.Timeline = found.Timeline
	}
	return c.filterCase(whole, reader).Ticket
}

func (c *Call) filterCase(whole domain.TicketCase, reader domain.Principal) domain.TicketCase {
	seen := c.withCurrentNames(whole).For(reader)
	if t := &seen.Ticket; t.MemberView {
		c.HideSpaces(&t.Space, &t.Policy.Space, &t.DecidedPolicy.Space)
	}
	return seen
}

// TicketItem restricts the item of a filtered ticket by its space and thread. It returns nothing for a comment of a
// deleted thread, or if a member can no longer reach another user's content. The caller still selects the revision.
func (c *Call) TicketItem(t *domain.Ticket, item domain.SearchHit) domain.SearchHit {
	if !t.Item.Judged() || t.Outside != nil || (!t.MemberView && t.Undecided()) {
		return item
	}

	var thread api.ThreadStatus
	if item.Comment != nil {
		thread = c.ThreadStatus(item.Comment.Post)
	}
	switch {
	case thread == api.ThreadDeleted:
	case !t.MemberView:
		return item
	case t.Author == c.Caller.User:
		return c.OwnItem(item)
	case thread == "" && c.CanRead(item.Space()):
		return item
	}
	return domain.SearchHit{}
}

// ReportsAboutCaller returns the open reports that the caller cannot see because they are about them, in some spaces or
// in all if spaces is nil. Counts must leave them out.
func (c *Call) ReportsAboutCaller(spaces []string) (hidden []domain.Ticket, err error) {
	found, err := c.Edge.Services.Query.Tickets(c.Context(), domain.TicketFilter{
		Author: c.Caller.User,
		State:  domain.TicketOpen,
		Kind:   domain.TicketReport,
		Spaces: spaces,
	}, domain.Page{Limit: domain.MaxLimit})
	for _, t := range found.Tickets {
		reader, err := c.principalIn(t.Space)
		if err != nil {
			return nil, err
		}
		if !t.HandledBy(reader) {
			hidden = append(hidden, t)
		}
	}
	return hidden, domain.Wrap("gateway.ReportsAboutCaller", err)
}

// principalIn returns the caller with their roles in a space, and without any if the space is closed to them.
func (c *Call) principalIn(space string) (domain.Principal, error) {
	switch who, err := c.In(space); {
	case err == nil:
		return who.Principal(), nil
	case domain.KindOf(err) == domain.NotFound || domain.KindOf(err) == domain.Forbidden:
		return domain.Principal{ID: c.Caller.User}, nil
	default:
		return domain.Principal{}, err
	}
}

// withCurrentNames replaces the stored names in a case, which may be those of renamed or deleted accounts.
func (c *Call) withCurrentNames(tc domain.TicketCase) domain.TicketCase {
	called := c.Edge.NameLookup(c)
	t := &tc.Ticket
	t.ClaimedBy.Name = cmp.Or(called(t.ClaimedBy.ID), t.ClaimedBy.Name)
	for i := range tc.Timeline {
		by := &tc.Timeline[i].By
		by.Name = cmp.Or(called(by.ID), by.Name)
		if t.Outside != nil && by.ID == t.Author {
			by.Name = cmp.Or(by.Name, t.Outside.Writer) // an external author's name is optional
		}
	}
	return tc
}
