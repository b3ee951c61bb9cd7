// Package storetest provides a simulated disk for crash tests, and searches the files of databases.
package storetest

import (
	"io"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Disk wraps Pebble's crashable in-memory file system so that it can be cloned during writes.
//
// MemFS deadlocks if a clone starts during Link, ReuseForWrite or Lock, because each takes the same read lock twice.
// Pebble calls them to ingest tables, to recycle logs and to open a store. Disk makes the clone wait for those calls.
type Disk struct {
	*vfs.MemFS
	nested sync.RWMutex // read-locked by the operations that lock MemFS twice
}

// NewDisk returns an empty disk.
func NewDisk() *Disk { return &Disk{MemFS: vfs.NewCrashableMem()} }

// Link implements vfs.FS.
func (d *Disk) Link(oldname, newname string) error {
	d.nested.RLock()
	defer d.nested.RUnlock()
	return d.MemFS.Link(oldname, newname)
}

// ReuseForWrite implements vfs.FS.
func (d *Disk) ReuseForWrite(oldname, newname string, category vfs.DiskWriteCategory) (vfs.File, error) {
	d.nested.RLock()
	defer d.nested.RUnlock()
	return d.MemFS.ReuseForWrite(oldname, newname, category)
}

// Lock implements vfs.FS.
func (d *Disk) Lock(name string) (io.Closer, error) {
	d.nested.RLock()
	defer d.nested.RUnlock()
	return d.MemFS.Lock(name)
}

// CrashClone returns a copy of the disk as a power loss would leave it.
func (d *Disk) CrashClone(c vfs.CrashCloneCfg) *Disk {
	d.nested.Lock()
	defer d.nested.Unlock()
	return &Disk{MemFS: d.MemFS.CrashClone(c)}
}
