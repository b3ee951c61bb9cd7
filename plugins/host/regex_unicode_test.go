package host

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
)

func exprsBy(t testing.TB, v words.Version, patterns ...string) (*regexSet, error) {
	t.Helper()
	config, err := json.Marshal(map[string]any{"regex": [][]string{patterns}})
	if err != nil {
		t.Fatal(err)
	}
	s, err := compileConfig(v, config)
	if err != nil {
		return nil, err
	}
	return &s.regexSets[0], nil
}

func TestRegexUnicodeWords(t *testing.T) {
	for _, tc := range []struct {
		pattern, text string
		v2, v3        words.Hit
	}{
		{`(?i)\bдурак\b`, "ты ДУРАК!", -1, 5},
		{`\bдурак\b`, "дураки", -1, -1},
		{`\bдурак\w*\b`, "эх, дураки", -1, 6},
		{`\bكلب\b`, "يا كلب", -1, 5},
		{`\bका\b`, "काम का", -1, 10},
		{`\bärger\b`, "viel ärger", -1, 5},
		{`\bass\b`, "Straßenbaß éass assé", 15, -1},
		{`\Bass`, "éass", -1, 2},
		{`\bcafe\b`, "cafe\u0301", 0, -1},
		{`\bcasino\b`, "来casino玩", 3, 3},
		{`\b代写\b`, "提供代写服务", -1, 6},
		{`\bkys\b`, "❤️kys\ufe0f", 6, 6},
		{`\bkys\b`, "ℹ️kys²", 6, 6},
		{`\W{4}`, "привет", 0, -1},
		{`a[\W_]+b`, "aяb a—_b", 0, 5},
		{`[^\W\d]{2}`, "12 яя", -1, 3},
		{`[]\w]$`, "я", -1, 0},
		{`[[:digit:]\w]$`, "я", -1, 0},
		{`\Q\w\E|\\w\b`, `я \w`, 3, 3},
		{`(?m)^я.\b$`, "x\nяя\n", -1, 2},
	} {
		for v, want := range map[words.Version]words.Hit{words.V2: tc.v2, words.V3: tc.v3} {
			x, err := exprsBy(t, v, tc.pattern)
			if err != nil {
				t.Fatal(err)
			}
			if got := x.find(tc.text, func() {}); got != want {
				t.Errorf("version %d, %s in %q: %d, want %d", v, tc.pattern, tc.text, got, want)
			}
		}
	}
}

func TestWordClassesAreComplements(t *testing.T) {
	wordClass, _ := conditions.WithUnicodeClasses(`\w`)
	otherClass, _ := conditions.WithUnicodeClasses(`\W`)
	word, other := regexp.MustCompile(wordClass), regexp.MustCompile(otherClass)
	for r := rune(0); r <= unicode.MaxRune; r += 1 + r>>17 {
		if s := string(r); word.MatchString(s) == other.MatchString(s) {
			t.Fatalf("%U is in both classes or in neither", r)
		}
	}
}

// agreesWithRegexp checks that V3 accepts the same patterns as V2, and that its matcher finds the same as package
// regexp in ASCII.
func agreesWithRegexp(t *testing.T, text string, patterns ...string) {
	old, oldErr := exprsBy(t, words.V2, patterns...)
	x, err := exprsBy(t, words.V3, patterns...)
	if (err == nil) != (oldErr == nil) {
		t.Fatalf("%q: %v, but before: %v", patterns, err, oldErr)
	}
	if err != nil || x.unicode == nil {
		return
	}
	if got, want := x.unicode.find(text, func() {}), old.find(text, func() {}); words.IsASCII(text) && got != want {
		t.Fatalf("%q in %q: %x, want %x", patterns, text, got, want)
	}
}

func TestUnicodeMatcherAgreesOnASCII(t *testing.T) {
	r := rand.New(rand.NewPCG(6, 0))
	join := func(n int, parts ...string) (s string) {
		for range r.IntN(n) {
			s += parts[r.IntN(len(parts))]
		}
		return s
	}
	parts := strings.Fields(`a b A _ - . \b \b \B \w \W \s ^ $ * + ? *? {2} |
		(a|ab) (b*)* (?i) (?m) (?s) [^a] [\w-] [ ] \\ \Q`)
	for range 3_000 {
		agreesWithRegexp(t, join(12, "a", "b", "A", " ", "_", "-", "\n", "w", `\`), join(6, parts...), join(6, parts...))
	}
}

func FuzzUnicodeMatcher(f *testing.F) {
	f.Add(`(?i)\bab?\w*\b|[^\W\d]$`, "x Abc 1")
	f.Add(`[]\w[:alpha:]]\Q\w[\E\B`, `a\w[`)
	f.Fuzz(func(t *testing.T, pattern, text string) { agreesWithRegexp(t, text, pattern) })
}

// BenchmarkRegexWords runs typical patterns on a comment that is not ASCII.
func BenchmarkRegexWords(b *testing.B) {
	text := strings.Repeat("Ich bin am Wochenende die große Runde gefahren, und die Straße war viel schöner. ", 2)
	for _, v := range []words.Version{words.V2, words.V3} {
		x, err := exprsBy(b, v, `(?i)\b(viagra|casino)\b`, `\b\d{4}( \d{4}){3}\b`, `\w+@\w+\.com`)
		if err != nil {
			b.Fatal(err)
		}
		b.Run(fmt.Sprint("v", v), func(b *testing.B) {
			for b.Loop() {
				x.find(text, func() {})
			}
		})
	}
}
