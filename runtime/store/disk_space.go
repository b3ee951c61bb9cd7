package store

import (
	"errors"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

const (
	// reserveName is a folder of files that only take room. One after the other is given up when there is no other, so
	// that a node can go on, or start. Whoever else fills the disk gets little of it.
	reserveName  = "reserve"
	reserveFiles = 8
	// mostReserve bounds the reserve, which is else a twentieth of the file system, or what the logs need to be read
	// back after a kill: two memtables and what is written beside them. Nothing new is taken in while less than as much is
	// free beside it.
	mostReserve  = 64 << 20
	readBackLogs = 3 // memtables
	// lookAtRoom is how often the node looks how much is free.
	lookAtRoom = time.Second
)

// diskSpace tracks the free space on the data directory's file system.
type diskSpace struct {
	fs      vfs.FS
	dir     string
	reserve uint64 // bytes; 0: the file system does not say how much it has
	full    atomic.Bool
	stopped chan struct{}
	running sync.WaitGroup

	mu   sync.Mutex
	kept int // files of the reserve that are there; held: mu
}

// open gives the reserve up if there is hardly any other room to start with. memtable is how many bytes one has.
func (r *diskSpace) open(fs vfs.FS, dir string, memtable uint64) {
	r.fs, r.dir, r.stopped = fs, dir, make(chan struct{})
	u, err := fs.GetDiskUsage(dir)
	if err != nil || u.TotalBytes == 0 {
		return
	}
	r.reserve = min(mostReserve, max(u.TotalBytes/20, min(u.TotalBytes/4, readBackLogs*memtable)))
	for r.kept < reserveFiles {
		if _, err := fs.Stat(r.path(r.kept)); err != nil {
			break
		}
		r.kept++
	}
	r.look()
}

func (r *diskSpace) path(file int) string {
	return r.fs.PathJoin(r.dir, reserveName, strconv.Itoa(file))
}

// part is how many bytes a file of the reserve has.
func (r *diskSpace) part() uint64 { return r.reserve / reserveFiles }

// watch looks again and again until close, and tells when the disk becomes full, and when it has room again.
func (r *diskSpace) watch(tell func(full bool)) {
	if r.reserve == 0 {
		return
	}
	told := r.full.Load()
	if told {
		tell(true)
	}
	r.running.Go(func() {
		t := time.NewTicker(lookAtRoom)
		defer t.Stop()
		for {
			select {
			case <-t.C:
			case <-r.stopped:
				return
			}
			if r.look(); r.full.Load() != told {
				told = !told
				tell(told)
			}
		}
	})
}

func (r *diskSpace) close() {
	if r.stopped != nil {
		close(r.stopped)
		r.running.Wait()
	}
}

// look finds out whether the disk is full. It stays so until there is a little more than it takes to become full.
func (r *diskSpace) look() {
	r.mu.Lock()
	defer r.mu.Unlock()
	u, err := r.fs.GetDiskUsage(r.dir)
	if err != nil {
		return
	}
	left := u.AvailBytes - min(u.AvailBytes, uint64(reserveFiles-r.kept)*r.part()) // beside a whole reserve
	enough := r.reserve
	if r.full.Load() {
		enough += r.reserve / 4
	}
	r.full.Store(left < enough)
	switch {
	case r.kept > 0 && u.AvailBytes < r.part(): // what is being done already needs a little
		r.giveUp()
	case r.kept < reserveFiles && left >= enough:
		r.keep()
	}
}

// keep makes the reserve whole. A file system that cannot set room aside has none. held: mu
func (r *diskSpace) keep() {
	if err := r.fs.MkdirAll(r.fs.PathJoin(r.dir, reserveName), 0o700); err != nil {
		return
	}
	for ; r.kept < reserveFiles; r.kept++ {
		name := r.path(r.kept)
		f, err := r.fs.Create(name, vfs.WriteCategoryUnspecified)
		if err != nil {
			return
		}
		err = f.Preallocate(0, int64(r.part()))
		if err := errors.Join(err, f.Close()); err != nil {
			_ = r.fs.Remove(name)
			return
		}
	}
}

// giveUp makes room of a file of the reserve. held: mu
func (r *diskSpace) giveUp() {
	if err := r.fs.Remove(r.path(r.kept - 1)); err == nil || errors.Is(err, os.ErrNotExist) {
		r.kept--
	}
}

// insist does something again that failed for want of room, as long as there is a reserve to give up for it.
func (r *diskSpace) insist(do func() error) error {
	err := do()
	for range reserveFiles + 1 {
		if !r.more(err) {
			break
		}
		err = do()
	}
	return err
}

// more reports whether something that failed for want of room may succeed now, because there was a reserve.
func (r *diskSpace) more(err error) bool {
	if !errors.Is(err, syscall.ENOSPC) || r.reserve == 0 {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.kept > 0 {
		r.full.Store(true)
		r.giveUp()
	}
	u, err := r.fs.GetDiskUsage(r.dir) // somebody else may have given it up just now
	return err == nil && u.AvailBytes > 0
}

// Full reports whether the disk has so little room that nothing new may be taken in. What was is brought to its end.
func (n *Node) Full() bool { return n.room.full.Load() }

func (n *Node) tellRoom(full bool) {
	if full {
		n.opts.Logger.Error("disk is full; free up disk space", "directory", n.opts.Dir)
	} else {
		n.opts.Logger.Info("disk space is available again", "directory", n.opts.Dir)
	}
}
