package query

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2"
)

func TestFrontierNeverCallsAStoredPlaceNew(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 6))
	f, stored := frontier{floor: place{ms: 10}}, map[place]bool{{ms: 3}: true, {ms: 10}: true}
	for i := range int64(5000) {
		p := place{ms: max(i-r.Int64N(100), 0)}
		if f.add(p) && stored[p] {
			t.Fatalf("step %d: %v is stored", i, p)
		}
		if stored[p] = true; len(f.above) > frontierPlaces {
			t.Fatalf("step %d: it remembers %d places", i, len(f.above))
		}
	}
}

func TestFrontierKnowsNewPlacesOutOfOrder(t *testing.T) {
	r := rand.New(rand.NewPCG(7, 8))
	var f frontier
	for first := 1; first < 1000; first += frontierPlaces {
		for _, i := range r.Perm(frontierPlaces) {
			if !f.add(place{ms: int64(first + i)}) {
				t.Fatalf("%d needs a lookup", first+i)
			}
		}
	}
}

// Sorting a batch changes nothing, even with repeated keys and range deletions.
func TestSortedBatchHasTheSameEffect(t *testing.T) {
	r := rand.New(rand.NewPCG(9, 10))
	plain, sorted := openEmpty(t), openEmpty(t)
	contents := func(p *Projection) (all string) {
		if err := p.scan([]byte{0}, func(k, v []byte) error { all += fmt.Sprint(k, v); return nil }); err != nil {
			t.Fatal(err)
		}
		return all
	}
	for round := range 50 {
		b := plain.db.NewBatch()
		for i := range 2 * minSorted {
			switch key := []byte{0, byte(r.IntN(40))}; r.IntN(20) {
			case 0:
				_ = b.DeleteRange(key, []byte{0, key[1] + 5}, nil)
			case 1, 2, 3:
				_ = b.Delete(key, nil)
			default:
				_ = b.Set(key, []byte{byte(i)}, nil)
			}
		}
		if err := sorted.change.commitSorted(b); err != nil {
			t.Fatal(err)
		}
		if err := b.Commit(pebble.NoSync); err != nil {
			t.Fatal(err)
		}
		if got, want := contents(sorted), contents(plain); got != want || want == "" {
			t.Fatalf("round %d:\n got %s\nwant %s", round, got, want)
		}
	}
}
