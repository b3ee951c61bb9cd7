package domain

import (
	"slices"
	"testing"
)

// People see labels that a rule is sure of, and those of rules that say nothing about that.
func TestSureLabels(t *testing.T) {
	o := RuleOutcome{Labels: []string{"a", "b", "c"}, LabelScores: []uint16{6_999, 7_000, 10_000}}
	if got := o.Sure(); !slices.Equal(got, []string{"b", "c"}) {
		t.Errorf("%q", got)
	}
	o.LabelScores = nil
	if got := o.Sure(); !slices.Equal(got, o.Labels) {
		t.Errorf("%q", got)
	}
}
