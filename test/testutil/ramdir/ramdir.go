// Package ramdir provides temporary directories in memory, where a database does not wait for fsync.
package ramdir

import (
	"os"
	"syscall"
	"testing"
)

const (
	root = "/dev/shm"
	// minFree keeps tests off a small file system, such as the 64 MiB that a container has by default.
	minFree = 2 << 30
)

// New is tb.TempDir on a RAM-backed file system, if the machine has one with enough space.
func New(tb testing.TB) string {
	var fs syscall.Statfs_t
	if syscall.Statfs(root, &fs) != nil || fs.Bavail*uint64(fs.Bsize) < minFree {
		return tb.TempDir()
	}
	dir, err := os.MkdirTemp(root, "ticketing-test-")
	if err != nil {
		return tb.TempDir()
	}
	tb.Cleanup(func() {
		if err := os.RemoveAll(dir); err != nil {
			tb.Error(err)
		}
	})
	return dir
}
