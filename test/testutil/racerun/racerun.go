// Package racerun skips tests under the race detector. Unlike a build tag, it leaves the test's file in every build,
// so other files can use its helpers.
package racerun

import "testing"

// Skip skips a test that cannot run with the race detector. The reason says why.
func Skip(tb testing.TB, reason string) {
	tb.Helper()
	if Enabled {
		tb.Skip("not with the race detector: " + reason)
	}
}

// SkipIfShort leaves an exhaustive test out of the gate's run with the race detector, which passes -short. The test
// still runs in make race.
func SkipIfShort(tb testing.TB) {
	tb.Helper()
	if Enabled && testing.Short() {
		tb.Skip("with the race detector, only in make race")
	}
}
