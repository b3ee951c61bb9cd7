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
