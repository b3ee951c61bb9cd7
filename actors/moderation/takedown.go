package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// decisionsBeforeApprovedEdit returns the decisions about earlier revisions if d is the rules' approval of an edit, or
// else nil.
func decisionsBeforeApprovedEdit(tx *shard.Tx, d *domain.Decision) (earlier []domain.Decision) {
	first := d.Rev == 0 || (d.Rev == 1 && d.Kind != domain.KindText) // external content may count from 0
	if first || d.Status != domain.Approved || d.ByPerson() || d.InTrial() {
		return nil
	}
	scanDecisions(tx, d.Author, d.Subject, func(_ shard.Key, one *domain.Decision) {
		if one.Rev < d.Rev {
			earlier = append(earlier, *one)
		}
	})
	return earlier
}

// editReviewReason returns why an edit that the rules have approved needs a review, or ReasonNone. earlier holds the
// decisions about the previous revisions. Rules cannot know what a moderator objected to, so an author's edit needs a
// review while a moderator's removal or edit is in effect (see [domain.TakenDown]). Any edit, even a moderator's, needs
// a review if the previous decision is a removal or a hold because of one, or if reports or a bulk action still hide
// the item (see [unreviewedHiding]).
func editReviewReason(d *domain.Decision, earlier []domain.Decision) domain.ReasonCode {
	if len(earlier) == 0 {
		return domain.ReasonNone
	}

	last := &earlier[len(earlier)-1]
	taken := domain.TakenDown(earlier, d.Rev)
	hidden := unreviewedHiding(earlier)
	switch code := last.ReasonCode(); {
	case last.Status == domain.Held && code == domain.ReasonTakenDown: // even if the removal has been undone
		return code
	case hidden != domain.ReasonNone:
		return hidden // an edit must not undo the hiding
	case taken == nil:
		return domain.ReasonNone
	case taken.Editor == nil && (d.Editor == nil || taken == last):
		return domain.ReasonTakenDown
	case d.Editor == nil:
		return domain.ReasonAmended
	}
	return domain.ReasonNone
}

// unreviewedHiding returns the reason for which reports or a bulk action have hidden an item, given its decisions from
// oldest to newest. It returns ReasonNone if they have not, or if the item has been reviewed or published since. An
// edit that the rules stop changes nothing.
func unreviewedHiding(decisions []domain.Decision) domain.ReasonCode {
	for i := range slices.Backward(decisions) {
		d := &decisions[i]
		switch code := d.ReasonCode(); {
		case d.Status == domain.Held && (code == domain.ReasonHiddenByReports || code == domain.ReasonBulkHold):
			return code
		case d.Status == domain.Approved || d.ByPerson():
			return domain.ReasonNone
		}
	}
	return domain.ReasonNone
}

// holdReportedEdit holds a revision that a report has brought if a moderator's removal of an earlier one is in effect,
// and reports whether it did. A late report with a slightly different text would otherwise publish the item again.
func holdReportedEdit(tx *shard.Tx, d *domain.Decision) bool {
	if domain.TakenDown(decisionsBeforeApprovedEdit(tx, d), d.Rev) == nil {
		return false
	}

	hold(d, domain.ReasonTakenDown, domain.ID{})
	return true
}

// holdEditsAfterRemoval runs after a human decision about an item, which can arrive after the rules have approved a
// later edit. It overwrites each approval that now has an [editReviewReason] with a hold, and announces it. An undo
// does not release these edits: each has a ticket that nobody has reviewed. Unlike [holdIfRemovedBefore], it does not
// check whether the author's account is deleted, because these edits are already published.
func holdEditsAfterRemoval(tx *shard.Tx, author, subject domain.ID) {
	for _, d := range standingDecisions(tx, author, subject) {
		reason := editReviewReason(&d, decisionsBeforeApprovedEdit(tx, &d))
		if reason == domain.ReasonNone {
			continue
		}

		hold(&d, reason, d.Post)
		markLate(tx, &d)
		tx.Put(keyOf(&d), &d)
		recount(tx, &d, domain.Approved)

		var e storedEvidence
		tx.Get(evidenceKey(d.ID), &e)
		tx.Emit(&domain.Moderated{Decision: d, Text: e.externalSummary()})
	}
}
