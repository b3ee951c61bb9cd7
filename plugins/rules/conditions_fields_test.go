package rules_test

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
)

func TestBodyOnlyIgnoresWhatIsAppended(t *testing.T) {
	h := newRuleHost(t)
	item := newItem("")
	item.Kind = domain.KindPost
	item.SetPublicFields(domain.PublicFields{Text: "Is it here?\nhttps://casino.example", Tags: "help"})
	item.SetBody("Is it here?", "Is it [here](https://casino.example)?")

	for leaf, want := range map[string]struct{ saved, bodyOnly bool }{
		`"text", "op": "endsWith", "value": "?"`:               {false, true},
		`"content", "op": "endsWith", "value": "help"`:         {true, false},
		`"text", "op": "equals", "value": "is it here?"`:       {false, true},
		`"length", "op": "lt", "value": 12`:                    {false, true},
		`"text", "op": "matches", "value": "\\?$"`:             {false, true},
		`"text", "op": "matches", "value": ["^no", "casino"]`:  {true, true},
		`"text", "op": "containsWord", "value": "help"`:        {true, true},
		`"source", "op": "contains", "value": "[here](https:"`: {true, true},
	} {
		for bodyOnly, want := range map[bool]bool{false: want.saved, true: want.bodyOnly} {
			config := fmt.Sprintf(`{"rules": [{"name": "r", "bodyOnly": %t, "when": {"field": %s}}]}`, bodyOnly, leaf)
			if o := h.try(t, config, item); o.Catches() != want {
				t.Errorf("%s with bodyOnly %t: action %v", leaf, bodyOnly, o.Action)
			}
		}
	}
}

func TestFieldsOfOlderEvidenceAreUnknown(t *testing.T) {
	h := newRuleHost(t)
	recorded := newItem("hello")
	recorded.SetBody("hello", "hello")

	for _, leaf := range []string{
		`"source", "op": "contains", "value": "#"`,
		`"addedLines", "op": "contains", "value": "#"`,
		`"author.labels", "op": "includes", "value": "trusted"`,
	} {
		config := fmt.Sprintf(`{"rules": [{"name": "r", "when": {"not": {"field": %s}}}]}`, leaf)
		if o := h.try(t, config, recorded); !o.Catches() {
			t.Errorf("not %s does not match a recorded item", leaf)
		}
		if o := h.try(t, config, newItem("hello")); o.Catches() {
			t.Errorf("not %s matches an item that lacks the field", leaf)
		}
	}
}

func TestOnlyConditionsAboutTheTypeSeeEvents(t *testing.T) {
	h := newRuleHost(t)
	const newcomers = `{"name": "newcomers", "when": {"field": "author.approved", "op": "lt", "value": 1}}`
	const payouts = `{"name": "payouts", "when": {"all": [{"field": "type", "op": "equals", "value": "payout"},
		{"field": "attributes.amount", "op": "gt", "value": 100}]}}`
	event := newItem("")
	event.Type = "payout"
	event.Event = true
	event.EnsureSignals().ItemAttributes = map[string]string{"amount": "250"}

	j := h.open(t, builtinRule("spam", ""), builtinRule("conditions", `{"rules": [`+newcomers+`]}`))
	if outcomes := j.Judge(event, nil).Outcomes; len(outcomes) != 0 {
		t.Errorf("rules that do not read the type ran on an event: %+v", outcomes)
	}

	both := `{"rules": [` + newcomers + `,` + payouts + `]}`
	if got := matchNames(h.try(t, both, event)); got != "payouts" {
		t.Errorf("an event matched %q", got)
	}
	o := h.try(t, both, newItem("hello"))
	if matchNames(o) != "newcomers" || len(o.Matches[0].Conditions) != 1 {
		t.Errorf("a comment matched %+v", o.Matches)
	}
}

func TestRuleSetEffects(t *testing.T) {
	h := newRuleHost(t)
	const config = `{"rules": [
		{"name": "Tip", "action": "notify", "message": "Your {{kind}} mentions {{match}}.",
			"when": {"field": "text", "op": "containsWord", "value": ["crash", "error"]}},
		{"name": "Phrase", "action": "hold", "labelAuthor": {"name": "watch", "days": 7},
			"when": {"field": "text", "op": "contains", "value": "free coins"}},
		{"name": "First", "action": "premoderate", "when": {"field": "author.approved", "op": "lt", "value": 1}},
		{"name": "Regulars", "action": "allow", "when": {"field": "author.labels", "op": "includes", "value": "regular"}},
		{"name": "Trusted", "action": "allow", "exempt": ["First"],
			"when": {"field": "author.labels", "op": "includes", "value": "trusted"}}]}`
	tip := []domain.AuthorMessage{{Match: "Tip", Text: "Your comment mentions error."}}
	watch := []domain.LabelRequest{{Name: "watch", Days: 7, Match: "Phrase"}}

	for _, c := range []struct {
		text, label  string
		action       domain.Action
		effects      *domain.RuleEffects
		premoderated bool
	}{
		{"an ERROR", "", domain.ActionAllow, &domain.RuleEffects{Messages: tip}, true},
		{"error, free coins", "", domain.ActionHold, &domain.RuleEffects{Messages: tip, Labels: watch}, true},
		{"error, free coins", "regular", domain.ActionAllow, nil, true},
		{"error", "trusted", domain.ActionAllow, &domain.RuleEffects{Messages: tip}, false},
	} {
		item := newItem(c.text)
		item.SetBody(c.text, c.text)
		item.EnsureSignals().AuthorLabels = []string{c.label}

		o := h.try(t, config, item)
		premoderated := slices.Contains(o.Labels, conditions.PremoderationLabel)
		if o.Action != c.action || !reflect.DeepEqual(o.Effects, c.effects) || premoderated != c.premoderated {
			t.Errorf("%q by %q: action %v, effects %+v, labels %q", c.text, c.label, o.Action, o.Effects, o.Labels)
		}
	}
}
