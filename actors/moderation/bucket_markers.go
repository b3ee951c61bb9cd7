package moderation

import (
	"encoding/binary"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Storing an item must check for unfinished erasures, and for a copy under its unscoped ID. Both are rare, and each
// check reads the database. Two markers in each bucket rule them out, and stay in the read cache. A missing marker
// means nothing.
const (
	rowNoErasures = 'n' // bucket → true; an erasure deletes it when it begins
	rowAllScoped  = 'u' // bucket → whether the bucket had no external content when the marker was written
)

// A third row rules out most authors' fingerprints. It is built when it is first needed.
const rowFingerprinted = 'f' // bucket → authorFilter of those who have had a row in tableRemoved

func markerKey(row byte, author domain.ID) shard.Key {
	return shard.KeyAt(tableErasure, bucketOf(author), []byte{row})
}

// markBucket writes the markers that are missing in an author's bucket.
func markBucket(tx *shard.Tx, author domain.ID) {
	if key := markerKey(rowNoErasures, author); !tx.Has(key) && !hasRows(&tx.View, markerKey(rowErasureJob, author)) {
		tx.Put(key, true)
	}
	if key := markerKey(rowAllScoped, author); !tx.Has(key) {
		tx.Put(key, !hasExternalDecisions(&tx.View, bucketOf(author)))
	}
}

// allScoped reports whether it is known that no item in an author's bucket has an unscoped ID.
func allScoped(v *shard.View, author domain.ID) (scoped bool) {
	v.Get(markerKey(rowAllScoped, author), &scoped)
	return scoped
}

// hasExternalDecisions relies on the IDs of external authors, which have a zero time after the slot.
func hasExternalDecisions(v *shard.View, bucket domain.Slot) bool {
	for slot := bucket; slot < bucket+jobSlots; slot++ {
		if hasRows(v, shard.KeyAt(tableDecision, slot, binary.BigEndian.AppendUint64(nil, uint64(slot)<<48))) {
			return true
		}
	}
	return false
}

// mayBeFingerprinted reports whether an author can have fingerprints of removed content.
func mayBeFingerprinted(tx *shard.Tx, author domain.ID) bool {
	var f authorFilter
	key := markerKey(rowFingerprinted, author)
	bucket := bucketOf(author)
	if !tx.Get(key, &f) {
		for slot := bucket; slot < bucket+jobSlots; slot++ {
			prefix := shard.KeyAt(tableRemoved, slot)
			tx.Scan(prefix, func(k shard.Key, _ func(any)) bool {
				f.add(domain.ID(k[len(prefix):]))
				return true
			})
		}
		tx.Put(key, &f)
	}
	return f.mayHave(author)
}

// markFingerprinted adds an author to the bucket's filter, if that has been built.
func markFingerprinted(tx *shard.Tx, author domain.ID) {
	var f authorFilter
	if key := markerKey(rowFingerprinted, author); tx.Get(key, &f) && !f.mayHave(author) {
		f.add(author)
		tx.Put(key, &f)
	}
}

func hasRows(v *shard.View, prefix shard.Key) (found bool) {
	v.Scan(prefix, func(shard.Key, func(any)) bool {
		found = true
		return false
	})
	return found
}
