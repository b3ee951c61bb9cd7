package moderation

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
)

// log reads the log of decisions to its end, page after page.
func (w *world) log(f domain.DecisionFilter, limit int) (all []domain.Decision) {
	w.t.Helper()
	for p := (domain.Page{Limit: limit}); ; {
		page, err := w.DecisionLog(w.t.Context(), f, p)
		if err != nil || len(page.Decisions) > limit {
			w.t.Fatalf("%d decisions, %v", len(page.Decisions), err)
		}
		all = append(all, page.Decisions...)
		if p.After = page.Next; p.After == "" {
			return all
		}
	}
}

// overturn makes a person decide about an item that was held, and returns the decision.
func (w *world) overturn(held *domain.Decision, outcome string) domain.Decision {
	w.t.Helper()
	w.n++
	w.emit("tickets", &domain.TicketDecided{Ticket: domain.Ticket{ID: domain.NewID(held.Author.Slot(), w.at, w.n),
		Kind: domain.TicketHeld, ClosedAt: w.at, Item: held.Kind, Subject: held.Subject, Rev: held.Rev,
		Author: held.Author, DecidedBy: domain.NewID(3, noon, 3), Outcome: outcome}})
	return w.last(held.Author, held.Subject, 2)
}

// The log has every decision of rules and of people once, over all slots and shards, the newest first, however long its
// pages are; also those about items that are gone.
func TestDecisionLog(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	if all := w.log(domain.DecisionFilter{}, 5); all != nil {
		t.Errorf("%+v", all)
	}
	var want []domain.Decision
	for i := range 12 {
		by := domain.Author{ID: domain.NewID(domain.Slot(i*389%domain.Slots), noon, uint64(i)), Name: "ann"}
		want = append(want, w.comment(by, "a text"))
		w.later(time.Second)
		if i%4 == 3 {
			want = append(want, w.overturn(&want[len(want)-3], domain.OutcomeReject))
			w.later(time.Second)
		}
	}
	w.emit("comments", &domain.CommentDeleted{Comment: domain.Comment{ID: want[0].Subject,
		Author: domain.Author{ID: want[0].Author}}})
	eventually(t, "it is gone", func() bool { return w.replay(want[0].ID).Note != "" })
	want[0].Reason, want[0].StoredCode, want[0].Rules[0].Detail = "", 0, "" // reasons can quote the deleted comment
	slices.Reverse(want)
	for _, limit := range []int{1, 4, 15, 100} {
		if got := w.log(domain.DecisionFilter{}, limit); !reflect.DeepEqual(got, want) {
			t.Errorf("by %d: %d decisions, want %d:\n%+v", limit, len(got), len(want), got)
		}
	}
	for _, tc := range []struct {
		f    domain.DecisionFilter
		want func(*domain.Decision) bool
		n    int
	}{
		{domain.DecisionFilter{Status: domain.Rejected}, func(d *domain.Decision) bool { return !d.By.IsZero() }, 3},
		{domain.DecisionFilter{Rule: "hold"}, func(d *domain.Decision) bool { return d.By.IsZero() }, 12},
		{domain.DecisionFilter{Rule: "other"}, func(*domain.Decision) bool { return false }, 0},
		{domain.DecisionFilter{Before: want[5].At},
			func(d *domain.Decision) bool { return d.At.Before(want[5].At) }, 9},
	} {
		got := w.log(tc.f, 2)
		if len(got) != tc.n || slices.ContainsFunc(got, func(d domain.Decision) bool { return !tc.want(&d) }) {
			t.Errorf("%+v: %d decisions, want %d", tc.f, len(got), tc.n)
		}
	}
}

// What few decisions pass is found on the first page and once, also if it is behind many others, of another shard.
func TestDecisionLogFindsWhatIsRare(t *testing.T) {
	racerun.SkipIfShort(t)
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	held := w.comment(w.author(0), "a text")
	rare := w.overturn(&held, domain.OutcomeApprove)
	var later []domain.EventData
	for i := range 2 * logKeys {
		w.later(time.Millisecond)
		later = append(later, &domain.CommentCreated{Comment: domain.Comment{ID: domain.NewID(1, w.at, uint64(i)),
			Author: w.author(1), Text: fmt.Sprint(i), Content: domain.Content{Rev: 1, CreatedAt: w.at}}})
	}
	w.emit("comments", later...)
	eventually(t, "all are decided", func() bool {
		n, err := w.CountEvidence(t.Context(), time.Time{}, time.Time{})
		return err == nil && n == uint64(len(later)+1)
	})
	page, err := w.DecisionLog(t.Context(), domain.DecisionFilter{Status: domain.Approved},
		domain.Page{Limit: 10})
	if err != nil || len(page.Decisions) != 1 || page.Decisions[0].ID != rare.ID {
		t.Errorf("%+v, %v", page, err)
	}
}

// The log is read beside the shard's commands: a decision may be taken back between its id and itself.
func TestDecisionLogDuringUndo(t *testing.T) {
	w := newWorld(t, hosttest.HoldAll)
	w.rules(rule("hold", hosttest.HoldAll, ""))
	held := w.comment(w.author(0), "a text")
	w.overturn(&held, domain.OutcomeApprove)
	gone := store.AppendStateKey(nil, store.NewShardID(4, 0), store.KindState,
		decisionKey(held.Author, held.Subject, 1, 1))
	if err := w.db.Delete(gone, pebble.NoSync); err != nil {
		t.Fatal(err)
	}
	if all := w.log(domain.DecisionFilter{}, 1); len(all) != 1 || all[0].ID != held.ID {
		t.Errorf("%+v", all)
	}
}
