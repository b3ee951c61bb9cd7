package query

import (
	"bytes"
	"fmt"
	"sync"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
)

func purgeSearch(t *testing.T, p *Projection) {
	t.Helper()
	if err := p.PurgeSearch(t.Context()); err != nil {
		t.Error(err)
	}
}

// indexHas reports whether a term of the search index contains the word, in memory or in a segment.
func indexHas(t *testing.T, p *Projection, word string) (found bool) {
	t.Helper()
	err := p.scan([]byte{kindWords}, func(k, v []byte) error {
		found = found || bytes.Contains(k, []byte(word)) || bytes.Contains(v, []byte(word))
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}

	for term := range p.index.words {
		found = found || bytes.Contains([]byte(term), []byte(word))
	}
	return found
}

func TestPurgeRemovesWordsOfDeletedItems(t *testing.T) {
	for _, segment := range []int{1, 3, 100} {
		t.Run(fmt.Sprint("segments of ", segment), func(t *testing.T) {
			p := openEmpty(t, WithSegment(segment))
			purgeAndWant := func(want bool, words ...string) {
				t.Helper()
				purgeSearch(t, p)
				for _, word := range words {
					if got := indexHas(t, p, word); got != want {
						t.Errorf("the index has %q: %v, want %v", word, got, want)
					}
				}
			}

			push(t, p, fromPosts, &domain.PostCreated{Post: thePost("walnut", content(1, 1, domain.Approved, 1))})
			push(t, p, fromComments, created("zucchini walnut", 1), judged(1, 2, domain.Approved))
			push(t, p, fromComments, edited("quince", "zucchini walnut", 2, 3, 1), judged(2, 4, domain.Held))
			purgeAndWant(true, "walnut", "zucchini", "quince")

			push(t, p, fromComments, deleted(5))
			purgeAndWant(false, "zucchini", "quince")
			if got := foundTitles(t, p, "waln", domain.SearchNewest); len(got) != 1 {
				t.Errorf("the search finds %q, want the post", got)
			}

			gone := thePost("", content(1, 2, domain.Approved, 0))
			gone.Deleted = true
			push(t, p, fromPosts, &domain.PostDeleted{Post: gone})
			p = reopen(t, p) // like data from a release that did not purge
			purgeAndWant(false, "walnut")
		})
	}
}

func TestPurgeChangesNoAnswer(t *testing.T) {
	for seed := range uint64(shortrun.Size(12, 2)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			w := newWorld(2000 + seed)
			p := openEmpty(t, WithSegment(5+int(seed)%4*60))
			for range 8 {
				w.play(70)
				var purge sync.WaitGroup
				purge.Go(func() { purgeSearch(t, p) })
				w.catchUp(t, p, 1<<20)
				purge.Wait()
			}

			purgeSearch(t, p)
			compare(t, "purged", answersOf(t, w, p, 5), w.expected())
			compare(t, "opened again", answersOf(t, w, reopen(t, p), 5), w.expected())
		})
	}
}
