package store

import (
	"errors"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// small is a file system of 100 MB, of which others have taken some.
type small struct {
	vfs.FS
	taken atomic.Int64
}

func (s *small) GetDiskUsage(string) (vfs.DiskUsage, error) {
	free := 100e6 - s.taken.Load()
	files, _ := s.List("/" + reserveName)
	free -= int64(len(files)) * 5e6 / reserveFiles
	return vfs.DiskUsage{AvailBytes: uint64(max(free, 0)), TotalBytes: 100e6}, nil
}

// The reserve is given up file by file when there is no other room, and made whole when there is; nothing new is taken
// in meanwhile.
func TestRoom(t *testing.T) {
	fs := &small{FS: vfs.NewMem()}
	var r diskSpace
	r.open(fs, "/", 0)
	for _, step := range []struct {
		taken int64
		full  bool
		kept  int
	}{
		{0, false, 8},
		{89e6, false, 8},
		{91e6, true, 8}, // less than the reserve is left beside it
		{95e6, true, 7},
		{100e6, true, 6},
		{90e6, true, 6}, // as much as made it full is not enough
		{80e6, false, 8},
	} {
		fs.taken.Store(step.taken)
		if r.check(); r.full.Load() != step.full || r.kept != step.kept {
			t.Errorf("with %d taken: full %v, %d files of the reserve", step.taken, r.full.Load(), r.kept)
		}
	}
	fs.taken.Store(95e6)
	if !r.freeSpace(syscall.ENOSPC) || r.kept != 7 || !r.full.Load() {
		t.Error("what finds no room is not tried again with less of the reserve")
	}
	if r.freeSpace(syscall.EIO) || r.kept != 7 {
		t.Error("another fault costs a part of the reserve")
	}
	r = diskSpace{}
	if r.open(fs, "/", 0); !r.full.Load() {
		t.Error("it starts as if there were room")
	}
}

// Another program that fills the disk, such as one that writes a log, does not get the whole reserve.
func TestRoomBesideOthers(t *testing.T) {
	fs := &small{FS: vfs.NewMem()}
	var r diskSpace
	r.open(fs, "/", 0)
	fill := func() {
		u, _ := fs.GetDiskUsage("/")
		fs.taken.Add(int64(u.AvailBytes))
	}
	for range 3 {
		fill()
		r.check()
	}
	fill()
	write := func() error {
		if u, _ := fs.GetDiskUsage("/"); u.AvailBytes < 2e6 {
			return syscall.ENOSPC
		}
		return nil
	}
	if err := r.retryNoSpace(write); err != nil {
		t.Error("what the node is doing finds no room:", err)
	}
	fs.taken.Store(100e6)
	if err := r.retryNoSpace(write); !errors.Is(err, syscall.ENOSPC) || r.kept != 0 {
		t.Errorf("without any room: %v, %d files of the reserve", err, r.kept)
	}
}
