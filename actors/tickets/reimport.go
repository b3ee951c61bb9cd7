package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// decidedBeforeImport closes the ticket about held content, if a later export brings a decision about it. It reports
// whether the event needs no further handling.
func decidedBeforeImport(tx *shard.Tx, e *domain.Moderated) bool {
	d := &e.Decision
	if !e.Imported || d.Status == domain.Held {
		return false
	}
	if t, ok := findOpenTicket(tx, d.Author, domain.TicketHeld, d.Subject); ok && t.Rev <= d.Rev {
		closeObsolete(tx, &t, domain.OutcomeSuperseded, "It was decided on the server that it was imported from.")
	}
	return true
}
