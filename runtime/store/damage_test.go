package store

import (
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// closedStore returns the options of a store in which posts and comments each have a table with AppliedKey(1), and the
// log has a write-ahead log of several blocks. Only posts is rebuildable.
func closedStore(t *testing.T) Options {
	t.Helper()
	o := options(t, vfs.NewMem())
	o.Rebuildable = func(name string) bool { return name == "posts" }

	n := open(t, o)
	for i := range uint64(2000) {
		set(t, n.Log(), LogKey(1, i), i, pebble.Sync)
	}
	for _, name := range o.Services {
		set(t, n.State(name), AppliedKey(1), 7, pebble.NoSync)
	}
	closeNode(t, n)
	return o
}

// newestFile returns the path of the database's last file whose name contains part.
func newestFile(t *testing.T, fs vfs.FS, database, part string) string {
	t.Helper()
	paths := slices.Collect(maps.Keys(listing(t, fs, "data/"+database)))
	return slices.Max(slices.DeleteFunc(paths, func(path string) bool { return !strings.Contains(path, part) }))
}

func flipBit(t *testing.T, fs vfs.FS, path string) {
	t.Helper()
	content := []byte(read(t, fs, path))
	content[20] ^= 1
	write(t, fs, path, string(content))
}

func wantDamage(t *testing.T, err error, path string) *Damage {
	t.Helper()
	d, ok := errors.AsType[*Damage](err)
	if !ok || !strings.HasPrefix(path, strings.TrimSuffix(d.Path, "*")) || strings.Count(d.Path, "/") != 2 {
		t.Fatalf("got %v, want damage in %s", err, path)
	}
	return d
}

// readDamaged opens the store, reads from a damaged table, and returns the fatal error.
func readDamaged(t *testing.T, o Options, database string) (fatal error) {
	t.Helper()
	o.Fatal = func(err error) { fatal = err }
	n := open(t, o)
	if _, err := Uint64(n.State(database), AppliedKey(1)); err == nil {
		t.Error("the read succeeded")
	}
	closeNode(t, n)
	return fatal
}

func TestDamageFoundByOpen(t *testing.T) {
	remove := func(t *testing.T, fs vfs.FS, path string) {
		if err := fs.Remove(path); err != nil {
			t.Fatal(err)
		}
	}
	overwrite := func(t *testing.T, fs vfs.FS, path string) { write(t, fs, path, "x") }

	for name, tc := range map[string]struct {
		file   string
		damage func(*testing.T, vfs.FS, string)
	}{
		"missing table":           {".sst", remove},
		"truncated table":         {".sst", overwrite},
		"corrupt manifest":        {"/MANIFEST", flipBit},
		"missing manifest":        {"/MANIFEST", remove},
		"missing manifest marker": {"marker.manifest", remove},
		"missing format marker":   {"marker.format", remove},
		"corrupt options":         {"OPTIONS", overwrite},
	} {
		t.Run(name, func(t *testing.T) {
			o := closedStore(t)
			tc.damage(t, o.FS, newestFile(t, o.FS, "posts", tc.file))
			n := open(t, o)
			if get(t, n.State("posts"), AppliedKey(1)) != 0 || get(t, n.State("comments"), AppliedKey(1)) != 7 {
				t.Error("want only the rebuildable database to be empty")
			}
			closeNode(t, n)

			path := newestFile(t, o.FS, "comments", tc.file)
			tc.damage(t, o.FS, path)
			before := listing(t, o.FS, "data/comments")
			_, err := Open(o)
			wantDamage(t, err, path)
			if !maps.Equal(before, listing(t, o.FS, "data/comments")) {
				t.Error("the damaged database was changed")
			}
		})
	}
}

func TestDamagedWALIsNamed(t *testing.T) {
	o := closedStore(t)
	path := newestFile(t, o.FS, logName, ".log")
	flipBit(t, o.FS, path)

	_, err := Open(o)
	wantDamage(t, err, path)
}

func TestMissingLogIsDamage(t *testing.T) {
	o := closedStore(t)
	if err := o.FS.RemoveAll("data/log"); err != nil {
		t.Fatal(err)
	}
	wantUntouched(t, o, "data/log is damaged or missing")
}

func TestTornManifestIsNotDamage(t *testing.T) {
	o := closedStore(t)

	// Records have no position of their own, so a repeated manifest is a valid sequence of records.
	one := read(t, o.FS, newestFile(t, o.FS, "posts", "/MANIFEST"))
	for i := range len(one) {
		if isManifestDamaged([]byte(one + one[:i])) {
			t.Fatalf("a write that was torn at byte %d counts as damage", i)
		}

		flipped := []byte(one + one)
		flipped[i] ^= 1
		if !isManifestDamaged(flipped) {
			t.Fatalf("a flipped bit in byte %d is not found", i)
		}
	}
}

func TestDamagedRebuildableDatabaseIsEmptied(t *testing.T) {
	o := closedStore(t)
	path := newestFile(t, o.FS, "posts", ".sst")
	flipBit(t, o.FS, path)
	if !wantDamage(t, readDamaged(t, o, "posts"), path).Rebuild {
		t.Error("no rebuild is promised")
	}

	for _, want := range []uint64{0, 8} { // emptied only once
		n := open(t, o)
		if got := get(t, n.State("posts"), AppliedKey(1)); got != want || len(n.Damaged()) > 0 {
			t.Errorf("got %d and damage %v, want %d", got, n.Damaged(), want)
		}
		set(t, n.State("posts"), AppliedKey(1), 8, pebble.NoSync)
		closeNode(t, n)
	}
}

func TestDamageIsRememberedUntilRepaired(t *testing.T) {
	o := closedStore(t)
	path := newestFile(t, o.FS, "comments", ".sst")
	flipBit(t, o.FS, path)
	for _, known := range []bool{false, true} {
		if d := wantDamage(t, readDamaged(t, o, "comments"), path); d.Known != known || d.Rebuild {
			t.Errorf("got %#v, want Known to be %v", d, known)
		}
	}

	n := open(t, o)
	for i := range uint64(60) { // enough tables for a compaction, and for a write stall
		set(t, n.State("comments"), AppliedKey(1), i, pebble.NoSync)
		if err := n.FlushState("comments"); err != nil {
			t.Fatal(err)
		}
	}
	wantDamage(t, n.Purge(t.Context()), path)
	closeNode(t, n)

	flipBit(t, o.FS, path)
	n = open(t, o)
	if err := n.Purge(t.Context()); err != nil || len(n.Damaged()) > 0 {
		t.Errorf("after the repair: %v, damage %v", err, n.Damaged())
	}
	closeNode(t, n)
}

func TestBadSectorOrTruncationIsDamage(t *testing.T) {
	for _, cause := range []error{syscall.EIO, io.EOF} {
		o := closedStore(t)
		path := newestFile(t, o.FS, "comments", ".sst")
		o.FS = errorfs.Wrap(o.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if op.Kind == errorfs.OpFileReadAt && op.Path == path {
				return cause
			}
			return nil
		}))
		wantDamage(t, readDamaged(t, o, "comments"), path)
	}
}

func TestDeniedAccessIsNotDamage(t *testing.T) {
	for _, file := range []string{"/MANIFEST", "OPTIONS", ".sst", ".log"} {
		o := closedStore(t)
		path := newestFile(t, o.FS, logName, file)
		o.FS = errorfs.Wrap(o.FS, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if op.Path == path {
				return syscall.EACCES
			}
			return nil
		}))
		wantError(t, o, "permission denied")
	}
}
