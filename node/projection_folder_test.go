package node

import (
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
)

// A node whose read model has an earlier layout builds its own before it is ready. The next purge deletes the old one.
func TestCopiesOfOlderPrograms(t *testing.T) {
	t.Parallel()
	fs := vfs.NewMem()
	w := newBackupFixture(t, openShards(t, fs, 1))
	closeNode(t, w.Node)
	own, old := fs.PathJoin(w.cfg.Data, queryFolder()), fs.PathJoin(w.cfg.Data, queryName)
	if err := fs.Rename(own, old); err != nil {
		t.Fatal(err)
	}

	n := openShards(t, fs, 1)
	page, err := n.Services().Query.Feed(t.Context(), domain.Viewer{Moderates: true}, domain.Page{IDs: w.posts})
	if err != nil || len(page.Posts) != len(w.posts) {
		t.Errorf("%d of %d posts, %v", len(page.Posts), len(w.posts), err)
	}

	if err := n.purge(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := fs.Stat(old); err == nil {
		t.Error("the old read model is still there")
	}
	if _, err := fs.Stat(own); err != nil {
		t.Errorf("the node's own read model is gone: %v", err)
	}
}
