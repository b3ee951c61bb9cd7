package store

import (
	"fmt"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// failStop is the file system below the databases. A write or sync that fails ends the process before the database hears of it: nothing may go
// on after one, and Pebble, which mostly agrees, panics with its mutex unlocked if it finds one while it changes to another WAL, so that the
// process would end with a stack instead of the reason. One that does not end has failed, too: sick disks often do not answer at all, and
// raft's leader would go on to lead, as its heartbeats need no disk.
type failStop struct {
	vfs.FS
	patience time.Duration // for one write or sync
	waits    *waits
	room     *diskSpace
	fatal    func(error)
}

func (f *failStop) wrap(file vfs.File, err error, name string) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return failStopFile{file, name, f}, nil
}

// Create implements vfs.FS.
func (f *failStop) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	var file vfs.File
	err := f.room.insist(func() (err error) {
		file, err = f.FS.Create(name, c)
		return err
	})
	return f.wrap(file, err, name)
}

// OpenReadWrite implements vfs.FS.
func (f *failStop) OpenReadWrite(name string, c vfs.DiskWriteCategory, opts ...vfs.OpenOption) (vfs.File, error) {
	file, err := f.FS.OpenReadWrite(name, c, opts...)
	return f.wrap(file, err, name)
}

// OpenDir implements vfs.FS.
func (f *failStop) OpenDir(name string) (vfs.File, error) {
	file, err := f.FS.OpenDir(name)
	return f.wrap(file, err, name)
}

// ReuseForWrite implements vfs.FS.
func (f *failStop) ReuseForWrite(old, name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	file, err := f.FS.ReuseForWrite(old, name, c)
	return f.wrap(file, err, name)
}

// Unwrap implements vfs.FS.
func (f *failStop) Unwrap() vfs.FS { return f.FS }

type failStopFile struct {
	vfs.File
	name string
	disk *failStop
}

// glances is how often a write or sync that takes long is looked at before it has failed. A process that was frozen, as with its machine,
// finds only one of them gone by.
const glances = 8

// watch fails the file if what begins now is not ended in time.
func (f failStopFile) watch(doing string) (ended func()) {
	var mu sync.Mutex
	var timer *time.Timer
	w := &wait{doing: doing, name: f.name}
	patience, left := f.disk.patience, glances // 0: it has ended
	mu.Lock()
	defer mu.Unlock()
	timer = time.AfterFunc(patience/glances, func() {
		mu.Lock()
		defer mu.Unlock()
		switch left--; {
		case left > 0:
			f.disk.waits.note(w, patience/glances*time.Duration(glances-left))
			timer.Reset(patience / glances)
		case left == 0:
			f.disk.fatal(fmt.Errorf("%s %s: the disk has not responded for %v", doing, f.name, patience))
		}
	})
	return func() {
		timer.Stop()
		mu.Lock()
		defer mu.Unlock()
		if left < glances {
			f.disk.waits.end(w)
		}
		left = 0
	}
}

func (f failStopFile) check(doing string, err error) error {
	if err != nil {
		f.disk.fatal(fmt.Errorf("%s %s: %w", doing, f.name, err))
	}
	return err
}

// Write implements vfs.File.
func (f failStopFile) Write(p []byte) (int, error) {
	defer f.watch("writing")()
	n := 0
	err := f.disk.room.insist(func() error {
		more, err := f.File.Write(p[n:])
		n += more
		return err
	})
	return n, f.check("writing", err)
}

// WriteAt implements vfs.File.
func (f failStopFile) WriteAt(p []byte, at int64) (int, error) {
	defer f.watch("writing")()
	n := 0
	err := f.disk.room.insist(func() (err error) {
		n, err = f.File.WriteAt(p, at)
		return err
	})
	return n, f.check("writing", err)
}

// Sync implements vfs.File.
func (f failStopFile) Sync() error {
	defer f.watch("syncing")()
	return f.check("syncing", f.File.Sync())
}

// SyncData implements vfs.File.
func (f failStopFile) SyncData() error {
	defer f.watch("syncing")()
	return f.check("syncing", f.File.SyncData())
}

// SyncTo implements vfs.File.
func (f failStopFile) SyncTo(length int64) (bool, error) {
	defer f.watch("syncing")()
	full, err := f.File.SyncTo(length)
	return full, f.check("syncing", err)
}
