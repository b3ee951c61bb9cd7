package comments

import (
	"cmp"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// takedown is the published text that a decision removed or replaced. Undoing the decision publishes it again,
// even if a newer revision is waiting for review.
type takedown struct {
	Ticket  domain.ID `cbor:"1,keyasint"`
	Rev     uint32    `cbor:"2,keyasint"`
	Text    string    `cbor:"3,keyasint"`
	Amended bool      `cbor:"4,keyasint,omitempty"`

	Images *domain.Images `cbor:"250,keyasint,omitempty"`
}

func takenKey(id domain.ID) shard.Key { return shard.KeyOf(tableTaken, id) }

// setAside keeps what everybody reads of a comment, which a person is about to take away.
func setAside(tx *shard.Tx, c *domain.Comment, ticket domain.ID) {
	if seen, ok := c.Public(); ok && !ticket.IsZero() && tx.Format() >= domain.RemovalFormat {
		tx.Put(takenKey(c.ID), &takedown{ticket, seen.Rev, seen.Text, seen.Amendment != nil, seen.Images})
	}
}

// bringBack shows what a person took away and has given back, and reports whether it did. A text that the comment still
// has needs only the decision.
func bringBack(tx *shard.Tx, c *domain.Comment, e *domain.Moderated) bool {
	var t takedown
	if !e.Undone || !tx.Get(takenKey(c.ID), &t) || t.Ticket != e.Decision.Ticket {
		return false
	}
	tx.Delete(takenKey(c.ID))
	if c.Deleted || c.ShownRev != 0 || t.Rev == c.Rev {
		return false
	}
	c.ShownText, c.ShownImages = t.Text, t.Images
	c.Restore(t.Rev, t.Amended, e.Decision.Told)
	return true
}

// replaced keeps the earlier revision that readers saw until a moderator or a recall published an edit, and shows it
// again when that decision is undone. It reports whether it did the latter.
func replaced(tx *shard.Tx, c *domain.Comment, e *domain.Moderated) bool {
	var t takedown
	switch cause := cmp.Or(e.Recall, e.Decision.Ticket); {
	case !c.Awaits(&e.Decision):
	case e.Undone && (c.ShownRev != c.Rev || e.Decision.Status == domain.Approved): // bringBack applies
	case !e.Undone && e.Decision.Status == domain.Approved:
		if !c.ReviewedAt.IsZero() && e.Recall.IsZero() {
			tx.Delete(takenKey(c.ID))
		}
		if c.ShownRev != c.Rev {
			setAside(tx, c, cause)
		}
	case e.Undone && tx.Get(takenKey(c.ID), &t) && t.Ticket == cause && t.Rev != c.Rev:
		tx.Delete(takenKey(c.ID))
		c.ShownText, c.ShownImages = t.Text, t.Images
		c.Restore(t.Rev, t.Amended, e.Decision.Told)
		return true
	}
	return false
}
