package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// byBulkAction adjusts the tickets about a revision that a bulk action has held, removed or restored. It reports
// whether that is all there is to do. Otherwise it returns the decision to handle as usual: held content needs a
// ticket. The tickets that it closes are remembered in tableRecalled, by the action's ID.
func byBulkAction(tx *shard.Tx, e *domain.Moderated) (d *domain.Decision, done bool) {
	d = &e.Decision
	switch {
	case e.Undone:
		undoBulkAction(tx, e)
	case d.Status == domain.Rejected:
		for _, kind := range []domain.TicketKind{domain.TicketHeld, domain.TicketReport} {
			if t, ok := findOpenTicket(tx, d.Author, kind, d.Subject); ok && t.Rev <= d.Rev {
				tx.Put(recalledKey(e, kind), t.ID)
				closeObsolete(tx, &t, domain.OutcomeReject, "A bulk action removed the content.")
			}
		}
	}

	_, held := findOpenTicket(tx, d.Author, domain.TicketHeld, d.Subject)
	_, reported := findOpenTicket(tx, d.Author, domain.TicketReport, d.Subject)
	waiting := *d
	waiting.Ticket = waiting.ID
	return &waiting, d.Status != domain.Held || held || (reported && d.Reports > 0)
}

func undoBulkAction(tx *shard.Tx, e *domain.Moderated) {
	const why = "The bulk action was undone."
	d := &e.Decision
	supersede := func(kind domain.TicketKind) {
		if t, ok := findOpenTicket(tx, d.Author, kind, d.Subject); ok && t.Rev == d.Rev {
			closeObsolete(tx, &t, domain.OutcomeSuperseded, why)
		}
	}
	if d.Status == domain.Held {
		reopenRecalled(tx, recalledKey(e, domain.TicketHeld), why)
	} else {
		tx.Delete(recalledKey(e, domain.TicketHeld))
		supersede(domain.TicketHeld)
	}
	if d.Status != domain.Rejected {
		reopenRecalled(tx, recalledKey(e, domain.TicketReport), why)
		supersede(domain.TicketAppeal)
	}
}
