package hooks

import (
	"encoding/binary"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// tidyMost is how many events are dropped at a time.
const tidyMost = 1000

func numberIn(k shard.Key) uint64 { return binary.BigEndian.Uint64(k[len(k)-8:]) }

// tidy drops events that are too old, and those of webhooks that are gone.
func (s *service) tidy(tx *shard.Tx) (more bool) {
	left := tidyMost
	tx.Scan(at(tableSpool), func(k shard.Key, decode func(any)) bool {
		var id domain.ID
		copy(id[:], k[len(k)-len(id):])
		var spool domain.WebhookSpool
		decode(&spool)
		gone := !tx.Has(webhookKey(id))
		before := spool.First
		for ; left > 0 && spool.First <= spool.Last; spool.First++ {
			var e domain.WebhookEvent
			tx.Get(eventKey(id, spool.First), &e)
			if !gone && tx.Now().Sub(e.Spooled) < domain.WebhookEventLife {
				break
			}
			forget(tx, id, spool.First)
			left--
		}
		if old := spool.First - 1; spool.Done < old { // they have waited for too long
			spool.Dropped, spool.DroppedAt, spool.Done = spool.Dropped+old-spool.Done, tx.At(), old
		}
		switch {
		case gone && spool.First > spool.Last:
			tx.Delete(k)
		case spool.First != before:
			tx.Put(k, &spool)
		}
		return left > 0
	})
	return left == 0
}
