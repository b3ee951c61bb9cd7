package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// TestCopiesOfOlderPrograms: the copy of query that the program before has left stays until that cannot come back.
func TestCopiesOfOlderPrograms(t *testing.T) {
	fs := vfs.NewMem()
	before := program{newest: domain.UndoFormat}
	closeNode(t, before.open(t, fs))
	left := fs.PathJoin(smallConfig(0).Data, queryName)
	if err := fs.MkdirAll(left, 0o755); err != nil {
		t.Fatal(err)
	}
	now := program{newest: wire.Formats().Newest}
	n := now.open(t, fs)
	if _, err := fs.Stat(left); err != nil {
		t.Errorf("the program before finds nothing: %v", err)
	}
	raised(t, n, now.newest)
	closeNode(t, n)
	closeNode(t, now.open(t, fs))
	if _, err := fs.Stat(left); err == nil {
		t.Error("an old copy stays for ever")
	}
	if _, err := fs.Stat(fs.PathJoin(smallConfig(0).Data, queryFolder())); err != nil {
		t.Errorf("the node's own copy is gone: %v", err)
	}
}
