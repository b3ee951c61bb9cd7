// Package cleanup registers cleanup functions that do not keep their test's memory alive.
package cleanup

import "testing"

// Add is tb.Cleanup, except that it releases f after calling it. The testing package keeps the cleanup functions of a
// parallel test until the package's last test ends, and with them every server that they have closed.
func Add(tb testing.TB, f func()) {
	tb.Cleanup(func() {
		f()
		f = nil
	})
}
