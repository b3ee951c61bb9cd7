package tickets

import (
	"slices"
	"strconv"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// reportedText returns what somebody reported if everybody sees another text by now; nil if not, or if the old one is no longer kept.
func (g *Handlers) reportedText(c *edge.Call, t *domain.Ticket, now *subjectView, decisions []domain.Decision) (*domain.Item, error) {
	if t.Kind != domain.TicketReport || now.Content.Rev <= t.Rev {
		return nil, nil
	}
	return g.revision(c, t.Rev, decisions)
}

// takenText returns the text that a person took down or edited before the one that waits; nil if nobody did, or it is
// no longer kept.
func (g *Handlers) takenText(c *edge.Call, t *domain.Ticket, decisions []domain.Decision) (*takenView, error) {
	d := domain.TakenDown(decisions, t.Rev)
	if t.Kind != domain.TicketHeld || d == nil {
		return nil, nil
	}
	rev, edited := d.Rev, d.Editor != nil
	amended := func(o domain.Decision) bool { return o.Rev == rev && o.Editor != nil }
	for edited && slices.ContainsFunc(decisions, amended) {
		rev-- // to the author's own words
	}
	item, err := g.revision(c, rev, decisions)
	if item == nil {
		return nil, err
	}
	return &takenView{item, edited}, err
}

// takenView is a text that a person has objected to.
type takenView struct {
	*domain.Item
	Edited bool // and not taken down
}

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
