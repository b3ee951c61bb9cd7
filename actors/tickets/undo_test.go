package tickets

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
)

func (d *harness) undo(by domain.Principal, id domain.ID) *domain.UndoTicket {
	return &domain.UndoTicket{Meta: d.meta(), By: by, ID: id}
}

// TestUndo: whoever decided takes that back, and has the ticket again as if nobody had decided it.
func TestUndo(t *testing.T) {
	d := newHarness(t)
	id := d.held(1)
	d.do(domain.Conflict, opUndo, d.undo(mia, id)) // nothing is decided
	d.do(domain.OK, opDecide, d.decide(mia, id, domain.OutcomeReject))
	d.do(domain.Forbidden, opUndo, d.undo(ada, id))
	d.do(domain.Forbidden, opUndo, d.undo(op, id))
	d.at = d.at.Add(domain.TicketUndo - time.Millisecond)
	c := d.undo(mia, id)
	open := d.do(domain.OK, opUndo, c)
	if open.State != domain.TicketOpen || open.Outcome != "" || open.Note != "" || !open.DecidedBy.IsZero() || !open.ClosedAt.IsZero() ||
		open.ClaimedBy.ID != mia.ID || !open.ClaimedUntil.Equal(d.at.Add(domain.TicketLease)) {
		t.Errorf("%+v", open)
	}
	if again := d.do(domain.OK, opUndo, c); again.Moved != open.Moved {
		t.Errorf("a repeated command changed the ticket: %+v", again)
	}
	// What moderation tells of the item then leaves the ticket open, and opens no other.
	told := domain.Decision{Kind: domain.KindComment, Subject: text, Rev: 1, Author: ada.ID, Status: domain.Held, Reason: "too long", Ticket: id}
	d.decided(told)
	if _, err := d.ask(Name, opTicket, &byID{d.heldTicket(&told)}); domain.KindOf(err) != domain.NotFound {
		t.Errorf("another ticket: %v", err)
	}
	d.do(domain.Conflict, opDecide, d.decide(maxi, id, domain.OutcomeApprove)) // it is Mia's
	d.do(domain.OK, opDecide, d.decide(mia, id, domain.OutcomeApprove))
	d.at = d.at.Add(domain.TicketUndo)
	if _, err := d.ask(Name, opUndo, d.undo(mia, id)); domain.KindOf(err) != domain.Conflict || !strings.Contains(err.Error(), "10 minutes") {
		t.Errorf("too late: %v", err)
	}
	_, lines := d.read(id)
	wantLines(t, lines, "opened too long", "decided Mia reject So.", "reopened Mia", "decided Mia approve So.")
}

// TestUndoMeetsOthers: what has come of a decision stays.
func TestUndoMeetsOthers(t *testing.T) {
	for _, tc := range []struct {
		name string
		then func(d *harness, held, report domain.ID)
		want domain.Kind
	}{
		{"nothing", func(*harness, domain.ID, domain.ID) {}, domain.OK},
		{"an appeal against it", func(d *harness, _, report domain.ID) {
			d.do(domain.OK, opOpen, d.open(ada, domain.TicketAppeal, 1, report))
		}, domain.Conflict},
		{"an appeal for a newer text that it rejected, too", func(d *harness, _, report domain.ID) {
			d.do(domain.OK, opOpen, d.open(ada, domain.TicketAppeal, 2, report))
		}, domain.Conflict},
		{"an appeal against another decision", func(d *harness, held, _ domain.ID) {
			d.do(domain.OK, opOpen, d.open(ada, domain.TicketAppeal, 1, held))
		}, domain.OK},
		{"another report", func(d *harness, _, _ domain.ID) {
			d.do(domain.OK, opOpen, d.open(bob, domain.TicketReport, 1, domain.ID{}))
		}, domain.Conflict},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d := newHarness(t)
			held := d.held(1)
			d.do(domain.OK, opDecide, d.decide(maxi, held, domain.OutcomeApprove))
			report := d.do(domain.OK, opOpen, d.open(bob, domain.TicketReport, 1, domain.ID{})).ID
			d.do(domain.OK, opDecide, d.decide(mia, report, domain.OutcomeReject))
			tc.then(d, held, report)
			d.do(tc.want, opUndo, d.undo(mia, report))
		})
	}
}

// TestUndoFindsItsPlace: reports join a reopened ticket, and nobody appeals against a decision that was taken back.
func TestUndoFindsItsPlace(t *testing.T) {
	d := newHarness(t)
	id := d.do(domain.OK, opOpen, d.open(bob, domain.TicketReport, 1, domain.ID{})).ID
	d.do(domain.OK, opDecide, d.decide(mia, id, domain.OutcomeReject))
	d.do(domain.OK, opUndo, d.undo(mia, id))
	if joined := d.do(domain.OK, opOpen, d.open(maxi, domain.TicketReport, 1, domain.ID{})); joined.ID != id {
		t.Errorf("another ticket: %+v", joined)
	}
	d.do(domain.Conflict, opOpen, d.open(ada, domain.TicketAppeal, 1, id))

	help := d.do(domain.OK, opOpen, d.open(ada, domain.TicketSupport, 0, domain.ID{})).ID
	d.do(domain.OK, opDecide, d.decide(mia, help, domain.OutcomeAnswered))
	d.do(domain.OK, opUndo, d.undo(mia, help))
}
