package conditions_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/internal/rules/conditions"
)

func TestEffectsAreValidated(t *testing.T) {
	const word = `"when": {"field": "text", "op": "contains", "value": "x"}`
	const watched = `{"field": "author.labels", "op": "includes", "value": "watch"}`
	const watch = `"labelAuthor": {"name": "watch", "days": 7}`
	for rule, want := range map[string]string{
		`"action": "notify", ` + word: "rules[0].message",
		`"action": "notify", "message": "Hi", "when": {"field": "reports", "op": "gte", "value": 1}`: "reports",

		`"labelAuthor": {"name": "Watch", "days": 7}, ` + word:   "rules[0].labelAuthor.name",
		`"labelAuthor": {"name": "watch"}, ` + word:              "rules[0].labelAuthor.days",
		`"labelAuthor": {"name": "watch", "days": 91}, ` + word:  "rules[0].labelAuthor.days",
		watch + `, "when": ` + watched:                           "renew",
		watch + `, "when": {"not": {"not": ` + watched + `}}`:    "renew",
		watch + `, "when": {"not": ` + watched + `}`:             "",
		`"when": ` + strings.Replace(watched, "watch", "a b", 1): "rules[0].when.value",
	} {
		_, err := conditions.Parse([]byte(`{"rules": [{"name": "r", ` + rule + `}]}`))
		if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", rule, err, want)
		}
	}
}

func TestOnlyNewRulesReadTheBodyByDefault(t *testing.T) {
	parse := func(rules ...string) *conditions.Config {
		var list []string
		for i := 0; i < len(rules); i += 3 {
			list = append(list, fmt.Sprintf(`{"name": %q, "when": {"field": "text", "op": %q, "value": %q}}`,
				rules[i], rules[i+1], rules[i+2]))
		}
		c, err := conditions.Parse([]byte(`{"rules": [` + strings.Join(list, ",") + `]}`))
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	current := parse("edited", "endsWith", "?", "old name", "equals", "+1", "extended", "contains", "a")
	history := parse("restored", "startsWith", "buy")
	next := parse("edited", "endsWith", "!", "renamed", "equals", "+1", "extended", "startsWith", "a",
		"restored", "startsWith", "buy", "new", "matches", "^a", "unanchored", "matches", "a+")

	next.SetBodyDefaults(current, history)

	var got []string
	for _, r := range next.Rules {
		if r.ReadsBody() {
			got = append(got, r.Name)
		}
	}
	if fmt.Sprint(got) != "[extended new]" {
		t.Errorf("these rules read the body: %q", got)
	}
}
