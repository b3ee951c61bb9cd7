package tickets

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// NextTicket redirects to the ticket that is due next after the one that ?after= names, skipping those that others
// have claimed. After the last ticket, it starts again at the top.
func (g *Handlers) NextTicket(c *edge.Call) error {
	const op = "gateway.nextTicket"
	text, err := c.Query("after")
	if err != nil {
		return err
	}
	after, err := edge.OptionalID(text)
	if err != nil {
		return err
	}
	f, filter, err := g.queueFilter(c)
	if err != nil {
		return err
	}
	var previous domain.Ticket
	if !after.IsZero() {
		previous, err = g.Services.Tickets.Ticket(c.Context(), after)
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return domain.Wrap(op, err)
		}
	}
	for _, search := range nextSearches(filter, &previous) {
		found, err := c.HandledTickets(search, domain.Page{Limit: queueLength})
		if err != nil {
			return domain.Wrap(op, err)
		}
		detour := search.Priority != filter.Priority
		for i := range found.Tickets {
			t := g.inQueue(c, &found.Tickets[i])
			forOthers := !t.EscalatedAt.IsZero() || t.Author == c.Caller.User || t.Kind == domain.TicketRule
			if t.ID != after && (t.Mine || !t.Busy) && !(detour && forOthers) {
				return c.SeeOther("/queue/" + t.ID.String() + f.Query())
			}
		}
	}
	return c.SeeOther("/queue" + f.Query())
}

// nextSearches returns where to look for the next ticket, in order. After a decision, urgent tickets come first: they
// may have arrived above the moderator's position in the list.
func nextSearches(filter domain.TicketFilter, previous *domain.Ticket) []domain.TicketFilter {
	urgent := filter
	below := filter
	urgent.Priority, below.From = domain.PriorityUrgent, filter.PlaceOf(previous)
	if previous.State == domain.TicketClosed && previous.Rank().Priority != domain.PriorityUrgent {
		return []domain.TicketFilter{urgent, below, filter}
	}
	return []domain.TicketFilter{below, filter}
}
