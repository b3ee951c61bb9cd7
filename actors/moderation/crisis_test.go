package moderation

import (
	"testing"

	"ticketing/domain"
)

// A release would exempt the outcome that reports the crisis, and a wait would delay its ticket.
func TestCrisisNeverWaitsForAnExternalModel(t *testing.T) {
	for _, tc := range []struct {
		status domain.Status
		model  string
		defers bool
	}{
		{domain.Approved, domain.ModelFormatLocal, false},
		{domain.Approved, domain.ModelFormatChat, false},
		{domain.Held, domain.ModelFormatChat, true},
	} {
		route := modelRoute{ModelSettings: domain.ModelSettings{Format: tc.model}}
		crisis := domain.RuleOutcome{Labels: []string{domain.LabelSelfHarmIntent}}
		d := domain.Decision{Status: tc.status, Rules: []domain.RuleOutcome{crisis}}
		if route.defersToRules(&d) != tc.defers {
			t.Errorf("want %+v", tc)
		}
	}
}
