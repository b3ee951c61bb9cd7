package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// What the author of a revision reads that waits for a person because one took something away from an earlier text.
const (
	takenDownReason = "A moderator took an earlier version down, so a person has to check this one first."
	amendedReason   = "A moderator edited an earlier version, so a person has to check this one first."
)

// waits says why a revision that the rules have approved needs a person, "" if it does not. Rules cannot know what a
// person objected to, so they never publish what the author writes afterwards. A moderator's own edit waits only where
// it would publish what is down or unread.
func waits(tx *shard.Tx, d *domain.Decision) (reason string) {
	first := d.Rev == 0 || d.Rev == 1 && d.Kind != domain.KindText // external content may count from 0
	if first || d.Status != domain.Approved || !d.By.IsZero() || d.InTrial() {
		return ""
	}
	var earlier []domain.Decision
	scanDecisions(tx, d.Author, d.Subject, func(_ shard.Key, one *domain.Decision) {
		if one.Rev < d.Rev {
			earlier = append(earlier, *one)
		}
	})
	if len(earlier) == 0 {
		return ""
	}
	last, taken := &earlier[len(earlier)-1], domain.TakenDown(earlier, d.Rev)
	switch {
	case staysUnpublished(&tx.View, last): // a moderator's edit must not publish it either
		return deletedAccountReason
	case last.Status == domain.Held && last.Reason == takenDownReason: // also if that was undone since
		return takenDownReason
	case last.Status == domain.Held && (last.Reason == domain.HiddenByReportsReason || last.Reason == bulkHeldReason):
		return last.Reason // an edit must not undo the hiding
	case taken == nil:
		return ""
	case taken.Editor == nil && (d.Editor == nil || taken == last):
		return takenDownReason
	case d.Editor == nil:
		return amendedReason
	}
	return ""
}

// await makes a decision one that a person has to make, if the rules alone would publish what somebody has taken down,
// with or without changes, or a copy of it.
func await(tx *shard.Tx, d *domain.Decision, item *domain.Item) {
	reason := waits(tx, d)
	if reason == "" && d.Status == domain.Approved && d.Editor == nil && repeatsRemoved(tx, item) {
		reason = removedCopyReason
	}
	if reason != "" {
		d.Status, d.Reason, d.Post, d.Review = domain.Held, reason, item.Post, false
	}
}

// settle has a person look at what the rules have approved of an item since somebody took it down: an event of theirs
// may come after the judgement of a later text. What waits goes on waiting when they take their word back: it has a
// ticket, and nobody has read it yet.
func settle(tx *shard.Tx, author, subject domain.ID) {
	for _, d := range standing(tx, author, subject) {
		reason := waits(tx, &d)
		if reason == "" {
			continue
		}
		d.Status, d.Reason, d.Review = domain.Held, reason, false
		d.Ticket, d.Told = d.ID, tx.Now()
		tx.Put(keyOf(&d), &d)
		recount(tx, &d, domain.Approved)
		var e storedEvidence
		tx.Get(evidenceKey(d.ID), &e)
		tx.Emit(&domain.Moderated{Decision: d, Text: e.brief()})
	}
}
