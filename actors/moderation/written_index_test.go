package moderation

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// compareWrittenIndex requires that the index has exactly the searchable evidence, each row in its current space.
func (w *world) compareWrittenIndex() {
	for bucket := domain.Slot(0); bucket < domain.Slots; bucket += shard.BucketSlots {
		ok(0, w.sys.Shard(Name, bucket.Shard(worldShards)).Local().Read(func(v *shard.View) error {
			keys := v.Scanner(nil)
			defer keys.Close()
			for _, search := range []domain.Investigation{{AllSpaces: true}, {Space: "game"}} {
				got := newestList{newestQuery: newestQuery{Bucket: bucket, Search: search, Limit: 1000,
					Before: domain.NewID(0, noon.AddDate(100, 0, 0), 0)}}
				want := got
				got.readIndex(keys)
				if err := want.readEvidence(keys); err != nil || !slices.Equal(got.found, want.found) {
					w.t.Errorf("bucket %d has %v, want %v: %v", bucket, got.found, want.found, err)
				}
			}
			return nil
		}))
	}
}

func TestNewestBeforeAndAfterTheBackfill(t *testing.T) {
	w := newWorld(t)
	w.rules()
	var want []domain.ID
	for i := range 7 {
		w.later(time.Second)
		want = slices.Insert(want, 0, w.comment(w.author(i%worldShards), fmt.Sprint("Heron ", i)).ID)
	}

	for _, indexed := range []bool{false, true} {
		if indexed {
			w.backfill()
		}
		ok(0, w.sys.Shard(Name, 0).Local().Read(func(v *shard.View) error {
			if v.IndexReady(tableWritten, 0) != indexed {
				t.Errorf("the index should be ready: %v", indexed)
			}
			return nil
		}))

		var got []domain.ID
		var before domain.ID
		for range 3 {
			page, next, err := w.NewSearchIndex(0).NewScan(ScanFilter{}).Newest(t.Context(), before, 3,
				func(*domain.InvestigationMatch) bool { return false })
			for _, m := range ok(page, err) {
				got = append(got, m.Decision)
			}
			before = next
		}
		if !slices.Equal(got, want) || !before.IsZero() {
			t.Errorf("indexed %v: the pages have %v, want %v", indexed, got, want)
		}
	}
}
