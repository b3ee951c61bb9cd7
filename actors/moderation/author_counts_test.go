package moderation

import (
	"testing"

	"ticketing/domain"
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
	h.countsAre(h.ann.ID, domain.Counts{Approved: 1})
}
