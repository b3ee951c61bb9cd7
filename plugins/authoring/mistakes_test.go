package authoring

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

func TestMistakesContainNoFormulas(t *testing.T) {
	for text, want := range map[string]string{
		"=1+1": "'=1+1", "@SUM(A1)": "'@SUM(A1)", "-2+3": "'-2+3", "  +1": "'  +1", "＝1+1": "'＝1+1", "\tx": "'\tx",
		"1+1=2": "1+1=2", "": "",
	} {
		var out strings.Builder
		outcome := domain.RuleOutcome{Labels: []string{text}, Detail: text, Failure: text}
		if err := WriteMistakes(&out, []Mistake{{Text: text, Outcome: outcome}}); err != nil {
			t.Fatal(err)
		}
		rows, err := csv.NewReader(strings.NewReader(out.String())).ReadAll()
		if err != nil {
			t.Fatal(err)
		}
		if got := rows[1][3:]; !slices.Equal(got, []string{want, want, want, want}) {
			t.Errorf("%q is written as %q, want %q", text, got, want)
		}
	}
}
