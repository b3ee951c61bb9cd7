package node

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

func searchFor(word string) domain.InvestigationSearch {
	return domain.InvestigationSearch{Limit: domain.MaxInvestigationItems, Investigation: domain.Investigation{
		When: fmt.Appendf(nil, `{"field":"text","op":"containsWord","value":%q}`, word)}}
}

// The clock advances with every reading, so a search exceeds its share of the CPU, and then its time limit.
func TestSearchRestsIsCanceledAndStopsInTime(t *testing.T) {
	t.Parallel()
	clock, resting, opts := new(later), make(chan struct{}), quietOptions(t, vfs.NewMem())
	var tick later
	opts.Now = func() time.Time {
		clock.by.Add(tick.by.Load())
		return clock.now()
	}
	type parked struct{}
	opts.rest = func(ctx context.Context, d time.Duration) {
		if ctx.Value(parked{}) != nil {
			tick.by.Store(0)
			close(resting)
			<-ctx.Done()
		}
		clock.by.Add(int64(d))
	}
	n, err := Open(t.Context(), smallConfig(1), opts)
	if err != nil {
		t.Fatal(err)
	}
	defer closeNode(t, n)
	f := newForum(t, n)
	f.judgeMany(200, "An apple")

	tick.by.Store(int64(200 * time.Millisecond)) // more than an idle worker's credit, so the first page must rest
	search, done := searchFor("apple"), make(chan error)
	search.Key = "mine"
	go func() { done <- second(n.searches.Investigate(context.WithValue(t.Context(), parked{}, true), search)) }()
	select {
	case <-resting:
	case err := <-done:
		t.Fatalf("the search ended without a rest: %v", err)
	}
	f.judgeMany(1, "Posting does not wait for the search")
	n.searches.CancelInvestigation("another")
	n.searches.CancelInvestigation("mine")
	if err := <-done; domain.KindOf(err) != domain.Conflict {
		t.Errorf("the canceled search returns %v, want a conflict", err)
	}

	tick.by.Store(int64(5 * time.Millisecond))
	search.Quick = true
	r, err := n.searches.Investigate(t.Context(), search)
	if err != nil || r.Coverage.Complete || r.Coverage.Examined >= 200 || !r.Next.IsZero() {
		t.Errorf("a quick search that runs out of time has the coverage %+v: %v", r.Coverage, err)
	}

	tick.by.Store(int64(time.Second))
	search.Quick = false
	for patient, limit := range map[bool]time.Duration{false: 20 * time.Second, true: 50 * time.Second} {
		search.Patient = patient
		began := clock.now()
		r, err := n.searches.Investigate(t.Context(), search)
		if took := clock.now().Sub(began); err != nil || (!r.Coverage.Complete && took < limit) {
			t.Errorf("a search with a limit of %v gave up after %v: %v", limit, took, err)
		}
	}
}
