//go:build unix

package localmodel

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// tryLock locks an open folder until it is closed, and reports false if another process has the lock. On a file system
// without locks it reports true, and only the digests guard against concurrent downloads.
func tryLock(folder *os.File) bool {
	return !errors.Is(unix.Flock(int(folder.Fd()), unix.LOCK_EX|unix.LOCK_NB), unix.EWOULDBLOCK)
}
