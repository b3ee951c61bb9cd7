package moderation

import (
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/rules"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/hosttest"
)

// announced returns the status in the last Moderated event about a decision's item.
func (w *world) announced(d *domain.Decision) (status domain.Status) {
	w.t.Helper()
	events, _, err := w.Poll(w.t.Context(), Name, d.Author.Slot().Shard(worldShards), shard.Consumer{Service: "test"},
		shard.Cursor{}, 0, 0)
	if err != nil {
		w.t.Fatal(err)
	}
	for _, ev := range events {
		if m, ok := ev.Data.(*domain.Moderated); ok && ev.Subject == d.Subject {
			status = m.Decision.Status
		}
	}
	return status
}

// A quarantined rule with the failure policy "reject" keeps content out of raid tickets and out of the queue.
func TestEndOfAQuarantineHoldsWhatNeedsReview(t *testing.T) {
	w := newWorld(t)
	holds := wordRule("holds", "hold", "dubious")
	holds.OnFailure = domain.FailReject
	quarantined := holds
	quarantined.SuspendedUntil = noon.Add(time.Minute)
	w.rules(quarantined)
	fine, dubious := w.comment(w.author(0), "fine"), w.comment(w.author(0), "dubious")
	text := outsideText("1", true)
	text.Signals = &domain.Signals{SimilarAuthors: domain.RaidTextAuthors}
	raider := ok(w.judgeOne(text))
	w.rules(holds)
	w.judgeAgain()
	for d, want := range map[*domain.Decision]domain.Status{&fine: domain.Approved, &dubious: domain.Held,
		&raider: domain.Held} {
		stored, announced := w.last(d.Author, d.Subject, 1).Status, w.announced(d)
		if d.Status != domain.Rejected || stored != want || announced != want {
			t.Errorf("%v was stored as %v and announced as %v, want %v", d.Status, stored, announced, want)
		}
	}
}

func TestRecallDoesNotPublishTextThatRulesNeverSaw(t *testing.T) {
	w := newWorld(t)
	w.rules(wordRule("bad", "reject", "apple"))
	d := w.comment(w.author(0), "an apple")
	ok(w.Reevaluate(t.Context(), MarkdownRevision{Author: d.Author, Subject: d.Subject, Rev: 1,
		Source: "an apple and a hidden pear"}))
	w.rules(wordRule("bad", "reject", "pear"))
	w.finishRecall(w.startRecall("bad"), domain.RecallCounts{Queued: 1})
}

// Backtests and previews see a revision once, and a recall still finds the hold by its own time.
func TestHoldByReportsIsNoSecondCase(t *testing.T) {
	w := newWorld(t, hosttest.ApproveAll)
	for _, builtin := range rules.Builtin() {
		if builtin.Name == domain.ConditionsRule {
			w.rules(rule(builtin.Name, builtin.Module,
				`{"rules":[{"name":"reported","when":{"field":"reports","op":"gte","value":1}}]}`))
		}
	}
	d := w.comment(w.author(0), "Hello")
	w.later(time.Hour)
	w.emit("tickets", &domain.TicketOpened{Ticket: domain.Ticket{Kind: domain.TicketReport, State: domain.TicketOpen,
		Item: d.Kind, Subject: d.Subject, Rev: 1, Author: d.Author, Reporters: []domain.ID{recaller.ID}}})
	held := w.last(d.Author, d.Subject, 2)
	if page := ok(w.Evidence(t.Context(), Query{Slot: d.Author.Slot()})); len(page.Cases) != 1 {
		t.Errorf("backtests see %d cases", len(page.Cases))
	}
	if ok(w.RecentCase(t.Context(), RecentFilter{Outcomes: true}, held.ID)) == nil {
		t.Error("a rule's test cannot refer to the hold")
	}
	w.rules(rule("approve", hosttest.ApproveAll, ""))
	filter := domain.RecallFilter{Rule: domain.ConditionsRule, From: w.at}
	if p := ok(w.PreviewRecall(t.Context(), filter)); p.Publish != 1 || p.Matched != 1 {
		t.Errorf("the recall finds %+v", p)
	}
}
