package forum_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

// requestBudgets limits the cost of one request on each hot path. Run the test with -v to see the actual counts.
// Allocations include those of the test's HTTP client.
var requestBudgets = map[string]requestCost{
	// allocations, reads, seeks, steps, writes
	"thread, visitor": {7_400, 12, 4, 106, 0},
	"thread, member":  {8_900, 23, 8, 106, 0},
	"thread, widget":  {3_400, 13, 4, 102, 0},
	"thread, cached":  {1_450, 12, 3, 52, 0},
	"list, visitor":   {2_500, 2, 22, 42, 0},
	"list, member":    {2_900, 15, 44, 42, 0},
	"profile":         {3_700, 53, 7, 60, 0},
	"unread replies":  {550, 34, 8, 42, 0},
	"comment":         {880, 3, 0, 0, 36},
	"stateless check": {350, 8, 0, 0, 8},
}

// TestRequestBudgets measures a site, doubles its size, and measures again. Background work can only add to a count, so
// each count is the lowest of several requests, and a failure must persist in further rounds.
//
// The test is not parallel, because allocations are counted for the whole process.
func TestRequestBudgets(t *testing.T) {
	racerun.Skip(t, "counts allocations")
	shortrun.Skip(t, "imports 2,300 comments")
	meter := newCostMeter(testserver.Start(t, testserver.WithoutAPICheck(), testserver.WithSpaces("game")))
	small := requestCosts{}

	meter.growAndMeasure(small)

	large := requestCosts{}
	var failures []string
	for range 4 {
		meter.growAndMeasure(large)
		failures = checkRequestBudgets(small, large)
		if len(failures) == 0 {
			break
		}
	}

	for _, name := range slices.Sorted(maps.Keys(large)) {
		t.Logf("%-16s %+v; budget %v; smaller site %v", name, large[name], requestBudgets[name], small[name])
	}

	for _, failure := range failures {
		t.Error(failure)
	}

	if large["profile"].reads == 0 || large["profile"].seeks == 0 || large["profile"].steps == 0 ||
		large["comment"].writes == 0 {
		t.Error("the database operations are not counted")
	}
}

func checkRequestBudgets(small, large requestCosts) (failures []string) {
	// The state of the server's caches can change a count slightly.
	const growthTolerance = 2

	for _, name := range slices.Sorted(maps.Keys(large)) {
		cost := large[name]
		if cost.min(requestBudgets[name]) != cost {
			failures = append(failures, fmt.Sprintf("%s: %+v exceeds the budget %v", name, cost, requestBudgets[name]))
		}
		if cost.allReads() > small[name].allReads()+growthTolerance {
			failures = append(failures, fmt.Sprintf("%s: reads grow with the site, from %+v to %+v", name,
				small[name], cost))
		}
	}
	return failures
}
