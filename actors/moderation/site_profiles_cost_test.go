package moderation

import (
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/racerun"
)

// On a quiet site, the profile has expired whenever a link arrives, so each link costs one such scan.
func TestProfileScanIsCheap(t *testing.T) {
	racerun.Skip(t, "counts allocations")
	w := newWorldWith(t, inTxHandler())
	w.rules(wordRule("holds", "hold", "dubious"), wordRule("bad", "reject", "apple"))
	w.commentInBulk(1_000)

	allocations := func(f RecentFilter) float64 {
		return testing.AllocsPerRun(1, func() {
			for _, err := range w.RecentCases(t.Context(), f) {
				if err != nil {
					t.Fatal(err)
				}
			}
		})
	}

	filter := profileFilter(domain.FirstSpace)
	got := allocations(filter)
	filter.LocalLastDecision = false
	if complete := allocations(filter); got > 0.7*complete {
		t.Errorf("the scan has %.0f allocations, and one with complete histories has %.0f", got, complete)
	}
}
