package rules_test

import (
	"encoding/json"
	"strings"
	"testing"

	"ticketing/internal/text/links"
	"ticketing/test/testutil/linktest"
)

func linkPatternRule(t *testing.T) string {
	t.Helper()
	patterns, err := json.Marshal(links.Patterns())
	if err != nil {
		t.Fatal(err)
	}
	return `{"rules": [{"name": "R", "when": {"field": "text", "op": "matches", "value": ` + string(patterns) + `}}]}`
}

func TestLinkExamples(t *testing.T) {
	const counts = `{"rules": [{"name": "R", "when": {"field": "links.count", "op": "gte", "value": 1}}]}`
	for _, tc := range []struct {
		finder               linktest.Finder
		rule, config, prefix string
	}{
		{linktest.Conditions, "conditions", counts, ""},
		{linktest.Patterns, "conditions", linkPatternRule(t), ""},
		{linktest.Version1, "conditions", `{"any": [{"links": 1}]}`, ""},
		{linktest.LinksRule, "links", `{"max_links": 1}`, "first.com "},
		{linktest.SpamRule, "spam", `{"hold": 80, "rate": {"items": 0}, "points": {"link": 80, "model": 0}}`, ""},
	} {
		j := open(t, tc.rule, tc.config)
		linktest.Check(t, tc.finder, func(text string) bool {
			o := j.Judge(newItem(tc.prefix+text), nil).Outcomes[0]
			if o.Failure != "" {
				t.Errorf("%s: %q: %s", tc.finder, text, o.Failure)
			}
			return o.Catches()
		})
	}
}

func TestLinkPatternsLeaveFuelForOtherRules(t *testing.T) {
	o := newRuleHost(t).try(t, linkPatternRule(t), newItem(strings.Repeat("a-b.comx c.itx/ ", 1250)))
	if o.Catches() || o.Fuel > 20_000_000 {
		t.Errorf("%+v", o)
	}
}

func TestLinksRuleReadsEveryURL(t *testing.T) {
	j := open(t, "links", "")
	for text, want := range map[string]string{
		strings.Repeat("https://alder.it ", 6):        "many-links",
		strings.Repeat("https://alder.it/a.html ", 5): "",
		strings.Repeat("https://ann@alder.com ", 5):   "",
		strings.Repeat("file:///tmp or https:// ", 6): "",
		"https://p\u043este.it":                       "homoglyphs",
		"https://ann:x@p\u043este.it":                 "homoglyphs",
		"https://poste.\u0456t":                       "homoglyphs",
		"https://bücher.ch":                           "",
		"https://сахар.рус":                           "",
		"“https://alder.it” or “alder.com”":           "",
	} {
		o := j.Judge(newItem(text), nil).Outcomes[0]
		if o.Failure != "" || strings.Join(o.Labels, ",") != want {
			t.Errorf("%q: got %v %s, want %q", text, o.Labels, o.Failure, want)
		}
	}
}
