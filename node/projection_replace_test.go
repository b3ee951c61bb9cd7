package node

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/query"
	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/test/testutil/assert"
)

// A bookmarkFixture is a single node whose first user has one bookmark.
type bookmarkFixture struct {
	*backupFixture
	clock retentionClock
	stall sync.RWMutex // while it is locked, the read model applies no events about users
}

func newBookmarkFixture(t *testing.T) *bookmarkFixture {
	f := &bookmarkFixture{}
	fs := vfs.NewMem()
	copyTemplate(t, fs, 1)
	opts := quietOptions(t, fs)
	opts.Now = f.clock.now
	opts.beforeProject = func(producer string) {
		if producer == users.Name {
			f.stall.RLock()
			defer f.stall.RUnlock()
		}
	}

	n, err := Open(t.Context(), smallConfig(1), opts)
	if err != nil {
		t.Fatal(err)
	}
	closeAtEnd(t, n)
	f.backupFixture = newBackupFixture(t, n)
	f.setBookmark(true)
	waitIdle(t, n)
	assert.Equal(t, "bookmarks at first", f.bookmarks(), 1)
	return f
}

func (f *bookmarkFixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *bookmarkFixture) setBookmark(saved bool) {
	cmd := domain.SetBookmark{User: f.users[0].ID, Item: f.posts[0], Saved: saved}
	f.must(second(f.Node.users.SetBookmark(f.t.Context(), cmd)))
}

func (f *bookmarkFixture) bookmarks() int {
	saved, err := f.readModel.Bookmarks(f.t.Context(), f.users[0].ID)
	if err != nil {
		f.t.Error(err)
	}
	return len(saved)
}

// restartWith restarts the node with other contents in its read model.
func (f *bookmarkFixture) restartWith(pairs []pair) {
	closeNode(f.t, f.Node)
	s, err := store.Open(f.storeOptions(f.cfg))
	f.must(err)
	db := s.State(queryFolder())
	lo, hi := query.Range()
	f.must(db.DeleteRange(lo, hi, pebble.NoSync))
	for _, p := range pairs {
		f.must(db.Set([]byte(p.key), []byte(p.value), pebble.NoSync))
	}
	f.must(s.Close())

	f.Node, err = Open(f.t.Context(), f.cfg, f.opts)
	f.must(err)
	closeAtEnd(f.t, f.Node)
}

// The read model has no write-ahead log, so a crash can take it back to any earlier state.
func TestReadModelForgetsDeletionsAfterACrash(t *testing.T) {
	t.Parallel()
	for name, lost := range map[string]func(pair) bool{
		"behind the event logs":   func(pair) bool { return false },
		"in the middle of a load": func(p pair) bool { return strings.HasPrefix(p.key, "susers/") },
	} {
		t.Run(name, func(t *testing.T) {
			f := newBookmarkFixture(t)
			earlier := projectionOf(t, f.store.State(queryFolder()))
			f.setBookmark(false)
			waitIdle(t, f.Node)
			f.clock.passRetention(t, f.Node)
			want := readModelOf(t, f.Node)

			f.restartWith(slices.DeleteFunc(earlier, lost))
			assertSameReadModel(t, readModelOf(t, f.Node), want)
		})
	}
}

// A node that was cut off returns without a restart. It keeps serving, and its jobs move to the new read model.
func TestReadModelIsReplacedWhileServing(t *testing.T) {
	t.Parallel()
	f := newBookmarkFixture(t)
	like := domain.Like{Post: f.posts[0], Item: f.posts[0], User: f.users[1].ID}
	f.must(second(f.Services().ThreadState.SetLike(t.Context(), domain.SetLike{Like: like, Liked: true, Import: true})))
	waitIdle(t, f.Node)
	version := f.readModel.FeedVersion()

	f.stall.Lock()
	resume := sync.OnceFunc(f.stall.Unlock)
	defer resume()
	f.must(second(f.Node.users.SetBookmark(t.Context(),
		domain.SetBookmark{User: f.users[2].ID, Item: f.posts[0], Saved: true})))
	f.clock.passRetention(t, f.Node)
	f.setBookmark(false)
	f.clock.passRetention(t, f.Node)

	reading, stop := context.WithCancel(t.Context())
	var readers sync.WaitGroup
	defer readers.Wait()
	defer stop()
	readers.Go(func() {
		for reading.Err() == nil {
			f.bookmarks()
		}
	})

	resume()
	waitIdle(t, f.Node)
	stop()
	assert.Equal(t, "bookmarks", f.bookmarks(), 0)
	eventually(t, "the node is ready", func() bool { ready, _ := f.Ready(); return ready })
	assert.Equal(t, "the feed has a later version", f.readModel.FeedVersion() > version, true)

	eventually(t, "the jobs rest", func() bool { return len(f.DueJobs()) == 0 })
	f.must(second(f.Node.users.RemoveUser(t.Context(), domain.RemoveUser{User: like.User, PasswordHash: townHash()})))
	eventually(t, "a job erases the deleted account's like", func() bool {
		return !slices.ContainsFunc(projectionOf(t, f.store.State(queryFolder())), func(p pair) bool {
			return strings.HasPrefix(p.key, "%\x01")
		})
	})
}
