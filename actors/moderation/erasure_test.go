package moderation

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/test/testutil/hosttest"
)

// erase runs the moderation service's part of an erasure, and calls during while the job exists.
func (w *world) erase(ids domain.OutsideText, during func()) {
	w.t.Helper()
	ctx, e := w.t.Context(), ids.Erasure()
	check := func(err error) {
		w.t.Helper()
		if err != nil {
			w.t.Fatal(err)
		}
	}
	check(w.BeginErasure(ctx, domain.Meta{At: w.at}, ids))
	check(w.EraseDecisions(ctx, &e))
	during()
	check(system.Erase(ctx, w.sys, Name, shard.StateScan(domain.Erasures{e})))
	check(system.Erase(ctx, w.sys, Name, shard.LogScan(domain.Erasures{e})))
	check(w.FinishErasure(ctx, &e))
	if pending := w.PendingErasures(); len(pending) > 0 {
		w.t.Fatalf("pending: %v", pending)
	}
}

// opInTx runs a test's function in a transaction.
const opInTx = 9_440

type inTx struct {
	domain.Meta `cbor:"1,keyasint"`
	fn          func(tx *shard.Tx)
}

func inTxHandler() shard.Handler {
	return shard.Command(opInTx, func(tx *shard.Tx, c *inTx) (int, error) {
		c.fn(tx)
		return 0, nil
	})
}

func newErasureWorld(t *testing.T) (w *world, run func(fn func(m *ruleState))) {
	w = newWorldWith(t, inTxHandler(), hosttest.HoldAll, hosttest.RejectAll)
	r := rule("hold", hosttest.HoldAll, "")
	r.Shadow = &domain.Candidate{Digest: domain.DigestOf(hosttest.RejectAll), Version: "v2"}
	w.rules(r)
	return w, w.ruleStateIn(new(outsideText("", true)).Text.Author().ID.Slot())
}

// ruleStateIn returns a function that runs its argument on a slot's rule state in the space "game".
func (w *world) ruleStateIn(slot domain.Slot) (run func(fn func(m *ruleState))) {
	return func(fn func(m *ruleState)) {
		cmd := &inTx{fn: func(tx *shard.Tx) { fn(&ruleState{tx: tx, slot: slot, space: "game"}) }}
		if _, _, err := system.Command[int](w.t.Context(), w.sys, Name, slot, opInTx, cmd); err != nil {
			w.t.Fatal(err)
		}
	}
}

func TestErasureOfRuleStateAndSamples(t *testing.T) {
	for _, tc := range []struct {
		name, key, state string
		samples          int
	}{
		{"item", "1", "text:false author:true other:true counter:2", 1},
		{"author", "", "text:false author:false other:true counter:1", 0},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w, run := newErasureWorld(t)
			text := outsideText("1", true)
			author := []byte(text.Text.Author().ID.String())
			for _, one := range []domain.JudgeText{text, outsideText("2", false)} {
				w.later(2 * flushEvery) // one sample is stored, and one only counted
				if _, err := w.judgeOne(one); err != nil {
					t.Fatal(err)
				}
			}
			run(func(m *ruleState) {
				m.SetValue("r", []byte("text"), []byte("They said: Hello."), 0, w.at)
				m.SetValue("r", author, []byte("3 points"), 0, w.at)
				m.SetValue("r", []byte("other"), []byte("Goodbye."), 0, w.at)
				m.AddCounter("r", 1, author, 1, time.Hour, w.at)
			})
			w.erase(domain.OutsideText{Space: "game", Writer: "kim", Key: tc.key}, func() {})
			run(func(m *ruleState) {
				has := func(key []byte) bool { _, ok := m.Value("r", key, w.at); return ok }
				count, _ := m.AddCounter("r", 1, author, 1, time.Hour, w.at)
				if got := fmt.Sprintf("text:%v author:%v other:%v counter:%d", has([]byte("text")), has(author),
					has([]byte("other")), count); got != tc.state {
					t.Errorf("rule state is %s, want %s", got, tc.state)
				}
			})
			stats, err := w.Stats(t.Context(), "hold")
			samples := 0
			for _, s := range stats {
				samples += len(s.Samples)
			}
			if err != nil || samples != tc.samples || w.stores("Hello.") {
				t.Errorf("%d samples, want %d; text stored: %v; %v", samples, tc.samples, w.stores("Hello."), err)
			}
		})
	}
}

func TestErasureKeepsTheCountersOfOtherAuthors(t *testing.T) {
	w, run := newErasureWorld(t)
	erased := domain.OutsideText{Space: "game", Writer: "kim"}
	neighbor := neighborOf(erased)

	erasedID, neighborID := erased.Author().ID, neighbor.Author().ID
	count := func() (sums string) {
		run(func(m *ruleState) {
			for _, key := range [][]byte{erasedID[:], neighborID[:], []byte("16 bytes of text")} {
				sum, _ := m.AddCounter("r", 1, key, 1, time.Hour, w.at)
				sums += fmt.Sprint(sum)
			}
		})
		return sums
	}
	count()
	w.erase(erased, func() {})
	if got := count(); got != "121" {
		t.Errorf("the counts of the erased author, another author and a text are %s, want 1, 2 and 1", got)
	}
}

func TestAnAuthorWithoutANameIsReplayedUntilErasureBegins(t *testing.T) {
	for _, key := range []string{"1", ""} {
		w, _ := newErasureWorld(t)
		text := outsideText("1", true)
		text.Text.Name = ""
		d, err := w.judgeOne(text)
		if err != nil {
			t.Fatal(err)
		}
		if r, err := w.Reconstruct(t.Context(), d.ID); err != nil || r.Nameless || r.Item.Text == "" {
			t.Errorf("before the erasure: %+v, %v", r, err)
		}

		ids := domain.OutsideText{Space: "game", Writer: "kim", Key: key}
		if err := w.BeginErasure(t.Context(), domain.Meta{At: w.at}, ids); err != nil {
			t.Fatal(err)
		}
		if r, err := w.Reconstruct(t.Context(), d.ID); err != nil || r.Note == "" || r.Item.Text != "" {
			t.Errorf("key %q, during the erasure: %+v, %v", key, r, err)
		}
	}
}

// Neither a request during the erasure nor a late decision of a moderator stores the content again.
func TestErasedContentStaysErased(t *testing.T) {
	for _, key := range []string{"1", ""} {
		w, _ := newErasureWorld(t)
		text := outsideText("1", true)
		d, err := w.judgeOne(text)
		if err != nil {
			t.Fatal(err)
		}
		w.erase(domain.OutsideText{Space: "game", Writer: "kim", Key: key}, func() {
			text.Rev = 2
			v, err := w.Client.Judge(t.Context(), domain.Meta{At: w.at}, []domain.JudgeText{text})
			if err != nil || v[0].Action != domain.ActionHold {
				t.Fatal(v, err)
			}
		})
		w.emit("tickets", &domain.TicketDecided{Ticket: domain.Ticket{ID: domain.NewID(d.Author.Slot(), w.at, 1),
			Kind: domain.TicketHeld, State: domain.TicketClosed, Item: domain.KindText, Subject: d.Subject, Rev: 1,
			Author: d.Author, Outcome: domain.OutcomeReject, Note: "You wrote Hello.", DecidedBy: domain.ID{0, 1, 1},
			ClosedAt: w.at, Outside: &text.Text, Space: "game"}}, &domain.ErasureBarrier{Slot: d.Author.Slot()})
		eventually(t, "the events are delivered", func() bool {
			passed, _ := system.Query[bool](t.Context(), w.sys, Name, d.Author.Slot(), shard.OpPassed,
				&domain.Position{Service: "tickets", Epoch: 1, Seq: 2})
			return passed
		})
		ds, err := w.Decisions(t.Context(), d.Author, d.Subject)
		if want := 2 * len(key); err != nil || len(ds) != want || w.stores("Hello.") {
			t.Errorf("key %q: %d decisions, want %d; text stored: %v; %v", key, len(ds), want, w.stores("Hello."), err)
		}
	}
}

// The erasure of an author uses the index, also if the text of an item is gone. It scans only if the text was removed
// before format 7.
func TestErasureOfAnAuthorKnowsTheUnscopedIDs(t *testing.T) {
	for _, indexed := range []bool{false, true} {
		w, _ := newErasureWorld(t)
		deleted := ok(w.judgeOne(outsideText("1", true)))
		ok(w.judgeOne(outsideText("2", true)))
		w.erase(domain.OutsideText{Space: "game", Writer: "kim", Key: "1"}, func() {})
		if !indexed {
			w.inTx(deleted.Author.Slot(), func(tx *shard.Tx) {
				var e storedEvidence
				tx.Get(evidenceKey(deleted.ID), &e)
				e.Unscoped = domain.ID{}
				tx.Put(evidenceKey(deleted.ID), &e)
			})
		}

		kim := domain.OutsideText{Space: "game", Writer: "kim"}
		e := kim.Erasure()
		if err := errors.Join(w.BeginErasure(t.Context(), domain.Meta{At: w.at}, kim),
			w.EraseDecisions(t.Context(), &e)); err != nil {
			t.Fatal(err)
		}
		if terms := shard.StateScan(domain.Erasures{e}).Terms; len(terms) == 3 != indexed {
			t.Errorf("unscoped ID stored %v: the terms are %x", indexed, terms)
		}
	}
}
