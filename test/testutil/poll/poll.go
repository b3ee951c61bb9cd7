// Package poll lets tests wait for asynchronous effects.
package poll

import (
	"testing"
	"time"
)

const (
	interval = 2 * time.Millisecond
	timeout  = 2 * time.Minute // generous, because only a failing test reaches it
)

// Until calls cond until it returns true, and ends the test if that takes too long.
func Until(tb testing.TB, what string, cond func() bool) {
	tb.Helper()
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for end := time.Now().Add(timeout); !cond(); <-tick.C {
		if time.Now().After(end) {
			tb.Fatalf("timed out waiting until %s", what)
		}
	}
}
