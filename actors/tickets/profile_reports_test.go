package tickets

import (
	"testing"

	"ticketing/domain"
)

func TestProfileReportsInOneSlotStayApart(t *testing.T) {
	for _, old := range []bool{true, false} {
		d := newHarness(t)
		neighbor := domain.NewID(ada.ID.Slot(), d.at, 70)
		report := func(author domain.ID, n uint64) domain.Ticket {
			return d.do(domain.OK, opOpen, &domain.OpenTicket{Meta: d.meta(), Kind: domain.TicketReport,
				By: domain.Principal{ID: domain.NewID(1, d.at, n)}, ID: domain.NewID(author.Slot(), d.at, n),
				Author: author, Text: "Rude."})
		}

		first := report(ada.ID, 71)
		if old { // before format 9, all profiles in a slot shared one key
			move := &moveOpenKey{
				Meta: d.meta(),
				from: openKey(ada.ID, domain.TicketReport, ada.ID),
				to:   openKey(ada.ID, domain.TicketReport, domain.ID{}),
			}
			if found, err := d.ask(Name, opMoveOpenKey, move); found != true {
				t.Fatalf("the report is not indexed by its user: %v", err)
			}
		}
		second := report(neighbor, 72)

		if second.Author != neighbor {
			t.Errorf("old %v: the report joined a ticket about another user", old)
		}
		if report(ada.ID, 73).ID != first.ID || report(neighbor, 74).ID != second.ID {
			t.Errorf("old %v: a later report did not join its user's ticket", old)
		}
	}
}
