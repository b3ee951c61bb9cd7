// Package shortrun reduces or skips expensive tests under go test -short, which make test and a landing pass.
//
// It has no effect with the race detector. The gate passes -short there for [racerun.SkipIfShort] and the few tests
// that check [testing.Short] themselves, and all others must run in full.
package shortrun

import (
	"testing"

	"ticketing/test/testutil/racerun"
)

// Enabled reports whether expensive tests should be reduced.
func Enabled() bool { return testing.Short() && !racerun.Enabled }

// Skip skips the test in a short run. The reason says what makes it expensive.
func Skip(tb testing.TB, reason string) {
	tb.Helper()
	if Enabled() {
		tb.Skip("only in make test-full: " + reason)
	}
}

// Size returns reduced in a short run, and full otherwise.
func Size[T any](full, reduced T) T {
	if Enabled() {
		return reduced
	}
	return full
}

// Omits reports whether a sweep leaves out its case i. A short run keeps one case in n, and a full run all.
func Omits(i, n int) bool { return Enabled() && i%n != 0 }
