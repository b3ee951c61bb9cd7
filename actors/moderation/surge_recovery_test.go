package moderation

import (
	"testing"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// After a recovery, a shard can have a copy of fallbacks that shard 0 has lost.
func TestFallbacksFromBeforeARecoveryAreReplaced(t *testing.T) {
	w := newWorld(t)
	w.rules(wordRule("bad", "reject", "apple"))
	rule := configurationOf(&w.applesAre(domain.Rejected).Rules[0])
	lost := &copyFallbacks{Home: w.firstSlot(1), Fallbacks: fallbacks{Version: 7, Rules: []fallback{{Rule: rule}}}}
	_, _, err := system.Command[struct{}](t.Context(), w.Client.sys, Name, lost.Home, opTakeFallbacks, lost)
	ok(0, err)
	if d := w.comment(w.author(1), "an apple"); d.Status != domain.Held {
		t.Fatalf("the copy is not in effect: %s", d.Status)
	}
	ok(0, w.CheckSurges(t.Context()))
	w.applesAre(domain.Rejected)
}
