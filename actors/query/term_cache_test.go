package query

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"ticketing/internal/text/words"
)

// There are more terms than entries, and some differ only beyond the length that an entry holds.
func TestTermCacheKeepsTermsApart(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	index := newMemIndex()
	want := map[string][]uint32{}
	for n := range uint32(30_000) {
		term := strings.Repeat("a", 1+random.IntN(30)) + strconv.Itoa(random.IntN(300))
		index.key = append(index.key[:0], term...)
		index.addPosting(n)
		want[term] = append(want[term], n)
	}

	for term, docs := range want {
		if got := index.matching(words.Term{Text: term}); !slices.Equal(got, docs) {
			t.Fatalf("%s: got %v, want %v", term, got, docs)
		}
	}
}
