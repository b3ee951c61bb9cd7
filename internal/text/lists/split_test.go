package lists

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

func TestSplit(t *testing.T) {
	all := []Syntax{Names, Phrases, Pasted}
	words := all[1:]
	for _, tc := range []struct {
		syntaxes []Syntax
		text     string
		want     []string
	}{
		{all, " ,\n, ", nil},
		{all, "casino, free spins\r\npoker,,🍆,🍑,", []string{"casino", "free spins", "poker", "🍆", "🍑"}},
		{all, `"hello, dear", " a ", "6"" nail"`, []string{"hello, dear", " a ", `6" nail`}},
		{all, "\"a, b\"\r\n\"c\"", []string{"a, b", "c"}},
		{all, "“hello, dear”,„a, b“, 'don't, then', « c, d »", []string{"hello, dear", "a, b", "don't, then", "c, d"}},
		{all, `say "hello, dear" now, "free" money`, []string{`say "hello, dear" now`, `"free" money`}},
		{all, "\"hello, dear\nnext, one", []string{`"hello, dear`, "next", "one"}},
		{all, `6", 8" nail, 'tis, rock'n'roll`, []string{`6"`, `8" nail`, "'tis", "rock'n'roll"}},
		{words, "1,000 dollars,0,5 mg, ١,٠٠٠, 88, 14", []string{"1,000 dollars", "0,5 mg", "١,٠٠٠", "88", "14"}},
		{words, "!,!, ?,why, why,?, :), :(, a,*b", []string{"!,!", "?,why", "why,?", ":)", ":(", "a", "*b"}},
		{words, "a\nhttps://a.example/x,y\nb", []string{"a", "https://a.example/x,y", "b"}},
		{all[:1], "17,42,192.0.2.1,192.0.2.2", []string{"17", "42", "192.0.2.1", "192.0.2.2"}},
		{all[:2], "a; b，c  # d", []string{"a; b，c  # d"}},
		{all[2:], "\ufeff- a;1;2\t3、赌场，1，000\n•\t「你好，朋友」", []string{"a", "1", "2", "3", "赌场", "1，000", "你好，朋友"}},
		{all[2:], ";)\nspam, ;-)", []string{";)", "spam", ";-)"}},
		{all[2:], "# May, June\na  # May, June\n\"b, c\"\t# x\n#d\nwe are # 1", []string{"a", "b, c", "#d", "we are # 1"}},
		{all[2:], "a, b,  # May, June\nwww.a.example/x,y  # z", []string{"a", "b", "www.a.example/x,y"}},
	} {
		for _, s := range tc.syntaxes {
			if got := s.Split(tc.text); !slices.Equal(got, tc.want) {
				t.Errorf("syntax %d splits %q into %q, want %q", s, tc.text, got, tc.want)
			}
		}
	}
}

func TestJoinQuotesOnlyWhereNecessary(t *testing.T) {
	got := Pasted.Join([]string{"1,000 dollars", "hello, dear", "don't", "- a", "# b"})
	if want := "1,000 dollars\n\"hello, dear\"\ndon't\n\"- a\"\n\"# b\""; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// checkRoundTrip checks that showing entries in a field and saving it does not change them.
func checkRoundTrip(t *testing.T, a, b string) {
	t.Helper()
	for _, s := range []Syntax{Names, Phrases, Pasted} {
		given := slices.DeleteFunc([]string{a, b}, func(entry string) bool {
			return entry == "" || (s == Pasted && strings.Contains(entry, "\n"))
		})
		for _, want := range [][]string{given, s.Split(a)} {
			if got := s.Split(s.Join(want)); !slices.Equal(got, want) {
				t.Fatalf("syntax %d: %q came back as %q", s, want, got)
			}
		}
	}
}

func TestEntriesRoundTrip(t *testing.T) {
	const seed = 1
	t.Log("seed", seed)
	random := rand.New(rand.NewPCG(seed, seed))
	parts := []string{"a", "1", ",", ",", ";", "，", " ", "  ", "\t", "\n", "\r", `"`, "'", "“", "”", "「", "#", "!", "- ",
		"•", "\ufeff", "\xff", "www.a.example/x"}
	entry := func() (s string) {
		for range random.IntN(7) {
			s += parts[random.IntN(len(parts))]
		}
		return s
	}
	for range 5_000 {
		checkRoundTrip(t, entry(), entry())
	}
}

func FuzzEntriesRoundTrip(f *testing.F) {
	f.Add("a, b", `"c"`)
	f.Add(" padded\u00a0", "two\nlines")
	f.Fuzz(checkRoundTrip)
}
