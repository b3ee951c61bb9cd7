package store

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestCompactedAndTransferredTablesAreCompressed(t *testing.T) {
	from, to := open(t, options(t, vfs.NewMem())), open(t, options(t, vfs.NewMem()))
	defer closeNode(t, from)
	defer closeNode(t, to)
	const rows = 2_000
	key := func(i int) []byte { return StateKey(3, KindState, fmt.Appendf(nil, "%05d", i)) }
	value := func(i int) []byte { return fmt.Appendf(nil, "Comment %05d was published after the rules ran.", i) }
	for first := range 2 { // overlapping tables must be rewritten, and cannot just be moved
		for i := first; i < rows; i += 2 {
			if err := from.State("posts").Set(key(i), value(i), pebble.NoSync); err != nil {
				t.Fatal(err)
			}
		}
		if err := from.FlushState("posts"); err != nil {
			t.Fatal(err)
		}
	}
	size := func(n *Node) int64 { return n.State("posts").Metrics().Total().TablesSize }
	flushed := size(from)
	if err := to.take(replace(t, to), sent(t, from, nil)); err != nil {
		t.Fatal(err)
	}
	if err := from.Purge(t.Context()); err != nil {
		t.Fatal(err)
	}
	for name, n := range map[string]*Node{"compacted": from, "transferred": to} {
		if got := size(n); got > flushed/2 {
			t.Errorf("%s tables have %d bytes, and the flushed ones had %d", name, got, flushed)
		}
		got, closer, err := n.State("posts").Get(key(rows - 1))
		if err != nil || !bytes.Equal(got, value(rows-1)) {
			t.Fatalf("%s tables return %q, %v", name, got, err)
		}
		closer.Close()
	}
}
