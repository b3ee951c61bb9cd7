package posts

import (
	"cmp"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// takedown is the published text that a decision removed or replaced. Undoing the decision publishes it again,
// even if a newer revision is waiting for review.
type takedown struct {
	Ticket  domain.ID   `cbor:"1,keyasint"`
	Rev     uint32      `cbor:"2,keyasint"`
	Title   string      `cbor:"3,keyasint"`
	Body    string      `cbor:"4,keyasint"`
	Amended bool        `cbor:"5,keyasint,omitempty"`
	Tags    domain.Tags `cbor:"6,keyasint,omitempty"`

	Images *domain.Images `cbor:"250,keyasint,omitempty"`
}

func (t *takedown) fields() domain.PublicFields {
	return domain.PublicFields{Title: t.Title, Text: t.Body, Tags: t.Tags, Images: t.Images}
}

func takenKey(id domain.ID) shard.Key { return shard.KeyOf(tableTaken, id) }

// replacedKey is the row of a text that an approved edit replaced. It is separate from takenKey, so that removing the
// edit does not overwrite it.
func replacedKey(id domain.ID) shard.Key {
	return shard.KeyOf(tableReplaced, id)
}

// saveTakedown saves the published text of a post before a decision removes it.
func saveTakedown(tx *shard.Tx, p *domain.Post, ticket domain.ID) {
	savePublished(tx, takenKey(p.ID), p, ticket)
}

func savePublished(tx *shard.Tx, row shard.Key, p *domain.Post, ticket domain.ID) {
	if seen, ok := p.Public(); ok && !ticket.IsZero() {
		tx.Put(row, &takedown{ticket, seen.Rev, seen.Title, seen.Body, seen.Amendment != nil, seen.Tags, seen.Images})
	}
}

// undoTakedown republishes an older revision after its takedown is undone, and reports whether it did. The current
// revision needs no restoring, because the decision alone publishes it.
func undoTakedown(tx *shard.Tx, p *domain.Post, e *domain.Moderated) bool {
	var t takedown
	if !e.Undone || !tx.Get(takenKey(p.ID), &t) || t.Ticket != e.Decision.Ticket {
		return false
	}
	tx.Delete(takenKey(p.ID))
	if p.Deleted || p.ShownRev != 0 || t.Rev == p.Rev {
		return false
	}
	p.SetShownFields(t.fields())
	p.Restore(t.Rev, t.Amended, e.Decision.Told)
	return true
}

// replaced keeps the earlier revision that readers saw until a moderator or a recall published an edit, and shows it
// again when that decision is undone. It reports whether it did the latter.
func replaced(tx *shard.Tx, p *domain.Post, e *domain.Moderated) bool {
	switch cause := cmp.Or(e.Recall, e.Decision.Ticket); {
	case !p.Awaits(&e.Decision):
	case !e.Undone && e.Decision.Status == domain.Approved:
		if !p.ReviewedAt.IsZero() && e.Recall.IsZero() {
			tx.Delete(takenKey(p.ID))
		}
		if p.ShownRev != p.Rev {
			savePublished(tx, replacedKey(p.ID), p, cause)
		}
	case !e.Undone || e.Decision.Status == domain.Approved:
	case p.ShownRev == p.Rev:
		t, ok := takeReplaced(tx, p, cause)
		if ok {
			p.SetShownFields(t.fields())
			p.Restore(t.Rev, t.Amended, e.Decision.Told)
		}
		return ok
	default: // if the edit was removed since, undoing that removal must show the earlier revision instead
		var removal takedown
		if tx.Get(takenKey(p.ID), &removal) && removal.Rev == p.Rev && removal.Ticket != cause {
			if t, ok := takeReplaced(tx, p, cause); ok {
				t.Ticket = removal.Ticket
				tx.Put(takenKey(p.ID), &t)
			}
		}
	}
	return false
}

// takeReplaced deletes and returns the text that a ticket or a recall replaced, whichever format it was saved in.
func takeReplaced(tx *shard.Tx, p *domain.Post, cause domain.ID) (takedown, bool) {
	for _, row := range []shard.Key{replacedKey(p.ID), takenKey(p.ID)} {
		var t takedown
		if tx.Get(row, &t) && t.Ticket == cause && t.Rev != p.Rev {
			tx.Delete(row)
			return t, true
		}
	}
	return takedown{}, false
}
