package tickets

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// setDecidable shows a held item's text in its row, and offers Approve and Reject there unless another moderator has
// claimed the ticket.
func (t *queueTicket) setDecidable(item domain.SearchHit) {
	if t.Kind != domain.TicketHeld || t.Raid != nil || t.Busy && !t.Mine {
		return
	}
	if text, revision := web.HeldText(item); text != "" {
		t.Begins, t.Revision = text, revision
	}
}

// holdingRule returns the name of the first builder rule that matched a held item, or "".
func (g *Handlers) holdingRule(c *edge.Call, t *domain.Ticket) string {
	if t.Kind != domain.TicketHeld || t.Subject.IsZero() {
		return ""
	}
	decisions, _ := g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject) // the row falls back to the reason
	if all := findings(t, decisions, c.Who.Principal()); len(all) > 0 {
		return all[0].Name
	}
	return ""
}
