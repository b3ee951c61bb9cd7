package moderation

import (
	"slices"
	"testing"

	"ticketing/domain"
)

func TestExemptions(t *testing.T) {
	outcome := func(rule string, exempts ...string) domain.RuleOutcome {
		return domain.RuleOutcome{Rule: rule, Digest: domain.Digest{1}, Exempts: exempts}
	}
	failed := outcome("conditions", "spam")
	failed.Failure = "trap"
	for name, tc := range map[string]struct {
		outcomes []domain.RuleOutcome
		want     []string
	}{
		"the server's rule": {[]domain.RuleOutcome{outcome("spam"), outcome("conditions", "spam", "conditions"),
			outcome("chess/spam")}, []string{"spam"}},
		"a space's rule": {[]domain.RuleOutcome{outcome("spam"), outcome("chess/conditions", "spam"),
			outcome("chess/spam")}, []string{"chess/spam"}},
		"each other":    {[]domain.RuleOutcome{outcome("a", "b"), outcome("b", "a")}, []string{"b"}},
		"a failed rule": {[]domain.RuleOutcome{outcome("spam"), failed}, nil},
		"not a plugin":  {[]domain.RuleOutcome{{Rule: "lockdown"}, outcome("conditions", "lockdown")}, nil},
	} {
		applyExemptions(&domain.Judgement{Outcomes: tc.outcomes})
		var got []string
		for _, o := range tc.outcomes {
			if o.Exempt {
				got = append(got, o.Rule)
			}
		}
		if !slices.Equal(got, tc.want) {
			t.Errorf("%s: exempt from %v, want %v", name, got, tc.want)
		}
	}
}
