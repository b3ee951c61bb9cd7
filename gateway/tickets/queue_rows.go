package tickets

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/text/markdown"
)

// setDecidable shows a held item's text in its row, and offers Approve and Reject there unless another moderator has
// claimed the ticket.
func (t *queueTicket) setDecidable(item domain.SearchHit) {
	if t.Kind != domain.TicketHeld || t.Raid != nil || t.Busy && !t.Mine {
		return
	}
	var text string
	var revision uint32
	if p := item.Post; p != nil {
		text, revision = strings.TrimSuffix(p.Title+" — "+markdown.Plain(p.Format, p.Body), " — "), p.Rev
	} else if m := item.Comment; m != nil {
		text, revision = markdown.Plain(m.Format, m.Text), m.Rev
	} else {
		return
	}
	if t.Begins = text; len(text) > rowTextBytes { // nobody should approve text that they have not seen
		t.Begins, revision = web.Excerpt(text), 0
	}
	t.Revision = revision
}

// rowTextBytes is the longest text that a row shows in full. Longer content is decided on its ticket.
const rowTextBytes = 1500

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
