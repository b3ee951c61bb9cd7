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
	// reserveName is a directory of ballast files. When the disk fills up, they are deleted one at a time, so that the
	// node can continue or start, and another process that is filling the disk gets little of the space.
	reserveName  = "reserve"
	reserveFiles = 8
	// maxReserve caps the reserve. Below the cap, the reserve is 5% of the file system, or the space to replay the logs
	// after a crash if that is more: two memtables and the files written with them. New data is refused while the free
	// space, apart from the reserve, is smaller than the reserve.
	maxReserve   = 64 << 20
	readBackLogs = 3 // memtables
	// spaceCheckInterval is how often the node checks the free space.
	spaceCheckInterval = time.Second
)

// LowSpace returns the free space below which a file system of that size is low on space. Images and backups leave it
// for text and moderation. It is 1 GiB, or a third of a small disk, and always more than the reserve.
func LowSpace(totalBytes uint64) uint64 { return min(1<<30, totalBytes/3) }

// diskSpace tracks the free space on the data directory's file system.
type diskSpace struct {
	fs      vfs.FS
	dir     string
	reserve uint64 // bytes; 0 if the file system does not report its size
	full    atomic.Bool
	stopped chan struct{}
	running sync.WaitGroup

	mu   sync.Mutex
	kept int // guarded by mu; number of existing reserve files
}

// open sizes the reserve, and releases part of it if there is too little space to start. memtable is the size of one
// memtable in bytes.
func (r *diskSpace) open(fs vfs.FS, dir string, memtable uint64) {
	r.fs = fs
	r.dir = dir
	r.stopped = make(chan struct{})
	u, err := fs.GetDiskUsage(dir)
	if err != nil || u.TotalBytes == 0 {
		return
	}

	r.reserve = min(maxReserve, max(u.TotalBytes/20, min(u.TotalBytes/4, readBackLogs*memtable)))
	for r.kept < reserveFiles {
		if _, err := fs.Stat(r.path(r.kept)); err != nil {
			break
		}
		r.kept++
	}

	r.check()
}

func (r *diskSpace) path(file int) string {
	return r.fs.PathJoin(r.dir, reserveName, strconv.Itoa(file))
}

// part returns the size of one reserve file in bytes.
func (r *diskSpace) part() uint64 { return r.reserve / reserveFiles }

// watch polls the free space until close, and calls tell whenever the disk becomes full or stops being full.
func (r *diskSpace) watch(tell func(full bool)) {
	if r.reserve == 0 {
		return
	}

	told := r.full.Load()
	if told {
		tell(true)
	}
	r.running.Go(func() {
		t := time.NewTicker(spaceCheckInterval)
		defer t.Stop()
		for {
			select {
			case <-t.C:
			case <-r.stopped:
				return
			}
			r.check()
			if r.full.Load() != told {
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

// check updates the full flag, and releases or refills the reserve. With hysteresis, clearing the flag takes 25% more
// free space than the threshold that sets it.
func (r *diskSpace) check() {
	r.mu.Lock()
	defer r.mu.Unlock()
	u, err := r.fs.GetDiskUsage(r.dir)
	if err != nil {
		return
	}

	left := u.AvailBytes - min(u.AvailBytes, uint64(reserveFiles-r.kept)*r.part()) // assuming a complete reserve
	enough := r.reserve
	if r.full.Load() {
		enough += r.reserve / 4
	}
	r.full.Store(left < enough)
	switch {
	case r.kept > 0 && u.AvailBytes < r.part(): // work in progress needs some space
		r.releaseFile()
	case r.kept < reserveFiles && left >= enough:
		r.refill()
	}
}

// refill recreates the missing reserve files. A file system that cannot preallocate gets no reserve. r.mu must be held.
func (r *diskSpace) refill() {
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

// releaseFile deletes one reserve file. r.mu must be held.
func (r *diskSpace) releaseFile() {
	if err := r.fs.Remove(r.path(r.kept - 1)); err == nil || errors.Is(err, os.ErrNotExist) {
		r.kept--
	}
}

// retryNoSpace calls do, and retries it after ENOSPC for as long as the reserve can free space.
func (r *diskSpace) retryNoSpace(do func() error) error {
	err := do()
	for range reserveFiles + 1 {
		if !r.freeSpace(err) {
			break
		}
		err = do()
	}
	return err
}

// freeSpace releases a reserve file if err is ENOSPC, and reports whether a retry may succeed.
func (r *diskSpace) freeSpace(err error) bool {
	if !errors.Is(err, syscall.ENOSPC) || r.reserve == 0 {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.kept > 0 {
		r.full.Store(true)
		r.releaseFile()
	}
	u, err := r.fs.GetDiskUsage(r.dir) // another goroutine may just have released a file
	return err == nil && u.AvailBytes > 0
}

// Full reports whether free disk space is too low to accept new data. Work that was already accepted still completes.
func (n *Node) Full() bool { return n.space.full.Load() }

func (n *Node) logDiskSpace(full bool) {
	if full {
		n.opts.Logger.Error("disk is full; free up disk space", "directory", n.opts.Dir)
	} else {
		n.opts.Logger.Info("disk space is available again", "directory", n.opts.Dir)
	}
}
