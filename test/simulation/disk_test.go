package simulation

import (
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/runtime/store"
	"ticketing/test/testutil/storetest"
)

// disk is a node's file system. Writes block while it is cloned for a crash, so that a write missing from the clone
// cannot count as acknowledged before the crash. It can be armed to crash the node just before a write operation.
type disk struct {
	vfs.FS
	mem   *storetest.Disk
	mu    sync.RWMutex
	fuse  atomic.Int64 // write operations until the crash; 0 if not armed
	crash func()
}

type file struct {
	vfs.File
	d *disk
}

// change begins a write operation. The caller must call done afterward.
func (d *disk) change() (done func()) {
	if d.fuse.Load() > 0 && d.fuse.Add(-1) == 0 {
		d.crash()
	}
	d.mu.RLock()
	return d.mu.RUnlock
}

// left returns the disk as a power loss would leave it, with the given percentage of unsynced data. held: mu
func (d *disk) left(seed uint64, unsynced int) *storetest.Disk {
	return d.mem.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: unsynced, RNG: rand.New(rand.NewPCG(seed, 1))})
}

func (f file) Write(p []byte) (int, error) {
	defer f.d.change()()
	return f.File.Write(p)
}

func (f file) Sync() error {
	defer f.d.change()()
	return f.File.Sync()
}

func (f file) SyncData() error {
	defer f.d.change()()
	return f.File.SyncData()
}

func (d *disk) wrap(f vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return file{f, d}, nil
}

// Create implements vfs.FS. Pebble creates a manifest and then a marker that names it, but syncs their directory only
// once. It relies on directory entries becoming durable in order if the first file was synced in between. Common file
// systems behave that way, but the in-memory one does not, so Create syncs the directory before each marker.
func (d *disk) Create(n string, c vfs.DiskWriteCategory) (vfs.File, error) {
	if strings.HasPrefix(d.PathBase(n), "marker.") {
		if err := store.SyncDir(d, d.PathDir(n)); err != nil {
			return nil, err
		}
	}
	defer d.change()()
	return d.wrap(d.FS.Create(n, c))
}

func (d *disk) OpenReadWrite(n string, c vfs.DiskWriteCategory, o ...vfs.OpenOption) (vfs.File, error) {
	defer d.change()()
	return d.wrap(d.FS.OpenReadWrite(n, c, o...))
}

func (d *disk) OpenDir(n string) (vfs.File, error) { return d.wrap(d.FS.OpenDir(n)) }

func (d *disk) ReuseForWrite(a, b string, c vfs.DiskWriteCategory) (vfs.File, error) {
	defer d.change()()
	return d.wrap(d.FS.ReuseForWrite(a, b, c))
}

func (d *disk) Rename(a, b string) error {
	defer d.change()()
	return d.FS.Rename(a, b)
}

func (d *disk) Remove(n string) error {
	defer d.change()()
	return d.FS.Remove(n)
}
