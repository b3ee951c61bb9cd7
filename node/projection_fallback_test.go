package node

import (
	"errors"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/runtime/store"
)

// outdate stops a node, and makes its copy of query that of an older program. A new one cannot be completed while
// unreadable is there.
func outdate(t *testing.T, n *Node) {
	t.Helper()
	closeNode(t, n)
	fs := n.opts.FS
	if err := fs.Rename(fs.PathJoin(n.cfg.Data, queryFolder()), fs.PathJoin(n.cfg.Data, queryName)); err != nil {
		t.Fatal(err)
	}
	spoil(t, n)
}

// TestOldCopyAnswers: while query is built anew a node is ready, also after another start, and shows what is written
// and not what is deleted. The new copy takes over while people write, and lacks nothing.
func TestOldCopyAnswers(t *testing.T) {
	fs := vfs.NewMem()
	w := newBackupFixture(t, openShards(t, fs, 1))
	outdate(t, w.Node)
	closeNode(t, openShards(t, fs, 1))
	w.Node = openShards(t, fs, 1)
	if ok, why := w.Ready(); !ok || w.complete(w.query) {
		t.Fatalf("ready: %v, %v; the new copy is complete: %v", ok, why, w.complete(w.query))
	}
	r, gone := rand.New(rand.NewPCG(2, 2)), w.posts[0]
	w.post(r)
	_, err := w.Services().Posts.DeletePost(t.Context(), domain.DeleteItem{Meta: meta(r), ID: gone,
		By: domain.Principal{ID: w.acked[gone]}, IfMatch: domain.AnyMatch})
	if err != nil {
		t.Fatal(err)
	}
	w.posts = w.posts[1:]
	w.listsAllBut(gone)

	version, stop := w.readModel.FeedVersion(), w.busy(3)
	if err := w.store.State("posts").Delete(unreadable, pebble.NoSync); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the old copy is gone", func() bool {
		w.listsAllBut(gone)
		others, err := w.otherQueries()
		return err == nil && len(others) == 0
	})
	stop()
	w.listsAllBut(gone)
	if now := w.readModel.FeedVersion(); now <= version {
		t.Errorf("the feed's version goes from %d to %d", version, now)
	}
}

// listsAllBut checks that moderators get every post that was written, and not one that was deleted.
func (w *backupFixture) listsAllBut(gone domain.ID) {
	w.t.Helper()
	w.mu.Lock()
	ids := append([]domain.ID{gone}, w.posts...)
	w.mu.Unlock()
	if err := w.caughtUp(w.t.Context()); err != nil {
		w.t.Fatal(err)
	}
	page, err := w.Services().Query.Feed(w.t.Context(), domain.Viewer{Moderates: true}, domain.Page{IDs: ids})
	if err != nil || len(page.Posts) != len(ids)-1 || page.Posts[0].Post.ID == gone {
		w.t.Fatalf("%d of %d posts, %v", len(page.Posts), len(ids)-1, err)
	}
}

// TestOldCopyOfNoUse: one that cannot follow the events, or cannot be read, keeps no node from building its own.
func TestOldCopyOfNoUse(t *testing.T) {
	for lacks, keys := range map[string][2]string{"cursors": {"s", "t"}, "a format": {"m", "n"}} {
		t.Run("without "+lacks, func(t *testing.T) {
			fs := vfs.NewMem()
			w := newBackupFixture(t, openShards(t, fs, 1))
			closeNode(t, w.Node)
			s, err := store.Open(w.storeOptions(w.cfg))
			if err != nil {
				t.Fatal(err)
			}
			err = errors.Join(s.State(queryFolder()).DeleteRange([]byte(keys[0]), []byte(keys[1]), pebble.NoSync), s.Close(),
				fs.Rename(fs.PathJoin(w.cfg.Data, queryFolder()), fs.PathJoin(w.cfg.Data, queryName)))
			if err != nil {
				t.Fatal(err)
			}
			if w.Node = openShards(t, fs, 1); !w.complete(w.query) {
				t.Error("the node is ready before its own copy is")
			}
			w.listsAllBut(w.users[0].ID)
		})
	}
}
