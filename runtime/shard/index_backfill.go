package shard

import (
	"bytes"
	"slices"

	"ticketing/domain"
)

// OpBackfill is the code of [Backfill] in every service that has indexes. The reply says whether there is more to do.
const OpBackfill uint16 = 0xff50

// backfillKeys is how many source keys one step reads. Commands wait for a step, which takes a few milliseconds.
const backfillKeys = 256

// Backfill is one step of building a shard's indexes for the data that it has. The shard stores the position with the
// rows, so any node can send the next step.
type Backfill struct {
	domain.Meta `cbor:"1,keyasint"`
	First       domain.Slot `cbor:"2,keyasint"` // the shard's first slot
	End         domain.Slot `cbor:"3,keyasint"` // exclusive
	// Key 4 was a cluster format, and must not be reused.
}

// BackfillHandler returns the operation that a service with [Spec.Indexes] or an erasure index must register.
func BackfillHandler() Handler { return Command(OpBackfill, backfill) }

// Backfills reports whether the service has registered [OpBackfill].
func (s *Spec) Backfills() bool {
	return slices.ContainsFunc(s.Handlers, func(h Handler) bool { return h.code == OpBackfill })
}

func backfill(tx *Tx, c *Backfill) (more bool, err error) {
	budget := backfillKeys
	for i := range tx.indexes {
		for bucket := c.First; bucket < c.End; bucket += BucketSlots {
			if budget = tx.indexes[i].backfill(tx, bucket, budget); budget == 0 {
				return true, nil
			}
		}
	}
	return tx.eraser.backfill(tx)
}

// backfill indexes up to budget source keys of a bucket, and returns what is left of the budget.
func (x *Index) backfill(tx *Tx, bucket domain.Slot, budget int) int {
	var state backfillState
	key := backfillKey(x.Table, bucket)
	if tx.Get(key, &state) && len(state.Next) == 0 {
		return budget
	}

	keys := x.sourceKeys(&tx.View, bucket, state.Next, budget+1)
	state.Next = nil
	if len(keys) > budget {
		keys, state.Next = keys[:budget], keys[budget]
	}
	var previous Key
	for _, k := range keys {
		if group := x.Group(&tx.View, k); group != nil && !bytes.Equal(group, previous) {
			for _, row := range x.Rows(&tx.View, group) {
				tx.Put(row.Key, row.Value)
			}
			previous = group
		}
	}

	tx.Put(key, &state)
	return budget - len(keys)
}

// sourceKeys returns up to limit keys of a bucket's source tables, beginning at from.
func (x *Index) sourceKeys(v *View, bucket domain.Slot, from Key, limit int) (keys []Key) {
	rows := v.Scanner(nil)
	defer rows.Close()
	for slot := bucket; slot < bucket+BucketSlots; slot++ {
		for _, table := range []byte(x.Sources) {
			rows.Scan(KeyAt(table, slot), from, func(k Key, _ []byte) bool {
				keys = append(keys, slices.Clone(k))
				return len(keys) < limit
			})
			if len(keys) == limit {
				return keys
			}
		}
	}
	return keys
}
