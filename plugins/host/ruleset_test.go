package host

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/abi"
)

// The prefilter and the bit-parallel matcher agree with the matcher of the import regex.
func TestPatternGroupsAgreeWithRegexImport(t *testing.T) {
	parts := strings.Fields(`a b K ſ é 語 1 \d \s \w \W \b \B . [^a] [^\Wa-z] [1-3] ^ $ (?i) (?m) | ( ) ? * + {2} {0,2} a{70}`)
	pieces := append(strings.Split("a b A k K s é É 語 1 _ -", " "), " ", "\n", strings.Repeat("a", 69))
	r, matched := rand.New(rand.NewPCG(1, 2)), map[bool]int{}
	random := func(from []string, most int) (s string) {
		for range r.IntN(most) {
			s += from[r.IntN(len(from))]
		}
		return s
	}
	for range 1500 {
		patterns := []string{"\\d{9}", random(parts, 8)}[r.IntN(2):]
		if _, err := regexp.Compile(patterns[len(patterns)-1]); err != nil {
			continue
		}
		config, _ := marshal(map[string]any{"regex": [][]string{patterns}})
		want, err := compileConfig(words.Newest, config)
		if err != nil {
			continue // too large
		}
		g, err := compilePatterns(patterns)
		if err != nil {
			t.Fatalf("%q: %v", patterns, err)
		}
		c := ruleCompiler{ruleSet: &ruleSet{}, groups: []*patternGroup{g}}
		c.compileLiterals()
		for range 20 {
			text := random(pieces, 6)
			got := g.mayMatch(c.literals, &subjectState{strings: []string{text}}, &words.Trail{}) &&
				nfaMatches(g, text)
			if matched[got]++; got != (want.regexSets[0].find(text, func() {}) != words.NoHit) {
				t.Fatalf("%q on %q: got %v", patterns, text, got)
			}
		}
	}
	if min(matched[true], matched[false]) < 2000 {
		t.Errorf("the results are too one-sided: %v", matched)
	}
}

// The filter may pass a text that does not match, but must never rule out one that does.
func TestRequiredLiteralsOccurInEveryMatch(t *testing.T) {
	parts := strings.Fields(`ab abc Ka ſ é 12 [ab] [1-3] [^a] (ab|ac|é1) (a|) (b|c)+ (ab)? (1|a.){2} \b . \s`)
	parts = append(parts, "(?i)", "|", "+", "?", "*", "{2}", " ", "a  b")
	pieces := append(strings.Fields("ab ac abc AB ka Ka s é É 1 12 a b c"), " ", "  ", "\n")
	r := rand.New(rand.NewPCG(3, 4))
	random := func(from []string, most int) (s string) {
		for range 1 + r.IntN(most) {
			s += from[r.IntN(len(from))]
		}
		return s
	}

	passed := map[bool]int{}
	for range 2_000 {
		pattern := random(parts, 5)
		if _, err := regexp.Compile(pattern); err != nil {
			continue
		}
		g, err := compilePatterns([]string{pattern})
		if err != nil {
			t.Fatalf("%q: %v", pattern, err)
		}
		c := ruleCompiler{ruleSet: &ruleSet{}, groups: []*patternGroup{g}}
		c.compileLiterals()

		for range 40 {
			text := random(pieces, 10)
			matches := nfaMatches(g, text)
			mayMatch := g.mayMatch(c.literals, &subjectState{strings: []string{text}}, &words.Trail{})
			if matches && !mayMatch {
				t.Fatalf("%q matches %q, which lacks %q", pattern, text, g.required)
			}
			if g.required != nil && matches == mayMatch {
				passed[mayMatch]++
			}
		}
	}
	if min(passed[true], passed[false]) < 2_000 {
		t.Errorf("the results are too one-sided: %v", passed)
	}
}

func TestRequiredLiteralsOfTypicalExpressions(t *testing.T) {
	for pattern, want := range map[string]string{
		`(?i)\b(casino|cash)s?\b`:           "CASH CASHS CASINO CASINOS",
		`(?i)\b(buy|get)\b.{0,20}followers`: "FOLLOWERS",
		`(?i)fr[e3]+\s*money`:               "MONEY",
		`v[i1]+agra+`:                       "1AGRA IAGRA",
		`\w+`:                               "",
	} {
		g, err := compilePatterns([]string{pattern})
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(slices.Sorted(slices.Values(g.required)), " "); got != want {
			t.Errorf("%s: got %q, want %q", pattern, got, want)
		}
	}
}

// A module that declares no extended field sees the frames and the errors of earlier releases.
func TestExtendedFieldsStayHidden(t *testing.T) {
	item := newTestItem("x")
	item.Signals = &domain.Signals{EmailDomain: "secret.example", Attributes: map[string]string{"a": "secret"}}
	before, now := &itemView{}, &itemView{extended: true}
	var frames [][]byte
	for _, v := range []*itemView{before, now} {
		v.setItem(item)
		frames = append(frames, v.encodeFrame(v.registerShape(frameShape{abi.AllFields, true, abi.MaxFrame})))
	}
	if !slices.Equal(frames[0], frames[1]) {
		t.Errorf("the frame changes when another rule declares an extended field: %q", frames)
	}
	for fields, want := range map[abi.Fields]abi.ErrorCode{abi.AllFields: abi.BadArgument, 1 << abi.FieldLength: abi.Denied} {
		c := &call{view: now, loaded: &loadedRule{version: &version{admittedModule: &admittedModule{fields: fields}}}}
		for _, id := range []abi.FieldID{abi.FieldEmailDomain, abi.FieldAttributes} {
			if _, got := c.field(uint32(id)); got != want {
				t.Errorf("%v with the fields %v: got %d, want %d", id, fields.Words(), got, want)
			}
		}
		if _, got := c.field(uint32(abi.FieldAuthorHandle)); got != abi.BadArgument {
			t.Errorf("the handle with the fields %v: got %d", fields.Words(), got)
		}
	}
}
