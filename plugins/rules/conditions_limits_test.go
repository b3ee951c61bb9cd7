package rules_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
	"ticketing/test/testutil/rulesets"
	"ticketing/test/testutil/shortrun"
)

// largestConfig returns a configuration at all limits in which every leaf is evaluated and every rule matches. Its
// expressions repeat a part that matches the text; the word sets share their entries.
func largestConfig(t testing.TB, part string, patterns int) string {
	const emptySize, endSize = 8, 9
	size, err := conditions.PatternSize(part)
	if err != nil {
		t.Fatal(err)
	}
	repeats := (conditions.MaxPatternSize/patterns - emptySize - endSize) / (size - emptySize)

	var leaves []conditions.Node
	for i := range patterns {
		pattern := fmt.Sprintf(`(?:%s){%d}\b[\x{e000}-\x{%x}]`, part, repeats, 0xe100+i)
		leaves = append(leaves, conditions.Node{Field: "content", Op: "matches", Value: pattern})
	}
	for i := range conditions.MaxSameEnding {
		field := []string{"content", "links.url", "links.domain"}[i%3]
		leaves = append(leaves, conditions.Node{Field: field, Op: "contains",
			Value: append(strings.Split("aصلىهعيوسمアパート", ""), fmt.Sprint(i))})
	}
	leaves = append(leaves, conditions.Node{Field: "links.count", Op: "gt", Value: 1000},
		conditions.Node{Field: "language", Op: "is", Value: "xx"})
	for len(leaves) < conditions.MaxLeaves-conditions.MaxRules {
		leaves = append(leaves, conditions.Node{Field: fmt.Sprint("labelScore.", len(leaves)), Op: "gt", Value: 1})
	}
	var config conditions.Config
	for i := range conditions.MaxRules {
		// The last leaf makes the rule match, after the searches before it have run.
		always := conditions.Node{Field: "author.name", Op: "equals", Value: "Ann"}
		some := []conditions.Node{leaves[i], leaves[i+conditions.MaxRules], leaves[i+2*conditions.MaxRules], always}
		r := conditions.Rule{Name: fmt.Sprint(i, strings.Repeat("😀", 10)), Label: fmt.Sprint("l", i),
			When: conditions.Node{All: []conditions.Node{{Not: &conditions.Node{Not: &conditions.Node{Any: some}}}}}}
		if i < 30 { // 256 KiB do not hold the longest texts for all rules, and only the first ten are explained
			r.Name = fmt.Sprint(i, strings.Repeat("😀", conditions.MaxName-2))
			r.Note = strings.Repeat("語", conditions.MaxNote)
			r.Message = strings.Repeat("{{rule}}", 20)
		}
		if i >= conditions.MaxRules/2 {
			r.Action, r.Exempt, r.Note = conditions.Allow, []string{fmt.Sprint("plugin", i%domain.MaxRules)}, ""
		}
		config.Rules = append(config.Rules, r)
	}
	text, err := config.Marshal()
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// fewestPatterns can reach the size limit, since a repetition counts to 1,000 at most.
const fewestPatterns = 4

var worstCases = []struct {
	name, part, piece string
	patterns          int
}{
	{"ascii", `\w?`, "a", fewestPatterns},
	{"unicode", `\pL+`, "𝐚", fewestPatterns},
	{"many patterns", `\pL?`, "𝐚", conditions.MaxPatterns},
	{"literals", `aaaaaaaa.`, "a", conditions.MaxPatterns},
	{"expanding", `.?`, "ﷺ", fewestPatterns},
	{"links", `.?`, "a.co/" + strings.Repeat("㌀", 28) + " ", conditions.MaxPatterns},
	{"assertions", `.\B`, "a", fewestPatterns},
	{"lazy loops", `..*?`, "a", fewestPatterns},
	{"alternatives", `\w.|.\w`, "a", fewestPatterns},
	{"nested options", strings.Repeat("(.", 200) + strings.Repeat(".)?", 200), "a", 14},
	{"nested loops", strings.Repeat("(.", 200) + strings.Repeat(".)*", 200), "a", 14},
	{"varied letters", `\pL+`, randomText('a', 0xd000), conditions.MaxPatterns},
	{"unpredictable, short", `[a-m]+`, randomText('a', 'z'), conditions.MaxPatterns},
	{"unpredictable, medium", `[a-y]{16}[a-m]?`, randomText('a', 'z'), 256},
	{"unpredictable, nested", strings.Repeat("([a-y]", 200) + strings.Repeat("[a-y])*", 200), randomText('a', 'z'), 14},
}

// randomText returns the longest text, with characters from first to last.
func randomText(first, last rune) string {
	r := rand.New(rand.NewPCG(1, 2))
	text := make([]rune, domain.MaxBody)
	for i := range text {
		text[i] = first + r.Int32N(last-first+1)
	}
	return string(text)
}

func longestItem(piece string) *domain.Item {
	item := newItem(repeated(piece, domain.MaxBody))
	item.Kind, item.Title = domain.KindPost, repeated(piece, domain.MaxTitle)
	return item
}

// patientHost has the default limits, except for the deadlines, which a busy machine can miss.
func patientHost(t testing.TB) ruleHost {
	slow := domain.RuleLimits{WallMicros: 60_000_000, InitMicros: 60_000_000}
	h := ruleHost{host.New(hosttest.NewSource(rules.Named("conditions").Module), host.Options{Usual: slow, Most: slow})}
	t.Cleanup(h.Close)
	return h
}

// The largest configurations stay within the default fuel, host calls and output, which is all that a space's rule has.
func TestConditionsWorstCase(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	shortrun.Skip(t, "evaluates the most expensive configurations")
	h := patientHost(t)
	for _, tc := range worstCases {
		j := h.open(t, builtinRule("conditions", largestConfig(t, tc.part, tc.patterns)))
		o := j.Judge(longestItem(tc.piece), nil).Outcomes[0]
		t.Logf("%s: %d units", tc.name, o.Fuel)
		if o.Failure != "" || o.Fuel < 3_000_000 || o.Fuel > 100_000_000 || len(o.Matches) != conditions.MaxRules {
			t.Errorf("%s: failure %q, %d units, %d matches", tc.name, o.Failure, o.Fuel, len(o.Matches))
		}
	}
}

// Release 1b88f14d accepted 128 expressions with a total size of 6,000, and decisions have recorded their fuel.
func TestOnlyLargeRuleSetsPayLessForExpressions(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	fuelPerChar := func(patterns int) uint64 {
		var config conditions.Config
		for i := range patterns / 2 {
			leaf := func(field string) conditions.Node {
				return conditions.Node{Field: field, Op: "matches", Value: fmt.Sprintf("%c{38}", 'Ա'+i)}
			}
			config.Rules = append(config.Rules, conditions.Rule{Name: fmt.Sprint(i),
				When: conditions.Node{Any: []conditions.Node{leaf("text"), leaf("content")}}})
		}

		j := patientHost(t).open(t, builtinRule("conditions", string(rulesets.JSON(config))))
		fuel := func(chars int) uint64 { return j.Judge(newItem(strings.Repeat("x", chars)), nil).Outcomes[0].Fuel }
		return (fuel(11_000) - fuel(1_000) + 5_000) / 10_000
	}

	const instructions = 40
	assert.Equal(t, "the fuel per character of 128 expressions", fuelPerChar(128), 128*(16+instructions/2))
	assert.Equal(t, "that of 130", fuelPerChar(130), 2_500)
}

// Comparisons take the most space in the guest's configuration, and disabled rules use up numbers.
func TestConditionsWithTheLargestGuestConfiguration(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	var config conditions.Config
	for i := range conditions.MaxRules {
		r := conditions.Rule{Name: fmt.Sprint(i), Label: "l", Note: "n", Message: "m", QueuePriority: "low",
			Priority: -conditions.MaxPriority, Expires: time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)}
		for n := range 4 {
			r.When.Any = append(r.When.Any, conditions.Node{Field: "author.ageHours", Op: "lte", Value: 90_000 + 4*i + n})
		}
		for range 3 {
			r.When = conditions.Node{All: []conditions.Node{r.When}}
		}

		disabled := conditions.Rule{Name: fmt.Sprint("off ", i), Disabled: true, When: conditions.CatchAll()}
		config.Rules = append(config.Rules, disabled, r)
	}

	text := string(rulesets.JSON(config))
	o := patientHost(t).try(t, text, newItem("Hello"))
	if o.Action != domain.ActionHold || len(o.Matches) != conditions.MaxRules {
		t.Errorf("the action is %v, with %d matches", o.Action, len(o.Matches))
	}

	released, err := os.ReadFile("../../test/compat/testdata/1b88f14d/guests/conditions.wasm")
	if err != nil {
		t.Fatal(err)
	}
	rule := domain.Rule{Name: "conditions", Active: domain.DigestOf(released), Config: []byte(text)}
	if _, _, err := newRuleHost(t, released).Try(t.Context(), rule, newItem("Hello")); err == nil ||
		!strings.Contains(err.Error(), "needs the plugin's newest version") {
		t.Errorf("with the released module: %v", err)
	}
}

// BenchmarkConditionsWorstCase shows how long the largest configurations take. The deadline is 500 ms.
func BenchmarkConditionsWorstCase(b *testing.B) {
	h := patientHost(b)
	for _, tc := range worstCases {
		b.Run(tc.name, func(b *testing.B) {
			j := h.open(b, builtinRule("conditions", largestConfig(b, tc.part, tc.patterns)))
			item := longestItem(tc.piece)
			began := hosttest.CPU()
			for b.Loop() {
				if o := j.Judge(item, nil).Outcomes[0]; o.Failure != "" {
					b.Fatal(o.Failure)
				}
			}
			hosttest.ReportCPU(b, began)
		})
	}
}

// BenchmarkConditionsTypical evaluates 50 conditions in 25 rules on a comment from a new account, so that no rule can
// skip its search.
func BenchmarkConditionsTypical(b *testing.B) {
	var config conditions.Config
	patterns := []string{`\b\d{4}( \d{4}){3}\b`, `(?i)free\s+(money|gift)`, `(?i)whats\s?app|t\.me/\w+`}
	for i := range 25 {
		search := conditions.Node{Field: "content", Op: "containsWord",
			Value: strings.Fields(strings.ReplaceAll("casino# poker# jackpot#* viagra# crypto# loan#", "#", string(rune('a'+i))))}
		switch {
		case i < len(patterns):
			search.Op, search.Value = "matches", patterns[i]
		case i%5 == 0:
			search = conditions.Node{Field: "links.domain", Op: "inDomains", Value: fmt.Sprint("site", i, ".example")}
		case i%7 == 0:
			search = conditions.Node{Field: "links.domain", Op: "contains", Value: fmt.Sprint("casino", i)}
		case i == 24:
			search = conditions.Node{Field: "links.count", Op: "gt", Value: 3}
		}
		author := conditions.Node{Field: []string{"author.ageHours", "author.approved"}[i%2], Op: "lt", Value: 5 + i}
		config.Rules = append(config.Rules, conditions.Rule{Name: fmt.Sprint(i),
			When: conditions.Node{All: []conditions.Node{search, author}}})
	}
	text, _ := config.Marshal()
	j := newRuleHost(b).open(b, builtinRule("conditions", string(text)))
	item := newItem("I tried this last weekend and it worked much better than I expected. The second step took a while, " +
		"but the notes at https://example.com/guide explain why. Thanks for sharing it with all of us!")
	b.ReportAllocs()
	for b.Loop() {
		if o := j.Judge(item, nil).Outcomes[0]; o.Action != domain.ActionNone {
			b.Fatalf("%+v", o)
		}
	}
}
