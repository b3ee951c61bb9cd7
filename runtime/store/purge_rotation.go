package store

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// unusedRange returns a range above all keys.
func unusedRange() keyRange {
	return keyRange{first: []byte{0xff, 0xff, 0xff}, last: []byte{0xff, 0xff, 0xff, 0}}
}

// rotateFiles replaces a database's manifests, which have the first and last key of every former table, and its
// write-ahead logs, whose recycled files keep old entries behind the new ones.
//
// Pebble has no call for this. It starts a write-ahead log with each flush, and a manifest once the current one has
// more edits than tables. Compacting an empty range causes both.
func (n *Node) rotateFiles(ctx context.Context, name string, db *pebble.DB) error {
	dir := n.fs.PathJoin(n.opts.Dir, name)
	old, err := n.fs.List(dir)
	if err != nil {
		return err
	}

	// Each round adds at least one edit, and Pebble keeps two manifests. It deletes files in the background.
	const spareRounds = 1_000
	rounds := 2*len(old) + spareRounds
	old = slices.DeleteFunc(old, func(file string) bool {
		isWAL := name == logName && strings.HasSuffix(file, ".log") // a state database keeps one, which is empty
		return !isWAL && !strings.HasPrefix(file, "MANIFEST-")
	})

	for range rounds {
		if err := forceCompaction(ctx, db, unusedRange()); err != nil {
			return err
		}

		files, err := n.fs.List(dir)
		if err != nil {
			return err
		}
		old = slices.DeleteFunc(old, func(file string) bool { return !slices.Contains(files, file) })
		if len(old) == 0 {
			return nil
		}
	}
	return fmt.Errorf("the obsolete file %s was not deleted", old[0])
}

// optionalRecycling is a file system on which the recycling of write-ahead logs can be suspended. Recycling stays on
// between purges, because syncing a file that does not grow is faster.
type optionalRecycling struct {
	vfs.FS
	suspended *atomic.Bool
}

// ReuseForWrite implements vfs.FS, whose contract allows a new file in place of the old one.
func (f optionalRecycling) ReuseForWrite(old, name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	if !f.suspended.Load() {
		return f.FS.ReuseForWrite(old, name, c)
	}
	if err := f.Remove(old); err != nil {
		return nil, err
	}
	return f.Create(name, c)
}

// Unwrap implements vfs.FS.
func (f optionalRecycling) Unwrap() vfs.FS { return f.FS }
