package shard

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2"
)

// Pebble splits overlapping range deletions into fragments, whose number grows quadratically until the next flush. A
// quiet shard must therefore never delete a range twice.
func TestExpiryDeletesNoRangeTwice(t *testing.T) {
	const writes = 60
	w := newIndexWorld(t, 1)
	w.finishBackfill()
	actor := w.actors["notes"]
	db := actor.log.DB()

	for range writes {
		w.together(w.write())
		w.now.Add((110 * time.Minute).Milliseconds())
		w.together(&Request{Cmd: &trimTo{actor.cfg.Machine.Meta().Head + 1}})
		defer db.NewSnapshot().Close() // keeps the flush from dropping fragments
	}
	w.wantExactIndex()

	if err := db.Flush(); err != nil {
		t.Fatal(err)
	}
	levels, err := db.SSTables(pebble.WithProperties())
	if err != nil {
		t.Fatal(err)
	}

	var fragments uint64
	for _, tables := range levels {
		for _, table := range tables {
			fragments += table.Properties.NumRangeDeletions
		}
	}
	if fragments < writes || fragments > 3*writes { // for an event, a reply and the reply's index rows
		t.Errorf("%d writes left %d fragments of range deletions, want one to three for each", writes, fragments)
	}
}
