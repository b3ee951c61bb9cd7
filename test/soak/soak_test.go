//go:build linux && amd64

package soak

import (
	"flag"
	"testing"
	"time"

	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
)

var long = flag.Bool("long", false, "also run the tests of make soak")

const (
	// maxMemory limits the anonymous memory of each node.
	maxMemory = 280 << 20
	// maxGrowth limits the last measurement, relative to the first.
	maxGrowth = 1.5
)

// TestMonths is the short form. It has 13 comments a day only while it measures, and one a week in between.
func TestMonths(t *testing.T) {
	racerun.Skip(t, "the server is another process")
	shortrun.Skip(t, "simulates seven months")
	t.Parallel()

	tr := startTraffic(startSite(t, 1))
	// The retention check creates spaces, and the first space adds an hourly job, which both measurements must include.
	tr.operator.do("POST /api/spaces", object{"slug": "first", "name": "First"})
	first := tr.measure(7)
	r := tr.startRetention()

	// A clock that is briefly a year ahead must neither end a period early nor keep it from ending.
	tr.clock.SetAhead(365 * day)
	tr.tick()
	tr.tick()
	tr.clock.SetAhead(0)
	tr.tick()

	r.check()
	tr.checkGrowth(first, tr.measure(7))
}

func TestTwoYears(t *testing.T) {
	racerun.Skip(t, "the server is another process")
	runLong(t, 1, 730*day)
}

func TestThreeNodes(t *testing.T) {
	racerun.Skip(t, "the server is another process")
	runLong(t, 3, 90*day)
}

// runLong compares the first and the last month of a time with 13 comments a day. It then checks the retention periods
// on the grown site.
func runLong(t *testing.T, nodes int, duration time.Duration) {
	if !*long {
		t.Skip("run make soak")
	}
	t.Parallel()

	tr := startTraffic(startSite(t, nodes))
	first := tr.measure(30)
	tr.runUntil(tr.began.Add(duration-30*day), commentEvery)
	tr.checkGrowth(first, tr.measure(30))
	tr.startRetention().check()
}

func (s *site) checkGrowth(first, last usage) {
	check := func(what string, first, last int) {
		growth := float64(last) / float64(first)
		s.t.Logf("%s: %.2f times the first measurement", what, growth)
		if growth > maxGrowth {
			s.t.Errorf("%s grew from %d to %d", what, first, last)
		}
	}
	check("live heap", first.heap, last.heap)
	check("goroutines", first.goroutines, last.goroutines)
	check("allocations per comment", first.allocations, last.allocations)

	s.t.Logf("review queue: %s", s.operator.do("GET /api/tickets/counts", nil).body)

	for _, n := range s.nodes {
		s.t.Logf("peak of anonymous memory: %d MiB", n.peakMemory>>20)
		if n.peakMemory > maxMemory {
			s.t.Errorf("the peak of anonymous memory is above %d MiB", maxMemory>>20)
		}
	}
}
