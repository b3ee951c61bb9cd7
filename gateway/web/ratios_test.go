package web

import (
	"testing"

	"ticketing/domain"
)

func TestUndefinedRatiosAreNotZero(t *testing.T) {
	for c, want := range map[domain.Confusion][3]string{
		{TrueNegative: 5}:                   {Undefined, Undefined, Undefined},
		{FalseNegative: 1}:                  {Undefined, "0.0%", "0.0%"},
		{FalsePositive: 1}:                  {"0.0%", Undefined, "0.0%"},
		{TruePositive: 1, FalsePositive: 1}: {"50.0%", "100.0%", "66.7%"},
	} {
		r := c.Ratios()
		if got := [3]string{Share(r.Precision), Share(r.Recall), Share(r.F1)}; got != want {
			t.Errorf("%+v: %v, want %v", c, got, want)
		}
	}
}
