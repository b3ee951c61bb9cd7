package moderation

import (
	"fmt"
	"math"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
	"ticketing/test/testutil/shortrun"
)

// flood stores n items by one author, with texts that take turns.
func (w *indexWorld) flood(n int, texts ...string) {
	batch := make([]domain.JudgeText, n)
	for i := range batch {
		batch[i] = domain.JudgeText{Keep: true, Text: domain.OutsideText{Key: fmt.Sprint(len(w.texts) + i), Writer: "kim",
			Text: texts[i%len(texts)]}}
	}
	w.texts = append(w.texts, batch...)
	w.later(time.Second)
	ok(w.Judge(w.t.Context(), domain.Meta{At: w.at}, batch))
}

func (w *indexWorld) rejectAsCaller(texts []domain.JudgeText) {
	for _, text := range texts {
		ok(w.RecordCallerDecision(w.t.Context(), domain.RecordCallerDecision{By: recaller, IDs: text.Text,
			Status: domain.Rejected}))
	}
}

func TestRecallIndexIsBuiltWhileContentChanges(t *testing.T) {
	w, ctx := newIndexWorld(t, 1), t.Context()
	w.rules(wordRule("bad", "hold", "apple"))
	w.flood(700, "apple")
	home := w.texts[0].Text.Author().ID.Slot().Shard(worldShards)
	steps := 0
	for ; ok(system.Backfill(ctx, w.sys, Name, home)); steps++ {
		w.rejectAsCaller(w.texts[10*steps:][:10])
		w.flood(10, "apple")
		if c := ok(w.RecallCandidates(ctx, domain.RecallFilter{})).Items; ok(w.RecallIndexReady(ctx)) || c[0].Held != 700 {
			t.Fatalf("an unfinished index is in use: %+v", c)
		}
		w.lost.Store(1) // the next step's first attempt
	}
	if w.backfill(); steps < 2 || !ok(w.RecallIndexReady(ctx)) {
		t.Fatalf("the index is not ready, or took only %d steps", steps)
	}
	w.flood(10, "apple")
	w.erase(domain.OutsideText{Writer: "kim", Key: "300"}, func() {})
	if c := w.compareWithScan(domain.RecallFilter{Rule: "bad"}); c[0].Held != 709 {
		t.Errorf("the candidates are %+v", c)
	}
}

// Three versions have more rows in one slot than a page holds.
func TestRecallSwitchesToTheIndex(t *testing.T) {
	shortrun.Skip(t, "recalls 800 items")
	w := newIndexWorld(t, 1)
	for _, word := range []string{"apple", "pear", "plum", "apple"} {
		w.rules(wordRule("bad", "reject", word))
		w.flood(200, word)
	}
	w.rules(wordRule("bad", "reject", "fig"))
	id := w.startRecall("bad")
	for ok(w.Recall(t.Context(), id)).Counts.Published == 0 {
		ok(w.StepRecalls(t.Context()))
	}
	if r := ok(w.Recall(t.Context(), id)); r.Counts.Published == 800 {
		t.Fatal("the scan has left nothing for the index")
	}
	w.backfill()
	w.finishRecall(id, domain.RecallCounts{Published: 800})
	w.undoRecall(id)
	w.finishRecall(id, domain.RecallCounts{Published: 800, Reverted: 800})
	w.compareWithScan(domain.RecallFilter{Rule: "bad"})
	w.finishRecall(w.startRecall("bad"), domain.RecallCounts{Published: 800})
}

func TestRecallReadsOnlyWhatItTouches(t *testing.T) {
	w := newIndexWorld(t, 1)
	w.backfill()
	w.rules(wordRule("bad", "hold", "apple"))
	w.flood(500, "apple", "fine")
	w.rules(wordRule("bad", "hold", "pear"))
	w.flood(3, "pear")
	newest := ok(w.RecallCandidates(t.Context(), domain.RecallFilter{})).Items[0]
	f := domain.RecallFilter{Rule: "bad", Config: newest.Config}
	slot := w.texts[0].Text.Author().ID.Slot()
	stats := &w.sys.Shard(Name, slot.Shard(worldShards)).Local().Stats
	before := stats.Scans.Load() + stats.Lookups.Load()
	page := ok(system.Query[stoppedPage](t.Context(), w.sys, Name, slot, opScanStopped,
		&stoppedQuery{Filter: f, From: scanCursor{Slot: slot}}))
	reads := stats.Scans.Load() + stats.Lookups.Load() - before
	if len(page.Items) != 3 || reads > 10+domain.Slots/shard.BucketSlots {
		t.Errorf("%d items took %d database reads", len(page.Items), reads)
	}
}

func TestRecallEstimate(t *testing.T) {
	const items = 3 * estimateItems
	w, f := newIndexWorld(t, 1), &domain.RecallFilter{Rule: "bad"}
	w.backfill()
	w.rules(wordRule("bad", "reject", "apple"))
	w.flood(5, "a rotten apple")
	w.flood(items*2/3, "apple") // the results depend on the time, which must not bias the sample
	w.flood(items/3, "apple pear", "apple plum")
	w.rejectAsCaller(w.texts[:5])
	w.rules(wordRule("bad", "reject", "pear"), wordRule("other", "hold", "plum"))
	e, samples, err := w.estimate(t.Context(), f, ok(w.indexedTotals(t.Context(), f)))
	near := func(got, want int) bool { return math.Abs(float64(got-want)) < 0.04*items }
	if err != nil || e.Items != items || e.Reviewed != 5 || e.Sampled != estimateItems ||
		len(samples) != 3*previewSamples || !near(e.Publish, items*2/3) ||
		!near(e.Queue, items/6) || !near(e.Stopped, items/6) {
		t.Errorf("the estimate is %+v with %d examples, %v", e, len(samples), err)
	}
}
