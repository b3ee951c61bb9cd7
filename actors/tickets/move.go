package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// itemMoved transfers the tickets about a post or comment to its new space. Closed tickets move too, because undoing
// one
// changes the item. A raid's ticket is about many items, and stays.
func itemMoved(tx *shard.Tx, _ *domain.Event, e *domain.ItemMoved) error {
	scanAbout(tx, e.Author, e.Subject, func(t *domain.Ticket) {
		if t.Space != e.Space && t.Raid == nil && !t.Erased {
			t.Space = e.Space
			unclaim(t) // the claimant may not moderate the new space
			saveAndEmit(tx, t)
		}
	})
	return nil
}
