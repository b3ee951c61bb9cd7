package shard

import (
	"slices"

	"ticketing/runtime/store"
)

// erasureMarker is the key of the erasure index's state. The value is the record at which the backfill continues, with
// its kind, or empty once the index is complete. Writes maintain the index if the marker exists.
const erasureMarker = "\x00"

// One step of the backfill reads at most backfillRecords records, and ends once it has backfillWrites index rows.
const backfillRecords, backfillWrites = 1_024, 2_048

func (v *View) erasureIndexBegun() bool {
	return v.read(store.KindErasureIndex, []byte(erasureMarker), func([]byte) {})
}

// erasureIndexReady ignores a last step that is not committed, as a lookup ignores the rows of that step.
func (v *View) erasureIndexReady() (ready bool) {
	v.stored(store.KindErasureIndex, []byte(erasureMarker), func(next []byte) { ready = len(next) == 0 })
	return ready
}

// backfill indexes the next records that were stored before the index existed, and reports whether there are more. e
// may be nil.
func (e *Eraser) backfill(tx *Tx) (more bool, err error) {
	if !e.indexed(store.KindEvent, nil) || tx.erasureIndexReady() {
		return false, nil
	}
	// A step iterates over committed records. The batch must not hold records from before the marker, or expire any.
	if tx.batch.wrote(store.KindErasureIndex, erasureMarker) || tx.batch.expiryRan {
		return true, nil
	}

	next := Key{byte(store.KindState)}
	var from Key
	if tx.read(store.KindErasureIndex, []byte(erasureMarker), func(b []byte) { from = slices.Clone(b) }) {
		if next, err = e.indexFrom(tx, from); err != nil {
			return false, err
		}
	}

	tx.add(write{kind: store.KindErasureIndex, key: []byte(erasureMarker), val: append([]byte{}, next...)})
	return len(next) > 0, nil
}

// indexFrom adds the rows of some records, and returns the record that follows them, or nil.
func (e *Eraser) indexFrom(tx *Tx, from Key) (next Key, err error) {
	var rows []write // kept out of the Tx, which searches its writes on every read
	read := 0
	end := Key{byte(store.KindDedupe + 1)}
	next, err = e.eachRecord(&tx.View, from, end, func(kind store.Kind, k Key, val []byte) bool {
		read++
		if read > backfillRecords || len(rows) >= backfillWrites {
			return false
		}
		if !e.indexed(kind, k) {
			return true
		}
		if newer, ok := tx.batch.lookup(rewrittenKind(kind), k); ok {
			val = newer
		}
		for _, t := range e.terms(kind, k, val) {
			rows = append(rows, write{kind: store.KindErasureIndex, key: indexRowKey(kind, k, t), val: []byte{}})
		}
		return true
	})
	tx.own = append(tx.own, rows...)
	return next, err
}
