package moderation

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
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

func TestNewestBeforeAndAfterTheUpgrade(t *testing.T) {
	w := newWorld(t)
	w.rules()
	w.format.Store(domain.Format8)
	var want []domain.ID
	for i := range 7 {
		w.later(time.Second)
		want = slices.Insert(want, 0, w.comment(w.author(i%worldShards), fmt.Sprint("Heron ", i)).ID)
	}

	if _, err := system.BackfillAt(t.Context(), w.sys, Name, 0, domain.Format9); err == nil {
		t.Error("a leader at format 8 accepted the backfill of format 9")
	}

	for _, upgraded := range []bool{false, true} {
		if upgraded {
			w.format.Store(domain.Format9)
		}
		w.backfill()
		ok(0, w.sys.Shard(Name, 0).Local().Read(func(v *shard.View) error {
			if v.IndexReady(tableWritten, 0) != upgraded {
				t.Errorf("the index should be ready: %v", upgraded)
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
			t.Errorf("upgraded %v: the pages have %v, want %v", upgraded, got, want)
		}
	}
}
