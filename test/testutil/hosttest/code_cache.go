package hosttest

import (
	"os"
	"path/filepath"
)

// CodeCache returns the directory in which the hosts of all tests share the machine code of their rules, because
// compiling takes most of a server's start. Entries are named by content, and the directory can be deleted at any time
// between runs. It returns "" if the user has no cache directory.
func CodeCache() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "ticketing-tests")
}
