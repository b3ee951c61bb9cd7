package moderation

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
	"ticketing/runtime/wire"
)

// The scan merges slots, shards and pages into one order, whether it reads locally or from the leader.
func TestRecentCasesAreNewestFirst(t *testing.T) {
	w := newWorld(t)
	w.rules()
	var want []domain.ID
	for i := range 12 {
		w.later(time.Second)
		// These texts are large enough to fill several pages.
		want = append(want, w.comment(w.author(i%3%worldShards), fmt.Sprintf("%*d", 2*recentPageBytes, i)).ID)
	}
	slices.Reverse(want)
	var got []domain.ID
	for c, err := range w.RecentCases(t.Context(), RecentFilter{}) {
		if err != nil {
			t.Fatal(err)
		} else if c != nil {
			got = append(got, c.Was.ID)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%v, want\n%v", got, want)
	}
	q := recentQuery{End: domain.Slots / worldShards, Before: want[0]}
	page, err := system.Query[Page](t.Context(), w.sys, Name, 0, opRecentCases, &q)
	if err != nil || len(page.Cases) != 1 || page.Next != page.Cases[0].Was.ID {
		t.Errorf("the actor should stop after one large case: %d cases, next %v, %v", len(page.Cases), page.Next, err)
	}
}

func TestEvidenceIsSelectedBySpace(t *testing.T) {
	var e storedEvidence
	fill(reflect.ValueOf(&e).Elem())
	r := recentReader{filter: RecentFilter{Space: "chess"}}
	for space, want := range map[string]bool{"chess": true, "chess-2": false, domain.FirstSpace: false} {
		if e.Item.Space = space; r.includes(wire.Marshal(&e)) != want {
			t.Errorf("evidence from %q: included is not %v", space, want)
		}
	}
}

// A page reads each slot and each shard's decisions in one pass, so its work does not grow with the number of cases.
func TestRecentCasesReadInOrder(t *testing.T) {
	w := newWorldWith(t, inTxHandler())
	w.rules()
	const cases = 3_000
	w.commentInBulk(cases)
	w.compactedSize()

	var got []domain.ID
	blocks := w.blockReads(func() {
		for c, err := range w.RecentCases(t.Context(), RecentFilter{Expected: worldShards * cases, AtOnce: true}) {
			if err != nil {
				t.Fatal(err)
			} else if c != nil {
				got = append(got, c.Was.ID)
			}
		}
	})

	if len(got) != cases || !slices.IsSortedFunc(got, newestFirst) {
		t.Errorf("got %d cases, want %d with the newest first", len(got), cases)
	}
	const perSlot = 8 // for the newest evidence, and for the lookup of the author's name
	if blocks > perSlot*domain.Slots/worldShards {
		t.Errorf("%d cases read %d blocks", cases, blocks)
	}
}

func TestQuotesAreLookedUpOnlyWhereTheyCanBe(t *testing.T) {
	lookups := 0
	comments := CommentLookup(func(_, _ domain.ID) domain.Comment {
		lookups++
		return domain.Comment{}
	})

	for _, tc := range []struct {
		name, text string
		legacy     bool
		want       int
	}{
		{"no quote", "Some *herons*.", false, 0},
		{"an omitted quote", "> Herons.\n\nYes.", false, 1},
		{"evidence without its source", "Some herons.", true, 1},
	} {
		c := domain.Comment{Post: domain.NewID(0, noon, 1), Text: tc.text, Content: domain.Content{Format: domain.Markdown}}
		e := storedEvidence{Item: *commentItem(&c, noon)}
		omitQuotes(&e.Item, &c, 1, 0)
		if tc.legacy {
			e.Item.ForgetBody()
		}

		var p evidencePeek
		if err := p.read(wire.Marshal(&e)); err != nil {
			t.Fatal(err)
		}
		lookups = 0
		comments.withQuotes(&p)
		if lookups != tc.want {
			t.Errorf("%s: %d lookups, want %d", tc.name, lookups, tc.want)
		}
	}
}
