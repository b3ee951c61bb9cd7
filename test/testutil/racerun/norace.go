//go:build !race

package racerun

// Enabled reports whether the test was built with the race detector.
const Enabled = false
