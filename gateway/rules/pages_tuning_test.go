package rules

import (
	"testing"

	"ticketing/api"
)

func TestTuningPageReportsEveryVisibleExcess(t *testing.T) {
	for queue, want := range map[float64]bool{200: false, 250.4: false, 251: true, 287: true} {
		p := tuningPage{Tuning: &api.Tuning{Budget: 250, Proposal: &api.TuningPoint{Queue: queue}}}
		if p.Over() != want {
			t.Errorf("a queue of %v for a budget of 250: Over() = %v", queue, p.Over())
		}
	}
}
