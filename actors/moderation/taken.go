package moderation

import (
	"time"

	"ticketing"
	"ticketing/runtime/shard"
)

// takenDownReason is what the author of a revision reads that waits for a person because one took an earlier text down.
const takenDownReason = "A moderator took an earlier version down, so a person has to check this one first."

// takenDown reports whether the last word that people have said about the earlier revisions of an item is that they are
// not published.
func takenDown(tx *shard.Tx, author, subject ticketing.ID, rev uint32) (down bool) {
	var last time.Time
	scanDecisions(tx, author, subject, func(_ shard.Key, one *ticketing.Decision) {
		if !one.By.IsZero() && one.Rev < rev && !one.At.Before(last) {
			last, down = one.At, one.Status == ticketing.Rejected
		}
	})
	return down
}

// unread reports whether the text before a revision still waits for a person because an earlier one was taken down.
func unread(tx *shard.Tx, author, subject ticketing.ID, rev uint32) (waits bool) {
	for _, one := range standing(tx, author, subject) {
		if one.Rev < rev {
			waits = one.Status == ticketing.Held && one.Reason == takenDownReason
		}
	}
	return waits
}

// await makes a decision one that a person has to make, if the rules alone would publish what somebody has taken down,
// with or without changes.
func await(tx *shard.Tx, d *ticketing.Decision, item *ticketing.Item) {
	if d.Rev > 1 && d.Status == ticketing.Approved &&
		(takenDown(tx, d.Author, d.Subject, d.Rev) || unread(tx, d.Author, d.Subject, d.Rev)) {
		d.Status, d.Reason, d.Post = ticketing.Held, takenDownReason, item.Post
	}
}

// settle has a person look at what the rules have approved of an item since somebody took it down: an event of theirs
// may come after the judgement of a later text. What waits goes on waiting when they take their word back: it has a
// ticket, and nobody has read it yet.
func settle(tx *shard.Tx, author, subject ticketing.ID) {
	for _, d := range standing(tx, author, subject) {
		was := d.Status
		if !d.By.IsZero() || was != ticketing.Approved || !takenDown(tx, author, subject, d.Rev) {
			continue
		}
		d.Status, d.Reason = ticketing.Held, takenDownReason
		d.Ticket, d.Told = d.ID, tx.Now()
		tx.Put(decisionKey(author, subject, d.Rev, 0), &d)
		recount(tx, &d, was)
		var e storedEvidence
		tx.Get(evidenceKey(d.ID), &e)
		tx.Emit(&ticketing.Moderated{Decision: d, Text: e.brief()})
	}
}
