package conditionform

import (
	"encoding/json"
	"math/rand/v2"
	"testing"

	"ticketing/gateway/translation"
	"ticketing/internal/rules/conditions"
)

// randomNode returns a valid condition. It never negates a group of one, which the editor writes more simply.
func randomNode(r *rand.Rand, depth int) conditions.Node {
	if depth > 0 {
		children := []conditions.Node{randomNode(r, depth-1), randomNode(r, r.IntN(depth))}
		n := conditions.Node{All: children}
		if r.IntN(2) == 0 {
			n = conditions.Node{Any: children}
		}
		if r.IntN(3) == 0 {
			return not(n)
		}
		return n
	}
	f := conditions.Fields()[r.IntN(len(conditions.Fields()))]
	op := f.Operators[r.IntN(len(f.Operators))]
	n := conditions.Node{Field: f.Name, Op: op.Name, Value: []string{"a, b", `"c"`}}
	switch op.Value {
	case conditions.Number:
		n.Value = []float64{0, 0.5, 0.123, 1, 36, 48}[r.IntN(6)]
	case conditions.Boolean:
		n.Value = r.IntN(2) == 0
	case conditions.Choice:
		n.Value = f.Choices[:1]
	}
	if f.Param != "" {
		n.Field += "x"
	}
	if op.Except {
		n.Except = []string{"d"}
	}
	for r.IntN(3) == 0 {
		n = not(n)
	}
	return n
}

// Opening a rule in the editor and saving it must not change its conditions.
func TestConditionsRoundTrip(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		n := randomNode(r, 1+r.IntN(3))
		want, _ := json.Marshal(n)
		if got, _ := json.Marshal(Of(&n).Node()); string(got) != string(want) {
			t.Fatalf("got\n%s\nwant\n%s", got, want)
		}
	}
}

func TestNegationsAreTranslated(t *testing.T) {
	languages, err := translation.Languages()
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range languages {
		for _, label := range negations {
			if l.CoversStaffPages() && l.Say(label) == label {
				t.Errorf("%s.json lacks %q", l.Tag, label)
			}
		}
	}
}
