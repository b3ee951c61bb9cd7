package domain

import "testing"

func TestPremoderationIsNoDetection(t *testing.T) {
	for code, want := range map[ReasonCode]bool{ReasonPremoderation: false, ReasonRaid: true} {
		d := Decision{Status: Held}
		d.SetReason(code, "A moderator will review this.")
		if s := d.Statement(); s.AutomatedDetection != want || !s.AutomatedDecision {
			t.Errorf("%v: %+v", code, s)
		}
	}
}
