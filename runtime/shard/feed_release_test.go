package shard

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestIdleFeedReleasesItsEventsAndStillServesThem(t *testing.T) {
	w := start(t, vfs.NewMem(), nil, notes)
	f := w.actors["notes"].Feed()
	cached := func() int {
		f.mu.Lock()
		defer f.mu.Unlock()
		return len(f.tail)
	}

	w.ask("notes", opSet, w.set(1, "first"))
	f.releaseIfIdle()
	f.releaseIfIdle()
	if n := cached(); n != 0 {
		t.Fatalf("an idle feed caches %d events", n)
	}

	w.ask("notes", opSet, w.set(1, "second"))
	events, _, err := f.Poll(t.Context(), Consumer{Service: "test"}, Cursor{}, 0, 0)
	if err != nil || len(events) != 2 {
		t.Errorf("got %d events, %v", len(events), err)
	}
}
