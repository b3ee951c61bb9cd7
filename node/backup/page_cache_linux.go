package backup

import (
	"os"

	"golang.org/x/sys/unix"
)

// dropCachedPages makes the next read of a synced file come from the disk.
func dropCachedPages(f *os.File) {
	_ = unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED) // only advice
}
