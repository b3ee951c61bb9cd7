package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// restoreDecisions records the decisions that an item had on the server that exported it. If none is about the current
// revision, or r is nil, the item's status is recorded as for any import.
func restoreDecisions(tx *shard.Tx, item *domain.Item, content *domain.Content, by domain.ID, r *domain.Restored) {
	if r == nil || content.Deleted || tx.Has(decisionKey(item.Author.ID, item.ID, item.Rev, 0)) {
		bring(tx, item, content, by)
		return
	}
	var last domain.Decision
	var number uint16
	for _, d := range r.Decisions {
		if number++; d.Rev != last.Rev {
			number = 0
		}
		putRestored(tx, item, &d, number)
		last = d
	}
	if last.Rev != item.Rev {
		bring(tx, item, content, by)
		return
	}
	tx.Get(countsKey(item.Space, item.Author.ID), &item.Counts)
	countItem(tx, item, content.Status)
	if content.Status == domain.Held { // the event opens a ticket
		last.Status, last.By, last.Post = domain.Held, domain.ID{}, item.Post
		tx.Emit(&domain.Moderated{Decision: last})
	}
}

// putRestored completes and stores a decision. An export has no earlier texts, so only the current revision gets
// evidence.
func putRestored(tx *shard.Tx, item *domain.Item, d *domain.Decision, number uint16) {
	d.Kind, d.Subject, d.Author, d.Space = item.Kind, item.ID, item.Author.ID, item.Space
	if d.Status != domain.Approved {
		d.Post = item.Post
	}
	d.ID = decisionID(d.Author.Slot(), d.Subject, d.Rev, number, d.At)
	key := decisionKey(d.Author, d.Subject, d.Rev, number)
	tx.Put(key, d)
	if d.Rev == item.Rev && number == 0 {
		keep(tx, d.ID, item, nil, nil)
	} else {
		tx.Put(personKey(d.ID), key)
	}
}
