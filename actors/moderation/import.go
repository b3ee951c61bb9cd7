package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// recordImportedDecision stores an imported revision's status as its first decision, attributed to the user by, who ran
// the import. The rules do not run. A deleted item gets no decision, and an item that was awaiting approval gets a
// ticket.
func recordImportedDecision(tx *shard.Tx, item *domain.Item, was *domain.Content, by domain.ID) {
	key := firstDecisionKey(item)
	if was.Deleted || tx.Has(key) {
		return
	}

	d := &domain.Decision{
		Kind:    item.Kind,
		Subject: item.ID,
		Rev:     item.Rev,
		Author:  item.Author.ID,
		Status:  was.Status,
		Reason:  was.Reason,
		By:      by,
		At:      tx.At(),
		Space:   item.Space,
	}
	if d.Status != domain.Approved {
		d.Post = item.Post
	}
	if d.Status == domain.Held {
		d.By = domain.ID{} // nobody has reviewed it
	}
	d.ID = decisionID(item.Author.ID.Slot(), item.ID, item.Rev, 0, d.At)

	countImportedItem(tx, item, d.Status)

	write := func() {
		tx.Put(key, d)
		storeEvidence(tx, d.ID, item, nil, nil)
	}
	if item.Rev == 1 {
		writeNewItem(tx, d, write)
	} else {
		write()
	}

	if d.Status == domain.Held || previouslyHeld(tx, item) { // the event opens a ticket, or supersedes the open one
		e := domain.Moderated{Decision: *d}
		e.Decision.Post = item.Post
		tx.Emit(&e)
	}
}

// previouslyHeld reports whether the revision before this one was held.
func previouslyHeld(tx *shard.Tx, item *domain.Item) bool {
	var d domain.Decision
	return item.Rev > 1 && tx.Get(decisionKey(item.Author.ID, item.ID, item.Rev-1, 0), &d) && d.Status == domain.Held
}
