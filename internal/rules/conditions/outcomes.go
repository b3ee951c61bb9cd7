package conditions

import (
	"strings"

	"ticketing/domain"
)

// Answered reports whether other rules can read an outcome: its plugin neither failed nor abstained. An external
// model's outcome and that of the hash lists are left out, so that they trigger only rules that ask for them.
func Answered(o *domain.RuleOutcome) bool {
	return o.Failure == "" && !o.Abstain && o.IsPlugin()
}

// PluginOf returns the name by which a leaf refers to an outcome: that of its rule, without the space.
func PluginOf(o *domain.RuleOutcome) string { return o.Rule[strings.LastIndexByte(o.Rule, '/')+1:] }

// LabelScore returns the score of an outcome's n-th label.
func LabelScore(o *domain.RuleOutcome, n int) uint16 {
	if n < len(o.LabelScores) {
		return o.LabelScores[n]
	}
	return domain.FullScore
}
