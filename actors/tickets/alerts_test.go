package tickets

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// wantAlerts checks all alerts so far about a ticket.
func (d *harness) wantAlerts(ticket domain.ID, want ...string) {
	d.t.Helper()
	consumer := shard.Consumer{Service: "test", Want: func(ev *domain.Event) bool {
		return ev.Type == domain.EvTicketAlert && ev.Subject == ticket
	}}
	events, _, err := d.actors[Name].Feed().Poll(d.t.Context(), consumer, shard.Cursor{}, 0, 0)

	var got []string
	for _, ev := range events {
		alert := ev.Data.(*domain.TicketAlert)
		got = append(got, fmt.Sprintf("%s opened=%t", alert.Priority, alert.Opened))
	}
	if err != nil || !slices.Equal(got, want) {
		d.t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestOnlyOpeningAndUrgencyCauseAlerts(t *testing.T) {
	d := newHarness(t)
	id := d.held(1)
	d.do(domain.OK, opClaim, d.claim(mia, id))
	d.do(domain.OK, opEscalate, &domain.EscalateTicket{Meta: d.meta(), By: mia, ID: id, Text: "Unsure."})
	d.do(domain.OK, opNote, d.note(mia, id, false))
	d.do(domain.OK, opDecide, d.decide(op, id, domain.OutcomeReject))
	d.do(domain.OK, opUndo, d.undo(op, id))
	d.wantAlerts(id, "low opened=true", "urgent opened=false")
}

func TestReopenedSupportRequestCausesAnAlert(t *testing.T) {
	d := newHarness(t)
	id := d.do(domain.OK, opOpen, d.open(ada, domain.TicketSupport, 0, domain.ID{})).ID
	d.do(domain.OK, opNote, d.note(ada, id, true))
	d.do(domain.OK, opDecide, d.decide(mia, id, domain.OutcomeAnswered))
	d.do(domain.OK, opNote, d.note(ada, id, true))
	d.wantAlerts(id, "normal opened=true", "normal opened=true")
}

func TestImportsCauseNoAlerts(t *testing.T) {
	d := newHarness(t)
	held := domain.Decision{Kind: domain.KindComment, Subject: domain.ImportedID(domain.KindComment, 0, "1"), Rev: 1,
		Author: ada.ID, Status: domain.Held}
	d.decided(held)
	d.wantAlerts(d.heldTicket(&held))

	held.Rev = 2 // its author edits it here
	d.decided(held)
	d.wantAlerts(d.heldTicket(&held), "low opened=true")

	for age, want := range map[time.Duration][]string{time.Second: {"low opened=true"}, 24 * time.Hour: nil} {
		signUp := &domain.OpenTicket{Meta: d.meta(), By: bob, ID: domain.NewID(0, d.at.Add(-age), 1)}
		if _, err := d.ask(Name, opOpenSignUp, signUp); err != nil {
			t.Fatal(err)
		}
		d.wantAlerts(signUp.ID, want...)
	}
}
