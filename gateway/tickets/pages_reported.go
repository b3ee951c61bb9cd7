package tickets

import (
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// revision returns an item's revision as the rules saw it, nil if that is no longer kept.
func (g *Handlers) revision(c *edge.Call, rev uint32, decisions []domain.Decision) (*domain.Item, error) {
	for i := range decisions {
		if d := &decisions[i]; d.Rev == rev && !d.ByPerson() {
			seen, err := g.Services.Moderation.Seen(c.Context(), d.ID)
			if domain.KindOf(err) == domain.NotFound {
				break
			}
			return &seen, domain.Wrap("gateway.revision", err)
		}
	}
	return nil, nil
}

// unread refuses a decision about a text that took the place of the one that was read. read is its revision, as a form sends it; "" if none did.
func (g *Handlers) unread(c *edge.Call, read string, id domain.ID) error {
	const op = "gateway.unread"
	if read == "" {
		return nil
	}
	t, err := g.Services.Tickets.Ticket(c.Context(), id)
	if err != nil || t.State != domain.TicketOpen { // a form that is sent again has the answer that it had
		return domain.Wrap(op, err)
	}
	now, err := g.subject(c, &t)
	if err == nil && now != nil && strconv.FormatUint(uint64(now.Content.Rev), 10) != read {
		err = domain.Errorf(domain.Precondition, "Your decision was not saved because the author edited the content "+
			"after you opened the ticket.")
	}
	return domain.Wrap(op, err)
}
