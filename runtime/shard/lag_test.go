package shard

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// A consumer that does not read is seen by how old the events are that it lacks, whether it was ever heard of or not.
func TestLag(t *testing.T) {
	fs := vfs.NewMem()
	w := start(t, fs, nil, notes) // tally is registered as a consumer, and is not there
	lag := func() Lag { w.trim(); return w.actors["notes"].Lag() }
	if got := lag(); got != (Lag{}) {
		t.Errorf("there is nothing to read: %+v", got)
	}
	w.ask("notes", opSet, w.set(1, "a"))
	w.now.Add(time.Hour.Milliseconds())
	w.ask("notes", opSet, w.set(1, "b"))
	if got, want := lag(), (Lag{"tally/0", time.Hour}); got != want {
		t.Errorf("%+v, want %+v", got, want)
	}
	feed := w.actors["notes"].Feed()
	w.now.Add(time.Minute.Milliseconds())
	feed.Ack("tally", 0, 1)
	if got, want := lag(), (Lag{"tally/0", time.Minute}); got != want {
		t.Errorf("after the first event: %+v, want %+v", got, want)
	}
	feed.Ack("tally", 0, 2)
	if got := lag(); got != (Lag{}) {
		t.Errorf("nothing is left to read: %+v", got)
	}
	now := w.now.Load()
	w.close()
	w = start(t, fs, nil, notes)
	w.now.Store(now)
	if got := lag(); got != (Lag{}) {
		t.Errorf("after a restart nobody has said yet what it has: %+v", got)
	}
}

// A feed that fails for long says so once, and once more when it goes on.
func TestStuckFeedIsLogged(t *testing.T) {
	w := start(t, vfs.NewMem(), nil, notes, tally(nil))
	w.silent.Store(true)
	w.ask("notes", opSet, w.set(1, "a")) // ends the poll that waits
	eventually(t, "the feed is called stuck", func() bool {
		w.now.Add(time.Second.Milliseconds())
		return w.log.count("event feed is stuck") > 0
	})
	w.now.Add(time.Hour.Milliseconds())
	w.silent.Store(false)
	w.ask("notes", opSet, w.set(1, "b"))
	eventually(t, "the feed goes on", func() bool { return w.log.count("event feed resumed") > 0 })
	if n := w.log.count("event feed is stuck"); n != 1 || w.log.count("event feed resumed") != 1 {
		t.Errorf("%d lines for one failure", n)
	}
}
