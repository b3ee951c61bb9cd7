package moderation

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
)

// blockReads returns how many blocks a function reads, from the block cache or from disk.
func (w *world) blockReads(read func()) int64 {
	before := w.db.Metrics().BlockCache
	read()
	after := w.db.Metrics().BlockCache
	return after.Hits + after.Misses - before.Hits - before.Misses
}

func TestPollsDoNotReadUnchangedShards(t *testing.T) {
	w := newWorld(t)
	w.rules()
	first := w.comment(w.author(0), "A heron.")
	w.later(time.Minute)
	w.remove(first, "This is spam.")
	if err := w.db.Flush(); err != nil {
		t.Fatal(err)
	}

	poll := func(since time.Time, want int) int64 {
		return w.blockReads(func() {
			found, err := w.Reviews(t.Context(), ReviewFilter{Since: since, Limit: 10}, func() error { return nil })
			if err != nil || len(found) != want {
				t.Errorf("%d reviews since %v, want %d: %v", len(found), since, want, err)
			}
		})
	}
	poll(noon, 1)

	const perShard = 8 // for its metadata
	if blocks := poll(noon.Add(time.Hour), 0); blocks > perShard*worldShards {
		t.Errorf("looking for new reviews read %d blocks", blocks)
	}

	index := w.NewSearchIndex(1 << 20)
	pass := func() {
		for more := true; more; {
			var err error
			if more, err = index.Step(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	}

	initial := w.blockReads(pass)
	if again := w.blockReads(pass); again > initial*9/10 {
		t.Errorf("the index read %d blocks, and then %d without a change", initial, again)
	}

	w.comment(domain.Author{ID: first.Author}, "Another heron.")
	w.later(time.Minute)
	w.comment(w.author(0), "A third heron.")
	indexed := len(index.slots[first.ID.Slot()].Load().rows)
	pass()
	if len(index.slots[first.ID.Slot()].Load().rows) <= indexed {
		t.Error("the index missed a new comment")
	}
}

func TestRecentCasesBeginWithASmallPage(t *testing.T) {
	w := newWorld(t)
	w.rules()
	author := w.author(0)
	for i := range firstPageCases + 10 {
		w.later(time.Second)
		w.comment(author, fmt.Sprint("Heron ", i))
	}

	var beforePages []int // the number of cases that each page follows
	cases := 0
	for c, err := range w.RecentCases(t.Context(), RecentFilter{}) {
		switch {
		case err != nil:
			t.Fatal(err)
		case c == nil:
			beforePages = append(beforePages, cases)
		default:
			cases++
		}
	}

	if cases != firstPageCases+10 || slices.Max(beforePages) != firstPageCases {
		t.Errorf("%d cases, and pages after %v of them", cases, beforePages)
	}
}

func TestRecentCasesReadAheadOnlyAsExpected(t *testing.T) {
	w := newWorld(t)
	w.rules()
	var want []domain.ID
	for i := range 6 {
		w.later(time.Second)
		want = append(want, w.comment(w.author(0), fmt.Sprint("Heron ", i)).ID)
	}
	slices.Reverse(want)

	var got []domain.ID
	pages := 0
	for c, err := range w.RecentCases(t.Context(), RecentFilter{Expected: worldShards}) {
		switch {
		case err != nil:
			t.Fatal(err)
		case c == nil:
			pages++
		default:
			got = append(got, c.Was.ID)
		}
	}

	if !slices.Equal(got, want) || pages < len(want) {
		t.Errorf("%d pages with %v, want a page for each of %v", pages, got, want)
	}
}
