package hooks

import (
	"math"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// A numbering maps the consecutive positions in a spool to the event numbers that clients see. The two are equal until
// a restore or a recovery loses the newest events. A client may already have processed those, and would skip new events
// with the same numbers. The numbers therefore jump ahead in each new epoch.
type numbering []numberJump

// A numberJump is the first event of an epoch.
type numberJump struct {
	Epoch    uint64 `cbor:"1,keyasint"`
	Position uint64 `cbor:"2,keyasint"`
	Number   uint64 `cbor:"3,keyasint"`
}

func numberingKey(webhook domain.ID) shard.Key { return at(tableNumbering, webhook[:]) }

func numberingOf(v *shard.View, webhook domain.ID) (n numbering) {
	v.Get(numberingKey(webhook), &n)
	return n
}

// number returns the number of the event at a position.
func (n numbering) number(position uint64) uint64 {
	for _, jump := range slices.Backward(n) {
		if position >= jump.Position {
			return jump.Number + (position - jump.Position)
		}
	}
	return position
}

// position returns the last position whose number is at most the given one.
func (n numbering) position(number uint64) uint64 {
	last := uint64(math.MaxUint64)
	for _, jump := range slices.Backward(n) {
		if number >= jump.Number {
			return min(last, jump.Position+(number-jump.Number))
		}
		last = jump.Position - 1
	}
	return min(last, number)
}

// storesJumps reports whether the cluster was restored or recovered.
func storesJumps(tx *shard.Tx) bool { return tx.Epoch() > 1 }

// startNumbering lets a new webhook count from 1 in any epoch.
func startNumbering(tx *shard.Tx, webhook domain.ID) {
	if storesJumps(tx) {
		tx.Put(numberingKey(webhook), &numbering{{Epoch: tx.Epoch(), Position: 1, Number: 1}})
	}
}

// assignNumber returns the number of a new event. An epoch starts at the time in microseconds, which grows faster than
// any spool, and is still exact in JavaScript.
func assignNumber(tx *shard.Tx, webhook domain.ID, position uint64) uint64 {
	if !storesJumps(tx) {
		return position
	}

	n := numberingOf(&tx.View, webhook)
	if len(n) == 0 || n[len(n)-1].Epoch != tx.Epoch() {
		number := max(uint64(tx.Latest().UnixMicro()), n.number(position))
		n = append(n, numberJump{Epoch: tx.Epoch(), Position: position, Number: number})
		tx.Put(numberingKey(webhook), &n)
	}
	return n.number(position)
}

// events is [service.spooledEvents] for clients: the query and the entries have numbers instead of positions.
func (s *service) events(v *shard.View, q *domain.ListWebhookEvents) ([]domain.WebhookEntry, error) {
	n := numberingOf(v, q.ID)
	byPosition := *q
	switch {
	case !q.Newest:
		byPosition.From = n.position(q.From)
	case q.From > 0:
		byPosition.From = n.position(q.From-1) + 1
	}

	entries, err := s.spooledEvents(v, &byPosition)
	for i := range entries {
		entries[i].Number = n.number(entries[i].Number)
	}
	return entries, err
}
