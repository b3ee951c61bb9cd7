package moderation

import (
	"testing"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/test/testutil/hosttest"
)

func TestModeratorsEditIsNotCountedAfterAQuarantine(t *testing.T) {
	h := newHistory(t)
	h.rules(quarantinedRule())
	h.write(2, byMia, "It could not be checked automatically.")

	h.rules(rule("skipped", hosttest.ApproveAll, ""))
	h.judgeAgain()
	h.decisionsAre(&h.first, []string{"1 approved", "2 approved"})
	h.countsAre(h.ann.ID, domain.Counts{Approved: 1})
}

func TestModeratorsEditIsNotCountedAfterARemoval(t *testing.T) {
	h := newHistory(t)
	h.write(2, byMia, "")

	h.remove(h.first, "No.")
	h.decisionsAre(&h.first, []string{"1 approved", "1 rejected", "2 held"})
	h.countsAre(h.ann.ID, domain.Counts{})
}

func TestCountsOfAnEarlierReleaseAreRebuilt(t *testing.T) {
	w := newLenientWorld(t)
	ann := w.author(0)
	h := &history{world: w, t: t, ann: ann, first: w.comment(ann, "Buy my book.")}
	h.say(domain.TicketReport, 1, domain.OutcomeReject, 1, "1 approved", "1 rejected")
	w.inTx(ann.ID.Slot(), func(tx *shard.Tx) { // before format 10, the rejection left the approval counted
		tx.Put(countsKey("", ann.ID), &domain.Counts{Approved: 1})
	})
	h.countsAre(ann.ID, domain.Counts{Approved: 1})

	seen, err := w.Seen(t.Context(), w.comment(ann, "Hello again.").ID)
	if err != nil || seen.Counts != (domain.Counts{}) {
		t.Errorf("the rules saw %+v: %v", seen.Counts, err)
	}
	h.countsAre(ann.ID, domain.Counts{Approved: 1})
}
