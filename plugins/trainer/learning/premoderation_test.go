package learning

import "testing"

func TestRoutineApprovalsDoNotVouchForSuspiciousHolds(t *testing.T) {
	var examples []*Example
	for range 10 {
		examples = append(examples, &Example{Label: Harmless, Premoderated: true}, &Example{Recent: true, Waiting: true})
	}
	if traffic := trafficOf(examples, make([]float64, len(examples))); len(traffic) != 0 {
		t.Errorf("%d suspicious holds count as harmless traffic", len(traffic))
	}
}
