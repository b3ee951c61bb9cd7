package builder

import (
	"encoding/json"
	"math/rand/v2"
	"net/url"
	"testing"

	"ticketing/gateway/translation"
	"ticketing/internal/conditions"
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
	n := leaf(f.Name, op.Name, []string{"a, b", `"c"`})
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
		if got, _ := json.Marshal(conditionOf(&n).node("", nil)); string(got) != string(want) {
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

func FuzzParseDraft(f *testing.F) {
	f.Add("c0-mode=all&c0-child=1&c0-child=2&c1-field=author.ageHours&c1-number=NaN&c2-mode=none&do=group:2&name=a")
	f.Add("c0-mode=any&c0-child=0")
	f.Add("c0-mode=notAll&c0-child=7&c7-field=score.x&c7-number=3&do=remove:0&name=a&then=allow&exempt=a")
	f.Fuzz(func(t *testing.T, query string) {
		form, _ := url.ParseQuery(query)
		d, err := parseDraft(form)
		if err != nil {
			return
		}
		d.When.edit(form.Get("do"))
		keys := map[int]bool{}
		d.When.walk(func(c *condition) {
			if keys[c.Key] {
				t.Fatalf("two conditions have the key %d", c.Key)
			}
			keys[c.Key] = true
		})
		set := &ruleSet{Config: &conditions.Config{}}
		if d.apply(set, nil) != nil {
			return
		}
		if config, err := set.Marshal(); err != nil {
			t.Fatal(err)
		} else if _, err := conditions.Decode(config); err != nil && len(query) < 1<<16 {
			t.Fatalf("a saved draft cannot be read again: %v\n%s", err, config)
		}
	})
}
