package moderation

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/shortrun"
)

// scanned returns what the scan finds in the slots of all authors, and its summary.
func (w *indexWorld) scanned(f domain.RecallFilter) (items map[domain.ID]string, sum stoppedSummary) {
	slots, items := map[domain.Slot]bool{}, map[domain.ID]string{}
	for _, a := range w.authors {
		slots[a.ID.Slot()] = true
	}
	for i := range w.texts {
		slots[w.texts[i].Text.Author().ID.Slot()] = true
	}
	for slot := range slots {
		w.inTx(slot, func(tx *shard.Tx) {
			for q := (stoppedQuery{Filter: f, From: scanCursor{Slot: slot}}); q.From.Slot == slot; {
				page := ok(new(service).scanEvidence(&tx.View, &q, slot+1))
				for _, it := range page.Items {
					if items[it.Decision] == "" {
						items[it.Decision] = fmt.Sprint("reviewed ", it.Reviewed, ", edited ", it.Edited)
						sum.add(&stoppedPage{Items: []stoppedItem{it}})
					} else {
						w.seen["repeat"] = true
					}
					w.seen[items[it.Decision]] = true
				}
				q.From = page.Next
			}
		})
	}
	return items, sum
}

func (w *indexWorld) compareWithScan(f domain.RecallFilter) []domain.RecallCandidate {
	w.t.Helper()
	want, sum := w.scanned(f)
	got := map[domain.ID]string{}
	ok(w.eachStoppedPage(w.t.Context(), stoppedQuery{Filter: f}, time.Hour, func(page *stoppedPage) error {
		for _, it := range page.Items {
			got[it.Decision] = fmt.Sprint("reviewed ", it.Reviewed, ", edited ", it.Edited)
		}
		return nil
	}))
	if !maps.Equal(got, want) {
		w.t.Fatalf("%+v: the index lists\n%v\nand the scan\n%v", f, got, want)
	}
	candidates := ok(w.RecallCandidates(w.t.Context(), f)).Items
	if !reflect.DeepEqual(candidates, sum.sorted()) {
		w.t.Fatalf("%+v: the index counts\n%+v\nand the scan\n%+v", f, candidates, sum.sorted())
	}
	totals := ok(w.indexedTotals(w.t.Context(), &f))
	if f.Rule != "" && (totals.Open != sum.Open || totals.Reviewed != sum.Reviewed || totals.Edited != sum.Edited) {
		w.t.Fatalf("%+v: the index has the totals %+v, and the scan %+v", f, totals, sum)
	}
	return candidates
}

func (w *indexWorld) compareFilters() {
	w.t.Helper()
	for _, space := range []string{"", "game"} {
		all := w.compareWithScan(domain.RecallFilter{Space: space})
		span := w.at.Sub(noon).Milliseconds()
		from := noon.Add(time.Duration(w.random.Int64N(span)) * time.Millisecond).Truncate(time.Second / 2)
		f := domain.RecallFilter{Space: space, From: from, To: from.Add(time.Duration(1+w.random.IntN(40)) * time.Second)}
		if w.compareWithScan(f); len(all) == 0 {
			continue
		}
		one := pick(w.random, all...)
		f = domain.RecallFilter{Space: space, Rule: one.Rule, From: pick(w.random, from, time.Time{}),
			Digest: pick(w.random, one.Digest, domain.Digest{}), Config: pick(w.random, one.Config, domain.Digest{})}
		if len(one.Names) > 0 {
			f.Name, w.seen["name"] = slices.Min(slices.Collect(maps.Keys(one.Names))), true
		}
		w.compareWithScan(f)
	}
}

// The backfill indexes the results of the first steps, and the handlers those of the others.
func TestRecallIndexEqualsTheScan(t *testing.T) {
	for seed := range uint64(shortrun.Size(3, 1)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			w := newIndexWorld(t, seed)
			w.create()
			w.storeTexts()
			for range 40 {
				w.step()
			}
			w.backfill()
			for i := range 160 {
				if w.step(); i%4 == 0 {
					w.compareFilters()
					w.compareWrittenIndex()
				}
			}
			if len(w.seen) != 6 {
				t.Errorf("the comparisons covered only %v", slices.Sorted(maps.Keys(w.seen)))
			}
			ok(w.EraseSpace(t.Context(), "game"))
			w.compareFilters()
			w.compareWrittenIndex()
		})
	}
}
