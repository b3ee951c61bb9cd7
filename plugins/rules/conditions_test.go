package rules_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/hosttest"
)

func builtinRule(name, config string) domain.Rule {
	b := rules.Named(name)
	if config != "" {
		b.Config = []byte(config)
	}
	return domain.Rule{Name: name, Active: domain.DigestOf(b.Module), Config: b.Config}
}

// A ruleHost has the built-in modules and some stored files, and keeps conditions compiled.
type ruleHost struct{ *host.Host }

func newRuleHost(t testing.TB, stored ...[]byte) ruleHost {
	for _, b := range rules.Builtin() {
		stored = append(stored, b.Module)
	}
	h := ruleHost{host.New(hosttest.NewSource(stored...), host.Options{})}
	t.Cleanup(h.Close)
	h.open(t, builtinRule("conditions", ""))
	return h
}

func (h ruleHost) open(t testing.TB, all ...domain.Rule) domain.Judge {
	t.Helper()
	j, err := h.Open(t.Context(), domain.RuleSet{Rules: all})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(j.Close)
	return j
}

func (h ruleHost) try(t testing.TB, config string, item *domain.Item) domain.RuleOutcome {
	t.Helper()
	o, _, err := h.Try(t.Context(), builtinRule("conditions", config), item)
	if err != nil || o.Failure != "" {
		t.Fatalf("%s: %v, failure %q", config, err, o.Failure)
	}
	return o
}

func matchNames(o domain.RuleOutcome) string {
	var names []string
	for _, m := range o.Matches {
		names = append(names, m.Name)
	}
	return strings.Join(names, ",")
}

func TestConditionsSearches(t *testing.T) {
	words, domains := domain.ListText([]string{"jackpot", "free spin*"}), domain.ListText([]string{"bücher.example"})
	h := newRuleHost(t, words, domains)
	for leaf, texts := range map[string]struct{ match, pass []string }{
		`"text", "op": "containsWord", "value": "казино"`: {[]string{"это КАЗИНО тут", "ка\u200bзино"}, []string{"казинок"}},
		`"text", "op": "containsWord", "value": "casino", "except": "casino royale"`: {
			[]string{"Casino Royale at the casino", "casino, Casino Royale"}, []string{"Casino  Royale", "casinos"}},
		`"text", "op": "contains", "value": "ass", "except": ["class*", "bass"]`: {
			[]string{"badass class", "bassist"}, []string{"Classes for BASS"}},
		`"text", "op": "startsWith", "value": "buy now"`:     {[]string{" \nＢuy   nowhere"}, []string{"do not buy now"}},
		`"text", "op": "endsWith", "value": "!!"`:            {[]string{"wow!!! "}, []string{"wow!! no"}},
		`"text", "op": "equals", "value": ["+1", "this"]`:    {[]string{" THIS\n", "+1"}, []string{"this this", "+10", ""}},
		`"text", "op": "matches", "value": "(?i)\\bcafé\\b"`: {[]string{"un CAFÉ noir"}, []string{"cafés"}},
		`"text", "op": "inList", "value": "words"`:           {[]string{"Free spins"}, []string{"jackpots"}},
		`"links.domain", "op": "inList", "value": "sites"`: {
			[]string{"http://a.xn--bcher-kva.example/"}, []string{"bücher.example.org"}},
		`"links.domain", "op": "contains", "value": "casino"`: {
			[]string{"https://My-CASINO.example", "see bestcasino.com.", "www.casino.example/x", "ｃａｓｉｎｏ．ｃｏｍ"},
			[]string{"casino example.com/casino", "a casino.It was fun", "me@casino.com", "https://casino@example.com"}},
		`"links.url", "op": "matches", "value": "[?&]ref="`: {[]string{"https://a.example/p?REF=1"}, []string{"?ref=1"}},
		`"links.domain", "op": "outsideDomains", "value": ["example.com", "github.com/ours"]`: {
			[]string{"example.com and evil.com", "https://example.com@evil.test/", "http://evil.test/example.com",
				"http://example.com.evil.test", "http://example.com_.evil.test", "github.com/theirs",
				"[example.com/a](http://evil.test)", "http://example.com。evil.test"},
			[]string{"no link", "(https://www.example.com:8080/a)", "github.com/ours/repo", "main.rs", "看http://example.com吧"}},
		`"links.domain", "op": "outsideList", "value": "sites"`: {[]string{"example.com"}, []string{"http://bücher.example"}},
		`"language", "op": "is", "value": "de"`: {[]string{"Das ist ein sehr schöner Tag, und wir gehen heute spazieren."},
			[]string{"This is what we were all waiting for", "ok"}},
	} {
		config := fmt.Sprintf(`{"rules": [{"name": "r", "when": {"field": %s}}],
			"namedLists": {"words": {"digest": "%v"}, "sites": {"digest": "%v"}}}`,
			leaf, domain.DigestOf(words), domain.DigestOf(domains))
		j := h.open(t, builtinRule("conditions", config))
		for _, text := range slices.Concat(texts.match, texts.pass) {
			o := j.Judge(newItem(text), nil).Outcomes[0]
			if want := slices.Contains(texts.match, text); o.Failure != "" || o.Catches() != want {
				t.Errorf("%s on %q: action %v, failure %q", leaf, text, o.Action, o.Failure)
			}
		}
		if n := len(host.LongLists([]byte(config))); (n == 1) != strings.Contains(leaf, "List") {
			t.Errorf("%s uses %d stored lists", leaf, n)
		}
	}
}

func TestConditionsActions(t *testing.T) {
	h := newRuleHost(t)
	for _, tc := range []struct {
		rules           []string // name and properties; each matches
		action          domain.Action
		review          bool
		matches, exempt string
	}{
		{[]string{`"a", "action": "flag"`, `"b", "action": "review"`}, domain.ActionFlag, true, "b,a", ""},
		{[]string{`"a", "action": "review", "priority": 9`, `"b"`}, domain.ActionHold, false, "b,a", ""},
		{[]string{`"a"`, `"b", "action": "reject"`, `"c"`}, domain.ActionReject, false, "b,a,c", ""},
		{[]string{`"a", "action": "reject"`, `"b", "priority": 1`}, domain.ActionHold, false, "b,a", ""},
		{[]string{`"a", "disabled": true`, `"b", "expires": "2026-03-01T12:00:00Z"`}, domain.ActionNone, false, "", ""},
		{[]string{`"a", "expires": "2026-03-01T12:00:01Z"`}, domain.ActionHold, false, "a", ""},
		{[]string{`"a", "priority": 5`, `"b", "action": "flag"`, `"ok", "action": "allow", "exempt": ["a", "spam"]`},
			domain.ActionFlag, false, "b,ok", "spam"},
		{[]string{`"a"`, `"ok", "action": "allow"`}, domain.ActionAllow, false, "ok", ""},
		{[]string{`"a", "priority": 1`, `"ok", "action": "allow"`}, domain.ActionHold, false, "a,ok", ""},
		{[]string{`"a"`, `"b", "disabled": true`, `"ok", "action": "allow", "exempt": "b"`}, domain.ActionHold, false, "a,ok", ""},
	} {
		const when = `, "when": {"field": "length", "op": "gt", "value": 0}}`
		config := `{"rules": [{"name": ` + strings.Join(tc.rules, when+`, {"name": `) + when + `]}`
		o := h.try(t, config, newItem("x"))
		if o.Action != tc.action || o.Review != tc.review || matchNames(o) != tc.matches ||
			strings.Join(o.Exempts, ",") != tc.exempt {
			t.Errorf("%q: %v, review %v, matches %s, exempts %v", tc.rules, o.Action, o.Review, matchNames(o), o.Exempts)
		}
	}
}

func TestConditionsExplain(t *testing.T) {
	const config = `{"any": [{"action": "flag", "label": "old"}], "rules": [{"name": "No {{kind}}", "label": "bets",
		"note": "Since \"May\"", "message": "{{rule}}: your {{kind}} says {{match}}. {",
		"when": {"all": [
			{"any": [{"field": "kind", "op": "is", "value": "post"},
				{"field": "text", "op": "containsWord", "value": ["poker", "casino*"]}]},
			{"not": {"field": "author.ageHours", "op": "gte", "value": 1}}]}}]}`
	h, item := newRuleHost(t), newItem("CASINOS!")
	o := h.try(t, config, item)
	want := []domain.RuleMatch{{Name: "No {{kind}}", Note: `Since "May"`, Conditions: []string{
		"Text contains the word “poker” or “casino*” (found “casino”)", "Not: Account age is at least 1 hour"}}}
	if !reflect.DeepEqual(o.Matches, want) || o.Detail != "No {{kind}}: your comment says casino. {" ||
		!slices.Equal(o.Labels, []string{"bets"}) || o.Code != 1001 {
		t.Errorf("%+v", o)
	}
	if item.Roles = domain.RoleModerator; h.try(t, config, item).Action != domain.ActionNone {
		t.Error("a rule applies to a moderator")
	}
	long := `{"rules": [{"name": "` + strings.Repeat("語", 80) + `", "message": "` + strings.Repeat("{{rule}}", 60) +
		`", "when": {"field": "isEdit", "op": "is", "value": false}}]}`
	if o := h.try(t, long, newItem("x")); o.Detail != strings.Repeat("語", 1024/3) {
		t.Errorf("a long message: %q", o.Detail)
	}
}

func TestConditionsRefusals(t *testing.T) {
	h := newRuleHost(t)
	const casino = `"when": {"field": "text", "op": "containsWord", "value": "casino"}`
	for rule, want := range map[string]string{
		`"when": {"all": [{"field": "length", "op": "gt", "value": 1}, {"field": "author.age", "op": "lt", "value": 1}]}`:                      `rules[0].when.all[1].field: unknown field "author.age"; did you mean "author.ageHours"?`,
		`"when": {"field": "text", "op": "inList", "value": "bets"}`:                                                                           `rules[0].when.value: unknown list "bets"; create it first.`,
		casino + `, "tests": [{"item": {"text": "casino"}, "match": true}, {"item": {"text": "casinos"}, "match": true}]`:                      `rules[0].tests[1]: the rule "Bets" must match the sample "casinos", but does not.`,
		casino + `, "disabled": true, "expires": "2020-01-01T00:00:00Z", "tests": [{"item": {"text": "a casino"}}]`:                            `rules[0].tests[0]: the rule "Bets" must not match the sample "a casino", but does.`,
		casino + `, "tests": [{"item": {"decision": "stored"}, "match": true}, {"item": {"text": "casino", "author": {"role": "moderator"}}}]`: "",
	} {
		r := builtinRule("conditions", `{"rules": [{"name": "Bets", `+rule+`}]}`)
		_, _, tried := h.Try(t.Context(), r, newItem("x"))
		check := func(err error, want string) {
			if want == "" && err == nil {
				return
			}
			if want == "" || domain.KindOf(err) != domain.Invalid || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want %s", err, want)
			}
		}
		if check(tried, want); strings.Contains(want, ".tests[") {
			want = "" // a stored configuration loads even if its tests fail
		}
		check(h.Prepare(t.Context(), domain.RuleSet{Generation: 1, Rules: []domain.Rule{r}}), want)
	}
}

// A rule that reads outcomes runs last but keeps its place, and replays from what it recorded.
func TestConditionsReadOtherRulesAndReplay(t *testing.T) {
	h := newRuleHost(t)
	reader := builtinRule("conditions", `{"rules": [{"name": "r", "action": "review", "when": {"all": [
		{"field": "labels", "op": "includes", "value": "topic"}, {"field": "score.toxicity", "op": "gte", "value": 80},
		{"field": "language", "op": "is", "value": "en"}]}}]}`)
	j := h.open(t, reader, builtinRule("blocklist", `{"match": [{"label": "topic", "action": "flag", "words": ["vote"]}]}`))
	item := newItem("This is what we should all vote for")
	if o := j.Judge(item, nil).Outcomes[0]; o.Action != domain.ActionNone {
		t.Errorf("without a score: %+v", o)
	}
	out := j.Judge(item, &domain.StateWithOutcomes{Outcomes: []domain.RuleOutcome{{Rule: "toxicity", Score: 8000}}})
	if o := out.Outcomes[0]; o.Rule != "conditions" || !o.Review || out.Reads[0] == nil || out.Reads[1] != nil {
		t.Fatalf("%+v", out)
	}
	item.Text = strings.Repeat("x", len(item.Text)) // the detector would now give another result
	r, err := h.Replay(t.Context(), item, out.Outcomes[0], reader.Config, out.Reads[0])
	if err != nil || !r.Same || !r.SameFuel {
		t.Errorf("replay: %v, %+v", err, r)
	}
	if r, _ := h.Replay(t.Context(), item, out.Outcomes[0], reader.Config, nil); r.Same {
		t.Error("a replay without the recorded reads is the same")
	}
}

func TestConditionsWithoutRulesCostNothing(t *testing.T) {
	h := newRuleHost(t)
	for _, config := range []string{`{}`, `{"rules": [], "any": [], "judge_staff": true}`,
		`{"rules": [{"name": "r", "disabled": true, "when": {"field": "length", "op": "gt", "value": 0}}]}`} {
		j := h.open(t, builtinRule("conditions", config), builtinRule("links", ""))
		if all := j.Judge(newItem("x"), nil).Outcomes; len(all) != 1 || all[0].Rule != "links" {
			t.Errorf("%s: %+v", config, all)
		}
		if o := h.try(t, config, newItem("x")); o.Fuel != 0 || o.Action != domain.ActionNone {
			t.Errorf("%s alone: %+v", config, o)
		}
	}
}

func TestConditionsUnknownAccountAge(t *testing.T) {
	const config = `{"rules": [{"name": "old", "when": {"not": {"field": "author.ageHours", "op": "lt", "value": 24}}}]}`
	h, now := newRuleHost(t), time.Now()
	external := domain.JudgeText{Text: domain.OutsideText{Writer: "ann", Text: "x"}}
	if o := h.try(t, config, external.Item(now)); o.Catches() {
		t.Error("an unknown age matches")
	}
	if external.Since = now.Add(-24 * time.Hour); h.try(t, config, external.Item(now)).Action != domain.ActionHold {
		t.Error("a known age does not match")
	}
}
