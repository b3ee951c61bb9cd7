package words

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// Matches that span quarters and blocks are found like any other, also if a phrase is so long that a quarter never
// reaches the state that was guessed for it.
func TestAutomatonFindsWhatTheIndexFinds(t *testing.T) {
	l := NewList(Newest)
	for n, word := range []string{"*ab*", "*bab*", "*a b*", "*bbbbb*", strings.Repeat("ab ", 100) + "b"} {
		if err := l.Add(0, n, word, false); err != nil {
			t.Fatal(err)
		}
	}
	finder, err := l.Build(1, MaxEnding)
	if err != nil || finder.automaton == nil {
		t.Fatal("no automaton:", err)
	}
	indexOnly := *finder
	indexOnly.automaton = nil

	candidates := func(f *Finder, text string) (all [][2]int) {
		eachCandidate(f, text, new(Trail), func(c candidate, end int) bool {
			all = append(all, [2]int{int(c.number()), end})
			return true
		})
		return all
	}

	r := rand.New(rand.NewPCG(1, 2))
	parts := []string{"a", "b", "B", "x", " ", "\n", strings.Repeat(" ", 70), strings.Repeat("ab ", 100)}
	found := map[int]bool{}
	for size := range 1_000 {
		text := ""
		for len(text) < size {
			text += parts[min(r.IntN(len(parts)), r.IntN(len(parts)))]
		}

		got, want := candidates(finder, text[:size]), candidates(&indexOnly, text[:size])
		if !slices.Equal(got, want) {
			t.Fatalf("%q: got %v, want %v", text[:size], got, want)
		}
		for _, c := range got {
			found[c[0]] = true
		}
	}
	if len(found) != 5 {
		t.Errorf("the texts contain only the words %v", found)
	}
}
