package comments

import (
	"ticketing"
	"ticketing/runtime/shard"
)

// taken is what everybody could read until a person took it away by a ticket. If they take that back, it is shown
// again, also beside a newer text that waits.
type taken struct {
	Ticket  ticketing.ID `cbor:"1,keyasint"`
	Rev     uint32       `cbor:"2,keyasint"`
	Text    string       `cbor:"3,keyasint"`
	Amended bool         `cbor:"4,keyasint,omitempty"`
}

func takenKey(id ticketing.ID) shard.Key { return shard.KeyOf(tableTaken, id) }

// setAside keeps what everybody reads of a comment, which a person is about to take away.
func setAside(tx *shard.Tx, c *ticketing.Comment, ticket ticketing.ID) {
	if seen, ok := c.Public(); ok && !ticket.IsZero() && tx.Format() >= ticketing.RemovalFormat {
		tx.Put(takenKey(c.ID), &taken{ticket, seen.Rev, seen.Text, seen.Amendment != nil})
	}
}

// bringBack shows what a person took away and has given back, and reports whether it did. A text that the comment still
// has needs only the decision.
func bringBack(tx *shard.Tx, c *ticketing.Comment, e *ticketing.Moderated) bool {
	var t taken
	if !e.Undone || !tx.Get(takenKey(c.ID), &t) || t.Ticket != e.Decision.Ticket {
		return false
	}
	tx.Delete(takenKey(c.ID))
	if c.Deleted || c.ShownRev != 0 || t.Rev == c.Rev {
		return false
	}
	c.ShownText = t.Text
	c.Restore(t.Rev, t.Amended, e.Decision.Told)
	return true
}
