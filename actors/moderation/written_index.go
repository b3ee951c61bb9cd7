package moderation

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// tableWritten orders the searchable revisions by the time at which they were written. The evidence cannot do that,
// because its keys have the time of the decision, which for imported content is that of the import.
//
//	first slot of the bucket, slug, 0, position without its slot(14), slot and time of the decision(8) → true
const tableWritten = 'T'

// writtenSuffix is the length of a key after the slug and its terminator.
const writtenSuffix = 14 + 8

// A writtenRevision is a revision's place in the order of writing.
type writtenRevision struct {
	Position domain.ID `cbor:"1,keyasint"` // slot 0, the time of writing, and the entropy of Decision
	Decision domain.ID `cbor:"2,keyasint"` // the revision's first one
}

func newWrittenRevision(decision domain.ID, at time.Time) writtenRevision {
	position := domain.NewID(0, at, 0)
	copy(position[8:], decision[8:])
	return writtenRevision{position, decision}
}

func writtenPrefix(slot domain.Slot, space string) shard.Key {
	return shard.KeyAt(tableWritten, slot/shard.BucketSlots*shard.BucketSlots, []byte(space), []byte{0})
}

func (r writtenRevision) key(space string) shard.Key {
	return slices.Concat(writtenPrefix(r.Decision.Slot(), space), r.Position[2:], r.Decision[:8])
}

func readWrittenKey(k shard.Key) (r writtenRevision) {
	suffix := k[len(k)-writtenSuffix:]
	n := copy(r.Position[2:], suffix)
	copy(r.Decision[:8], suffix[n:])
	copy(r.Decision[8:], r.Position[8:])
	return r
}

func writtenIndex() shard.Index {
	return shard.Index{
		Table:   tableWritten,
		Sources: string(tableEvidence),
		Group:   func(_ *shard.View, k shard.Key) shard.Key { return k },
		Rows: func(v *shard.View, k shard.Key) []shard.Row {
			var e storedEvidence
			if !v.Get(k, &e) || e.Gone {
				return nil
			}
			return writtenRows(domain.ID(k[3:]), &e.Item)
		},
	}
}

// writtenRows returns the row of a revision's first decision, and none for a later decision.
func writtenRows(decision domain.ID, item *domain.Item) []shard.Row {
	if decisionID(decision.Slot(), item.ID, item.Rev, 0, decision.Time()) != decision {
		return nil
	}
	return []shard.Row{{Key: newWrittenRevision(decision, item.At).key(item.Space), Value: true}}
}

// writtenSpaces returns the spaces that have rows in a bucket. It takes one seek for each.
func writtenSpaces(keys shard.Scanner, bucket domain.Slot) (spaces []string) {
	table := shard.KeyAt(tableWritten, bucket)
	for next := table; next != nil; {
		from := next
		next = nil
		keys.Scan(table, from, func(k shard.Key, _ []byte) bool {
			space := k[len(table) : len(k)-writtenSuffix-1]
			spaces = append(spaces, string(space))
			next = shard.KeyAt(tableWritten, bucket, space, []byte{1})
			return false
		})
	}
	return spaces
}
