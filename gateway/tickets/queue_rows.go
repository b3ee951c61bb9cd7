package tickets

import (
	"ticketing/domain"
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
