package node

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/storetest"
)

// TestRestoreCrash: a crash at any time of a restore leaves a directory that is refused, and that the next restore makes good; or one that
// is whole.
func TestRestoreCrash(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	t.Parallel()
	w := newBackupFixture(t, openShards(t, vfs.NewMem(), 2))
	acked, keyed := w.written()
	path := filepath.Join(t.TempDir(), "b")
	w.backup(path, "")
	people := w.users
	closeNode(t, w.Node)
	for shards, every := range shortrun.Size(map[int]int{2: 3, 1: 40}, map[int]int{2: 3}) {
		fs := storetest.NewDisk()
		watched := &watchedFS{FS: fs, mem: fs, every: every}
		if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{Shards: shards}, quietOptions(t, watched)); err != nil {
			t.Fatal(err)
		}
		watched.left = append(watched.left, newCrashImage(fs))
		refused, whole, fresh := 0, 0, 0
		for i, image := range slices.Backward(watched.left) {
			if i < len(watched.left)-1 && shortrun.Omits(i, 8) {
				continue
			}
			if fresh > 3 && i%10 != 0 && os.Getenv("CHAOS_SEEDS") == "" {
				continue // most moments are before the restore begins to write; make chaos looks at all
			}
			left := image.mount(t)
			n, err := Open(t.Context(), smallConfig(0), quietOptions(t, left))
			if err != nil {
				if i%5 != 0 {
					refused++
					continue
				}
				if _, err := Restore(t.Context(), smallConfig(0), path, Restoration{Shards: shards}, quietOptions(t, left)); err != nil {
					t.Fatalf("crash %d: restoring again: %v", i, err)
				}
				if n, err = Open(t.Context(), smallConfig(0), quietOptions(t, left)); err != nil {
					t.Fatalf("crash %d: after restoring again: %v", i, err)
				}
				refused++
			} else if isFresh(t, n) {
				fresh++ // nothing had begun: the server has made a new cluster
				closeNode(t, n)
				continue
			} else {
				whole++
			}
			settled(t, n, people, acked, keyed)
			closeNode(t, n)
		}
		t.Logf("%d shards: %d crashes left a directory that is refused, %d a whole one", shards, refused, whole)
		if refused < shortrun.Size(5, 0) || whole == 0 {
			t.Errorf("%d crashes came in the middle, %d at the end", refused, whole)
		}
	}
}

// isFresh reports whether a cluster was made by the server itself.
func isFresh(t *testing.T, n *Node) bool {
	t.Helper()
	b, err := feeds{n}.Bounds(t.Context(), "users", 0, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	return b.Head.Epoch == 1
}

// TestRecoverCrash: a crash at any time of a recovery leaves a node that does not start until it is recovered again, and then has everything.
func TestRecoverCrash(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	t.Parallel()
	fs, people, acked, keyed := lonely(t, 1)
	watched := &watchedFS{FS: fs, mem: fs, every: 2}
	if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, watched), Recovery{}); err != nil {
		t.Fatal(err)
	}
	told := 0
	for i, image := range watched.left {
		// Most images are from the opening of the store, whose number of steps varies. The last one is always tried,
		// because it precedes the sync that completes the recovery.
		fromEnd := len(watched.left) - 1 - i
		if fromEnd%7 != 0 || shortrun.Omits(fromEnd/7, 4) {
			continue
		}
		left := image.mount(t)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		if n, err := Open(ctx, smallConfig(0), quietOptions(t, left)); err == nil {
			closeNode(t, n)
			t.Errorf("crash %d: the node has started", i)
		} else if strings.Contains(err.Error(), "did not finish") {
			told++
		}
		cancel()
		if _, err := Recover(t.Context(), smallConfig(0), quietOptions(t, left), Recovery{}); err != nil {
			t.Fatalf("crash %d: %v", i, err)
		}
		n := openShards(t, left, 0)
		settled(t, n, people, acked, keyed)
		closeNode(t, n)
	}
	if len(watched.left) < 10 || told == 0 {
		t.Errorf("%d crashes, %d in the middle", len(watched.left), told)
	}
}

// A crash at any time while a service joins leaves data that go on from there at the next start.
func TestNewServiceCrash(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	t.Parallel()
	disk := storetest.NewDisk()
	w := newBackupFixture(t, before.open(t, disk))
	closeNode(t, w.Node)
	acked, keyed := w.written()
	watched := &watchedFS{FS: disk, mem: disk, every: 2}
	n := after.open(t, syncedFS{watched})
	watched.take()
	raised(t, n, after.newest)
	left := watched.take()
	closeNode(t, n)
	met := map[int]int{}
	for i, image := range left {
		if shortrun.Omits(len(left)-1-i, 8) {
			continue
		}
		n := after.open(t, image.mount(t))
		met[n.members.Format()]++
		raised(t, n, after.newest)
		noted(t, n, keyed)
		if i == len(left)-1 {
			settled(t, n, w.users, acked, keyed)
		}
		closeNode(t, n)
	}
	t.Logf("%d crashes: formats %v", len(left), met)
	if len(left) < 3 || met[after.newest] < shortrun.Size(2, 1) {
		t.Errorf("%d crashes, by the format that was reached: %v", len(left), met)
	}
}
