package shard

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// An entry reaches the database before its events reach the feed. In between, its consumers seem to have nothing to do.
func TestUnpublishedEventsAreNotDelivered(t *testing.T) {
	w := start(t, vfs.NewMem(), nil, notes)
	w.ask("notes", opSet, w.set(1, "a"))
	actor := w.actors["notes"]
	published := actor.cfg.Machine.Meta()
	behind := published
	behind.Head--
	for _, meta := range []Meta{behind, published} {
		actor.Feed().publish(nil, meta)
		if done, err := actor.Delivered(t.Context()); err != nil || done != (meta.Head == published.Head) {
			t.Errorf("with %d of %d events published: %t, %v", meta.Head, published.Head, done, err)
		}
	}
}
