// Package checkout locates repository files for tests that run in another package's directory. Test binaries are built
// with -trimpath, so they cannot use their own source paths.
package checkout

import (
	"os"
	"path/filepath"
)

// start is the initial working directory. Tests may change directories later.
var start, _ = os.Getwd()

// Path converts a slash-separated path from the repository root to an absolute path. It panics if the process was
// started outside a checkout.
func Path(name string) string {
	for dir := start; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "test", "testutil", "checkout")); err == nil {
			return filepath.Join(dir, filepath.FromSlash(name))
		}
	}
	panic("checkout: " + start + " is not in a checkout of ticketing")
}
