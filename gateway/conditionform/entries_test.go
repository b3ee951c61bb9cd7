package conditionform

import (
	"slices"
	"testing"
)

func TestSplitEntries(t *testing.T) {
	for text, want := range map[string][]string{
		"":                                   nil,
		" ,\n, ":                             nil,
		"casino, free spins\npoker":          {"casino", "free spins", "poker"},
		`"hello, friend", " a ", "6"" nail"`: {"hello, friend", " a ", `6" nail`},
		`"free" money, "unclosed`:            {`"free" money`, `"unclosed`},
	} {
		if got := splitEntries(text); !slices.Equal(got, want) {
			t.Errorf("splitEntries(%q) = %q, want %q", text, got, want)
		}
	}
}

// Opening a rule in the editor and saving it must not change its lists.
func FuzzEntriesRoundTrip(f *testing.F) {
	f.Add("a, b", `"c"`)
	f.Add(" padded\u00a0", "two\nlines")
	f.Fuzz(func(t *testing.T, a, b string) {
		for _, want := range [][]string{slices.DeleteFunc([]string{a, b}, func(s string) bool { return s == "" }),
			splitEntries(a)} {
			if got := splitEntries(joinEntries(want)); !slices.Equal(got, want) {
				t.Errorf("%q came back as %q", want, got)
			}
		}
	})
}
