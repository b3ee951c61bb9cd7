package posts

import (
	"ticketing"
	"ticketing/runtime/shard"
)

// taken is what everybody could read until a person took it away by a ticket. If they take that back, it is shown
// again, also beside a newer text that waits.
type taken struct {
	Ticket  ticketing.ID `cbor:"1,keyasint"`
	Rev     uint32       `cbor:"2,keyasint"`
	Title   string       `cbor:"3,keyasint"`
	Body    string       `cbor:"4,keyasint"`
	Amended bool         `cbor:"5,keyasint,omitempty"`
}

func takenKey(id ticketing.ID) shard.Key { return shard.KeyOf(tableTaken, id) }

// setAside keeps what everybody reads of a post, which a person is about to take away.
func setAside(tx *shard.Tx, p *ticketing.Post, ticket ticketing.ID) {
	if seen, ok := p.Public(); ok && !ticket.IsZero() && tx.Format() >= ticketing.RemovalFormat {
		tx.Put(takenKey(p.ID), &taken{ticket, seen.Rev, seen.Title, seen.Body, seen.Amendment != nil})
	}
}

// bringBack shows what a person took away and has given back, and reports whether it did. A text that the post still
// has needs only the decision.
func bringBack(tx *shard.Tx, p *ticketing.Post, e *ticketing.Moderated) bool {
	var t taken
	if !e.Undone || !tx.Get(takenKey(p.ID), &t) || t.Ticket != e.Decision.Ticket {
		return false
	}
	tx.Delete(takenKey(p.ID))
	if p.Deleted || p.ShownRev != 0 || t.Rev == p.Rev {
		return false
	}
	p.ShownTitle, p.ShownBody = t.Title, t.Body
	p.Restore(t.Rev, t.Amended, e.Decision.Told)
	return true
}
