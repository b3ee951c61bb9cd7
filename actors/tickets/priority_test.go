package tickets

import (
	"testing"

	"ticketing/domain"
)

// reportBy reports the same comment as the n-th reporter.
func (d *harness) reportBy(n int, standing domain.ReporterStanding) domain.Ticket {
	id := func(n int) domain.ID { return domain.NewID(1, d.at, uint64(n)) }
	return d.do(domain.OK, opOpen, &domain.OpenTicket{Meta: d.meta(), By: domain.Principal{ID: id(n + 10)},
		ID: id(n + 1000), Kind: domain.TicketReport, Item: domain.KindComment, Subject: domain.ID{0, 1, 1},
		Author: domain.ID{0, 1, 2}, Rev: 1, Text: "Rude.", Report: domain.ReportFacts{Standing: standing}})
}

func TestNewAccountsCannotCrowdOutTrustedReporters(t *testing.T) {
	d := newHarness(t)
	var ticket domain.Ticket
	for n := range maxReporters + 1 {
		ticket = d.reportBy(n, domain.ReporterNew)
	}
	if ticket.Rank().Priority != domain.PriorityNormal || ticket.Tally != (domain.ReportTally{}) {
		t.Errorf("new accounts caused %+v and %+v", ticket.Rank(), ticket.Tally)
	}
	for n := range 3 {
		ticket = d.reportBy(500+n, domain.ReporterTrusted)
	}
	if ticket.Rank().Priority != domain.PriorityUrgent || !ticket.Tally.Hide {
		t.Errorf("trusted reporters caused only %+v and %+v", ticket.Rank(), ticket.Tally)
	}
}
