package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A moderator's decision arrives through the log of tickets, so it can overtake the event that creates its comment. The
// automatic decision must then not open a ticket. Searching for such an early decision takes a range scan, which gets
// slower as the database grows, so each slot has a marker that rules it out for nearly all comments.

// tableEarly holds the markers: slot → the ID time, in milliseconds, of the newest comment with an early decision.
const tableEarly = 'A'

func earlyKey(author domain.ID) shard.Key { return shard.KeyAt(tableEarly, author.Slot()) }

// markEarly raises the slot's marker for a moderator's decision that precedes the automatic one. The marker holds
// no personal data.
func markEarly(tx *shard.Tx, d *domain.Decision) {
	if d.Kind == domain.KindComment && !markedEarly(tx, d.Author, d.Subject) &&
		!tx.Has(decisionKey(d.Author, d.Subject, 1, 0)) {
		tx.Put(earlyKey(d.Author), d.Subject.Time().UnixMilli())
	}
}

// markedEarly reports whether a comment may have an early decision.
func markedEarly(tx *shard.Tx, author, comment domain.ID) bool {
	var latest int64
	return tx.Get(earlyKey(author), &latest) && comment.Time().UnixMilli() <= latest
}

// surelyUndecided reports whether nothing can have been decided about a new comment whose event arrives in order. A
// comment from before format 6 has no epoch, and an older release may have decided about it without a marker. If the
// comment is from an earlier epoch, the tickets service may know a decision that a recovery lost here.
func surelyUndecided(tx *shard.Tx, e *domain.CommentCreated) bool {
	return e.Epoch == tx.Epoch() && !markedEarly(tx, e.Comment.Author.ID, e.Comment.ID)
}
