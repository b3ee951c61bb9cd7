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

// replacedKey is the row of a text that an approved edit replaced. It is separate from takenKey, so that removing the
// edit does not overwrite it.
func replacedKey(id domain.ID) shard.Key {
	return shard.KeyOf(tableReplaced, id)
}

// saveTakedown saves the published text of a comment before a decision removes it.
func saveTakedown(tx *shard.Tx, c *domain.Comment, ticket domain.ID) {
	savePublished(tx, takenKey(c.ID), c, ticket)
}

func savePublished(tx *shard.Tx, row shard.Key, c *domain.Comment, ticket domain.ID) {
	if seen, ok := c.Public(); ok && !ticket.IsZero() {
		tx.Put(row, &takedown{ticket, seen.Rev, seen.Text, seen.Amendment != nil, seen.Images})
	}
}

// undoTakedown republishes an older revision after its takedown is undone, and reports whether it did. The current
// revision needs no restoring, because the decision alone publishes it.
func undoTakedown(tx *shard.Tx, c *domain.Comment, e *domain.Moderated) bool {
	if !e.Undone {
		return false
	}

	var t takedown
	if !tx.Get(takenKey(c.ID), &t) || t.Ticket != e.Decision.Ticket {
		return false
	}
	tx.Delete(takenKey(c.ID))
	if c.Deleted || c.ShownRev != 0 || t.Rev == c.Rev {
		return false
	}
	c.ShownText = t.Text
	c.ShownImages = t.Images
	c.Restore(t.Rev, t.Amended, e.Decision.Told)
	return true
}

// replaced keeps the earlier revision that readers saw until a moderator or a recall published an edit, and shows it
// again when that decision is undone. It reports whether it did the latter.
func replaced(tx *shard.Tx, c *domain.Comment, e *domain.Moderated) bool {
	switch cause := cmp.Or(e.Recall, e.Decision.Ticket); {
	case !c.Awaits(&e.Decision):
	case !e.Undone && e.Decision.Status == domain.Approved:
		if !c.ReviewedAt.IsZero() && e.Recall.IsZero() {
			tx.Delete(takenKey(c.ID))
		}
		if c.ShownRev != c.Rev {
			savePublished(tx, replacedKey(c.ID), c, cause)
		}
	case !e.Undone || e.Decision.Status == domain.Approved:
	case c.ShownRev == c.Rev:
		t, ok := takeReplaced(tx, c, cause)
		if ok {
			c.ShownText = t.Text
			c.ShownImages = t.Images
			c.Restore(t.Rev, t.Amended, e.Decision.Told)
		}
		return ok
	default: // if the edit was removed since, undoing that removal must show the earlier revision instead
		var removal takedown
		if tx.Get(takenKey(c.ID), &removal) && removal.Rev == c.Rev && removal.Ticket != cause {
			if t, ok := takeReplaced(tx, c, cause); ok {
				t.Ticket = removal.Ticket
				tx.Put(takenKey(c.ID), &t)
			}
		}
	}
	return false
}

// takeReplaced deletes and returns the text that a ticket or a recall replaced, whichever format it was saved in.
func takeReplaced(tx *shard.Tx, c *domain.Comment, cause domain.ID) (takedown, bool) {
	for _, row := range []shard.Key{replacedKey(c.ID), takenKey(c.ID)} {
		var t takedown
		if tx.Get(row, &t) && t.Ticket == cause && t.Rev != c.Rev {
			tx.Delete(row)
			return t, true
		}
	}
	return takedown{}, false
}
