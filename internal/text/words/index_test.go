package words

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// randomText joins up to most pieces. They are few, so that words often overlap, and long enough to exceed a key.
func randomText(r *rand.Rand, most int) string {
	pieces := []string{"a", "b", "A", "ab", "aaaaaaa", "abababab", " ", " \t", ".", "\x00", "é", "ß", "ss", "語"}
	var text strings.Builder
	for range 1 + r.IntN(most) {
		text.WriteString(pieces[r.IntN(len(pieces))])
	}
	return text.String()
}

func allMatches(f *Finder, text string) (all []Match, candidates int) {
	const budget = 1 << 30
	var folded Folded
	new(Folder).Fold(&folded, text)
	left := folded.Every(f, &Trail{}, budget, func(m Match) { all = append(all, m) })
	return all, budget - left
}

// Fuel and verdicts depend on the order of matches, on the number of candidates and on Ending. None of them may depend
// on how a list is stored.
func TestSharedIndexesFindWhatAnAutomatonFinds(t *testing.T) {
	const sets = 4
	r := rand.New(rand.NewPCG(1, 6))
	matches := 0
	for range 400 {
		whole := NewList(Newest)
		divided := NewList(Newest)
		for set := range sets {
			shared := NewList(Newest)
			isShared := r.IntN(3) > 0
			for n := range r.IntN(12) {
				entry := []string{"", "*"}[r.IntN(2)] + randomText(r, 3) + []string{"", "*"}[r.IntN(2)]
				domain := r.IntN(4) == 0
				_ = whole.Add(set, 5+n, entry, domain) // an entry with nothing to look for is left out
				if isShared {
					_ = shared.Add(0, n, entry, domain)
				} else {
					_ = divided.Add(set, 5+n, entry, domain)
				}
			}
			divided.Include(set, 5, shared.Index())
		}

		want := mustBuild(t, whole, sets)
		got := mustBuild(t, divided, sets)
		if want.Large() || !got.Large() || got.Ending() != want.Ending() || got.Len() != want.Len() {
			t.Fatalf("got %d words and the ending %d, want %d and %d", got.Len(), got.Ending(), want.Len(), want.Ending())
		}

		for range 10 {
			text := randomText(r, 20)
			gotMatches, gotCandidates := allMatches(got, text)
			wantMatches, wantCandidates := allMatches(want, text)
			if !slices.Equal(gotMatches, wantMatches) || gotCandidates != wantCandidates {
				t.Fatalf("%q: got %v of %d candidates, want %v of %d", text, gotMatches, gotCandidates, wantMatches,
					wantCandidates)
			}
			matches += len(wantMatches)
		}
	}
	if matches < 5_000 {
		t.Errorf("only %d matches were compared", matches)
	}
}

func mustBuild(t *testing.T, l *List, sets int) *Finder {
	t.Helper()
	f, err := l.Build(sets, MaxEnding)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestEndingCountsTheWordsThatEndTogether(t *testing.T) {
	l := NewList(Newest)
	for n, entry := range []string{"*ing", "*ring", "spring", "*spring", "sing", "rings", "string"} {
		if err := l.Add(0, n, entry, false); err != nil {
			t.Fatal(err)
		}
	}
	if got := mustBuild(t, l, 1).Ending(); got != 4 {
		t.Errorf("got %d, want 4 for the end of spring", got)
	}
}

func TestLongListInManyAlphabets(t *testing.T) {
	const n = 300_000
	entry := func(i int) string {
		return string([]rune{rune(0x4e00 + i/2%299), rune(0x4e00 + i/2/299), rune('a' + i%2)})
	}
	l := NewList(Newest)
	for i := range n {
		if err := l.Add(0, i, entry(i), false); err != nil {
			t.Fatal(err)
		}
	}

	f := mustBuild(t, l, 1)
	for _, i := range []int{0, 77_777, n - 1} {
		got, _ := allMatches(f, fmt.Sprintf("see %s, not %s", entry(i), entry(n+i)))
		if want := []Match{{0, int32(i), 4, 11}}; !slices.Equal(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	}
}

func TestSubstringsMissNothing(t *testing.T) {
	r := rand.New(rand.NewPCG(2, 6))
	plain := func(s string) string { return string(appendLower(nil, whiteSpace.ReplaceAllString(s, " "))) }
	for round := range 400 {
		list := make([]string, 1+r.IntN(10))
		for i := range list {
			list[i] = randomText(r, 3)
		}
		s, numbers := NewSubstrings(list)
		if round%2 == 0 {
			s.finder.automaton = nil
		}

		text := randomText(r, 30)
		found := make([]bool, s.Len())
		s.Find([]byte(text), found, &Trail{})
		for i, sought := range list {
			if want := strings.Contains(plain(text), plain(sought)); found[numbers[i]] != want {
				t.Fatalf("%q in %q: got %v", sought, text, !want)
			}
		}
	}
}
