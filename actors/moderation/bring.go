package moderation

import (
	"ticketing"
	"ticketing/runtime/shard"
)

// bring records what was decided about an item before it was imported, as the word of the person who did that. It takes
// the place of the rules' decision, so they are not asked; of a deleted item there is nothing to decide.
func bring(tx *shard.Tx, item *ticketing.Item, was *ticketing.Content, by ticketing.ID) {
	key := decisionKey(item.Author.ID, item.ID, item.Rev, 0)
	if was.Deleted || tx.Has(key) {
		return
	}
	d := &ticketing.Decision{Kind: item.Kind, Subject: item.ID, Rev: item.Rev, Author: item.Author.ID,
		Status: was.Status, Reason: was.Reason, By: by, At: tx.At(), Space: item.Space}
	if d.Status != ticketing.Approved {
		d.Post = item.Post
	}
	d.ID = decisionID(item.Author.ID.Slot(), item.ID, item.Rev, 0, d.At)
	var counts ticketing.Counts
	counted := countsKey(item.Space, item.Author.ID)
	tx.Get(counted, &counts)
	count(&counts, d.Status)
	tx.Put(counted, &counts)
	tx.Put(key, d)
	keep(tx, d.ID, item, nil, nil)
}
