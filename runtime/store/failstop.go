package store

import (
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// failStop is the file system under the databases. It stops the process when a write or sync fails, before Pebble sees
// the error. Continuing would be unsafe. Pebble mostly agrees, but if the error occurs during a WAL rotation, it panics
// with its mutex unlocked, and the process would exit with a stack trace instead of the cause.
//
// An operation that times out also counts as failed. A failing disk often just hangs, and a Raft leader would keep
// leading, because heartbeats need no disk.
type failStop struct {
	vfs.FS
	patience time.Duration // timeout of one write or sync
	slow     *slowOps
	syncs    *syncTimer
	space    *diskSpace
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
	err := f.space.retryNoSpace(func() (err error) {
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

// watchdogTicks is the number of timer ticks after which a blocked write or sync fails. If the process or its machine
// is frozen, the pause counts as only one tick.
const watchdogTicks = 8

// watch starts the watchdog for an operation. The timeout is fatal unless ended is called first.
func (f failStopFile) watch(doing string) (ended func()) {
	var mu sync.Mutex
	var timer *time.Timer
	w := &slowOp{doing: doing, name: f.name}
	patience, left := f.disk.patience, watchdogTicks // left is 0 once the operation has ended
	mu.Lock()
	defer mu.Unlock()
	timer = time.AfterFunc(patience/watchdogTicks, func() {
		mu.Lock()
		defer mu.Unlock()
		left--
		switch {
		case left > 0:
			f.disk.slow.note(w, patience/watchdogTicks*time.Duration(watchdogTicks-left))
			timer.Reset(patience / watchdogTicks)
		case left == 0:
			f.disk.fatal(fmt.Errorf("%s %s: the disk has not responded for %v", doing, f.name, patience))
		}
	})
	return func() {
		timer.Stop()
		mu.Lock()
		defer mu.Unlock()
		if left < watchdogTicks {
			f.disk.slow.end(w)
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
	err := f.disk.space.retryNoSpace(func() error {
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
	err := f.disk.space.retryNoSpace(func() (err error) {
		n, err = f.File.WriteAt(p, at)
		return err
	})
	return n, f.check("writing", err)
}

// Sync implements vfs.File.
func (f failStopFile) Sync() error { return f.sync(f.File.Sync) }

// SyncData implements vfs.File.
func (f failStopFile) SyncData() error { return f.sync(f.File.SyncData) }

func (f failStopFile) sync(do func() error) error {
	defer f.watch("syncing")()
	if strings.HasSuffix(f.name, walSuffix) {
		began := f.disk.syncs.begin()
		defer f.disk.syncs.end(began)
	}
	return f.check("syncing", do())
}

// SyncTo implements vfs.File.
func (f failStopFile) SyncTo(length int64) (bool, error) {
	defer f.watch("syncing")()
	full, err := f.File.SyncTo(length)
	return full, f.check("syncing", err)
}
