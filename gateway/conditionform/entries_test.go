package conditionform

import (
	"slices"
	"testing"

	"ticketing/internal/rules/conditions"
)

func TestCommaInNumberSeparatesOnlyNames(t *testing.T) {
	for _, tc := range []struct {
		field, op string
		want      []string
	}{
		{conditions.FieldContent, conditions.OpContainsWord, []string{"1,000", "a, b"}},
		{conditions.FieldAuthorLabels, conditions.OpIncludes, []string{"1", "000", "a, b"}},
	} {
		c := &Condition{Text: `1,000, "a, b"`}
		if !c.choose(tc.field, tc.op) {
			t.Fatalf("%s has no operator %s", tc.field, tc.op)
		}
		if got := c.entries(); !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %q, want %q", tc.field, got, tc.want)
		}
	}
}
