package tickets

import (
	"testing"

	"ticketing/domain"
)

func TestProfileReportsInOneSlotStayApart(t *testing.T) {
	for _, firstFormat := range []int64{domain.Format8, domain.Format9} {
		d := newHarness(t)
		neighbor := domain.NewID(ada.ID.Slot(), d.at, 70)
		report := func(author domain.ID, n uint64) domain.Ticket {
			return d.do(domain.OK, opOpen, &domain.OpenTicket{Meta: d.meta(), Kind: domain.TicketReport,
				By: domain.Principal{ID: domain.NewID(1, d.at, n)}, ID: domain.NewID(author.Slot(), d.at, n),
				Author: author, Text: "Rude."})
		}

		d.format.Store(firstFormat)
		first := report(ada.ID, 71)
		d.format.Store(domain.Format9)
		second := report(neighbor, 72)

		if second.Author != neighbor {
			t.Errorf("format %d: the report joined a ticket about another user", firstFormat)
		}
		if report(ada.ID, 73).ID != first.ID || report(neighbor, 74).ID != second.ID {
			t.Errorf("format %d: a later report did not join its user's ticket", firstFormat)
		}
	}
}
