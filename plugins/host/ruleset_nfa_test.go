package host

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"

	"ticketing/domain"
)

func nfaMatches(g *patternGroup, strings ...string) bool {
	var text nfaText
	text.set(strings, domain.MaxBody)
	return g.nfa.matches(&text, &nfaScratch{}, func() {})
}

// randomExpression returns an expression with n atoms, and a generator of texts that match unless an assertion fails.
func randomExpression(r *rand.Rand, n int) (pattern string, example func() string) {
	if n == 1 {
		atoms := [][2]string{{"a", "a"}, {"b", "b"}, {"abc", "abc"}, {"[ab]", "b"}, {".", "€"}, {"[^a]", "\n"},
			{"→", "→"}, {"[←-↓]", "↑"}, {`\b`, ""}, {`\B`, ""}, {`(?m:$\n^)`, "\n"}, {`[^\x00-\x{10ffff}]?`, ""}}
		atom := atoms[r.IntN(len(atoms))]
		return atom[0], func() string { return atom[1] }
	}

	split := 1 + r.IntN(n-1)
	left, first := randomExpression(r, split)
	right, second := randomExpression(r, n-split)
	switch r.IntN(4) {
	case 0:
		return fmt.Sprintf("(?:%s|%s)", left, right), func() string { return []func() string{first, second}[r.IntN(2)]() }
	case 1:
		operator := []string{"?", "*", "+", "??", "*?", "+?"}[r.IntN(6)]
		return fmt.Sprintf("(?:%s%s)%s", left, right, operator), func() (text string) {
			for range r.IntN(3) {
				text += first() + second()
			}
			return text
		}
	}
	return left + right, func() string { return first() + second() }
}

// Branches and loops cross the words of the bit sets. All letters are ASCII, so \b means the same to package regexp.
func TestLargeProgramsAgreeWithPackageRegexp(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 6))
	matched := map[bool]int{}
	for range 600 {
		pattern, example := randomExpression(r, 1+r.IntN(200))
		pattern = []string{"^", "<"}[r.IntN(2)] + pattern + ">$"
		want := regexp.MustCompile(pattern)
		g, err := compilePatterns([]string{pattern})
		if err != nil {
			t.Fatalf("%q: %v", pattern, err)
		}

		for range 20 {
			// The padding moves a match across a check of the deadline.
			texts := []string{example(), example() + ">", fmt.Sprintf("%*s<%s>", r.IntN(256), "", example())}
			got := nfaMatches(g, texts...)
			if got != slices.ContainsFunc(texts, want.MatchString) {
				t.Fatalf("%q on %q: got %v", pattern, texts, got)
			}
			matched[got]++
		}
	}
	if min(matched[true], matched[false]) < 2_000 {
		t.Errorf("the results are too one-sided: %v", matched)
	}
}
