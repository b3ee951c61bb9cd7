package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/hosttest"
)

func (w *world) judgeAgain() {
	w.t.Helper()
	for i := range worldShards {
		if err := w.JudgeAgain(w.t.Context(), i, worldShards, w.gen); err != nil {
			w.t.Fatal(err)
		}
	}
}

// What was held only because a rule was in quarantine is judged when the rule is back, by that rule alone: the others
// have counted the item. What a person has decided, what others hold, and what waits for a rule that is not back stays.
func TestWhatAQuarantineHeldIsJudged(t *testing.T) {
	w := newWorld(t, hosttest.Boom, hosttest.Ask, hosttest.HoldAll)
	boom, counts := rule("boom", hosttest.Boom, ""), rule("counts", hosttest.Ask, "")
	gone := boom
	gone.SuspendedUntil = noon.Add(time.Minute)
	w.rules(gone, counts)
	ann := w.author(0)
	fine, bad, decided := w.comment(ann, "fine"), w.comment(ann, "boom"), w.comment(ann, "a person looks")
	if fine.Status != domain.Held || bad.Status != domain.Held {
		t.Fatalf("%+v", fine)
	}
	w.emit("tickets", &domain.TicketDecided{Ticket: domain.Ticket{ID: domain.NewID(ann.ID.Slot(), noon, 99),
		Kind: domain.TicketHeld, Item: domain.KindComment, Subject: decided.Subject, Rev: 1, Author: ann.ID,
		Outcome: domain.OutcomeReject, DecidedBy: domain.NewID(9, noon, 1), ClosedAt: noon, Moved: 2}})
	w.last(ann.ID, decided.Subject, 2)
	w.judgeAgain() // nothing: the rule is not back
	if d := w.last(ann.ID, fine.Subject, 1); d.Status != domain.Held {
		t.Fatalf("%+v", d)
	}

	w.rules(boom, counts)
	w.judgeAgain()
	d := w.last(ann.ID, fine.Subject, 1)
	if d.Status != domain.Approved || d.ID != fine.ID || !d.Late() || d.Generation != w.gen ||
		d.Rules[0].Failure != "" || d.Rules[1].Code != fine.Rules[1].Code {
		t.Errorf("%+v", d)
	}
	if r := w.replay(d.ID); !r.Same {
		t.Errorf("%+v", r)
	}
	if d := w.last(ann.ID, bad.Subject, 1); d.Status != domain.Held || d.Rules[0].Failure != "trap: unreachable" {
		t.Errorf("%+v", d)
	}
	if d := w.last(ann.ID, decided.Subject, 2); d.Status != domain.Rejected || d.By.IsZero() {
		t.Errorf("%+v", d)
	}
	if r, err := w.Record(t.Context(), ann.ID, nil); err != nil || r.Counts.Held != 2 || r.Counts.Approved != 1 {
		t.Errorf("%+v %v", r.Counts, err)
	}
}
