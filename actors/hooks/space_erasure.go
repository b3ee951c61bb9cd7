package hooks

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// EraseSpace erases the events about a deleted space's external content and authors, which webhooks for all spaces have
// queued too. It returns their number. The events about posts and comments lose their reasons when those are deleted.
func (c Client) EraseSpace(ctx context.Context, slug string) (int, error) {
	return system.EraseSpace(ctx, c.sys, Name, slug, system.EraseOps{Find: opSpaceEvents, Erase: opEraseEvents})
}

func spaceEvents(v *shard.View, q *shard.SpaceScan) (shard.FoundKeys, error) {
	return v.FindKeys(q.From, func(k shard.Key, decode func(any)) bool {
		if k.Table() != tableEvent {
			return false
		}

		var e domain.WebhookEvent
		decode(&e)
		return e.Space == q.Space && e.Outside != nil && !announcesDeletion(&e)
	}), nil
}

func eraseEvents(tx *shard.Tx, c *shard.EraseKeys) (struct{}, error) {
	for _, k := range c.Keys {
		eraseEvent(tx, k)
	}
	return struct{}{}, nil
}
