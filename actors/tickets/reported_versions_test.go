package tickets

import (
	"testing"

	"ticketing/domain"
)

func TestReportedVersionsAreErased(t *testing.T) {
	for name, tc := range map[string]struct {
		subject domain.ID
		gone    domain.Withdrawn
	}{
		"post":                  {text, domain.Withdrawn{Kind: domain.KindPost, Subject: text, Author: ada.ID}},
		"account's post":        {text, domain.Withdrawn{Author: ada.ID, AccountDeleted: true}},
		"account's own profile": {domain.ID{}, domain.Withdrawn{Author: ada.ID, AccountDeleted: true}},
	} {
		d := newHarness(t)
		id, reporter := domain.NewID(ada.ID.Slot(), d.at, 77), domain.Principal{ID: domain.NewID(1, d.at, 78)}
		report := func(rev uint32) {
			d.do(domain.OK, opOpen, &domain.OpenTicket{Meta: d.meta(), By: reporter, ID: id, Kind: domain.TicketReport,
				Subject: tc.subject, Author: ada.ID, Text: "Rude.", Reported: &domain.ReportedVersion{Rev: rev}})
		}
		has := func(when string, want int) {
			v, err := d.ask(Name, opCase, &byID{id})
			if err != nil {
				t.Fatal(err)
			}
			if c := v.(domain.TicketCase); len(c.Reported) != want || c.For(reporter).Reported != nil {
				t.Errorf("%s, %s: %v", name, when, c.Reported)
			}
		}
		for rev := range uint32(maxReportedVersions + 2) {
			report(rev)
		}
		has("after many reports", maxReportedVersions)
		d.gone(tc.gone)
		has("after the deletion", 0)
	}
}

func TestExternalReportOutlastsItsFirstRevision(t *testing.T) {
	d := newHarness(t)
	id := domain.NewID(ada.ID.Slot(), d.at, 77)
	d.do(domain.OK, opOpen, &domain.OpenTicket{Meta: d.meta(), By: domain.Principal{ID: domain.NewID(1, d.at, 78)},
		ID: id, Kind: domain.TicketReport, Item: domain.KindText, Subject: text, Rev: 1, Author: ada.ID, Text: "Rude.",
		Outside: &domain.OutsideText{Text: "Hello."}})
	check := func(when string, state domain.TicketState, versions int) {
		v, err := d.ask(Name, opCase, &byID{id})
		if err != nil {
			t.Fatal(err)
		}
		if c := v.(domain.TicketCase); c.Ticket.State != state || len(c.Reported) != versions {
			t.Errorf("%s: the ticket is %v, with the versions %v", when, c.Ticket.State, c.Reported)
		}
	}

	d.decided(domain.Decision{Kind: domain.KindText, Subject: text, Rev: 2, Author: ada.ID, Status: domain.Approved,
		Review: true})
	check("after a rule queued an edit", domain.TicketOpen, 2)

	d.gone(domain.Withdrawn{Kind: domain.KindText, Subject: text, Author: ada.ID, Rev: 1})
	check("after the first revision expired", domain.TicketOpen, 1)

	d.gone(domain.Withdrawn{Kind: domain.KindText, Subject: text, Author: ada.ID, Rev: 2})
	check("after both expired", domain.TicketClosed, 0)
}
