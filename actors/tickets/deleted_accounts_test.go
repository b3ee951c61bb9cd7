package tickets

import (
	"testing"
	"time"

	"ticketing/domain"
)

func (d *harness) reportProfile() domain.ID {
	c := d.open(bob, domain.TicketReport, 0, domain.ID{})
	c.Item = 0
	c.Subject = domain.ID{}
	return d.do(domain.OK, opOpen, c).ID
}

func (d *harness) eraseAdaFrom(ticket domain.ID) {
	d.must(opEraseAccount, &eraseAccountCommand{Meta: d.meta(), Ticket: ticket, Account: ada.ID})
}

func (d *harness) deleteAda() { d.gone(domain.Withdrawn{Author: ada.ID, AccountDeleted: true}) }

func TestUndecidedReportKeepsNetworks(t *testing.T) {
	report := func(d *harness) domain.ID {
		return d.do(domain.OK, opOpen, d.open(bob, domain.TicketReport, 1, domain.ID{})).ID
	}
	withdraw := func(d *harness, withAccount bool) {
		report(d)
		d.gone(domain.Withdrawn{Kind: domain.KindComment, Subject: text, Author: ada.ID, AccountDeleted: withAccount})
	}

	for name, tc := range map[string]struct {
		before func(*harness)
		links  int
	}{
		"no report":       {func(*harness) {}, 0},
		"open report":     {func(d *harness) { report(d) }, 1},
		"hidden comment":  {func(d *harness) { withdraw(d, true) }, 1},
		"deleted comment": {func(d *harness) { withdraw(d, false) }, 1},
		"profile":         {func(d *harness) { d.eraseAdaFrom(d.reportProfile()) }, 1},
		"dismissed":       {func(d *harness) { d.must(opDecide, d.decide(mia, report(d), domain.OutcomeApprove)) }, 0},
		"held comment": {func(d *harness) {
			d.decided(domain.Decision{Kind: domain.KindComment, Subject: text, Rev: 1, Author: ada.ID,
				Status: domain.Held})
			d.gone(domain.Withdrawn{Kind: domain.KindComment, Subject: text, Author: ada.ID, AccountDeleted: true})
		}, 1},
		"deleted long ago": {func(d *harness) {
			withdraw(d, false)
			d.at = d.at.Add(domain.LinkLife + time.Hour)
		}, 0},
	} {
		d := newHarness(t)
		d.must(opRecordLinks, &recordLinksCommand{Meta: d.meta(), Authors: []domain.AuthorLinks{
			{Author: ada.ID, Links: []domain.AuthorLink{{Kind: domain.LinkNetwork, At: d.at}}}}})
		tc.before(d)
		d.deleteAda()

		if got := d.must(opAuthorLinks, &byID{ada.ID}).(domain.AuthorLinks); len(got.Links) != tc.links {
			t.Errorf("%s: %d links, want %d", name, len(got.Links), tc.links)
		}
	}
}

func TestAccountDeletionErasesProfileHistory(t *testing.T) {
	d := newHarness(t)
	id := d.reportProfile()
	check := func(when string, want bool) {
		if got := d.must(opHasRow, new(historyKey(ada.ID, domain.ID{}))); got != want {
			t.Errorf("%s: the history exists: %v", when, got)
		}
	}

	check("after the report", true)
	d.deleteAda()
	check("after the deletion", false)
	d.eraseAdaFrom(id)
	check("after the ticket closed", false)
}
