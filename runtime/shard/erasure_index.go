package shard

import (
	"encoding/binary"
	"slices"
	"strings"

	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// The erasure index is an inverted index from a [term] to the state rows, events and replies that contain it. The
// engine derives the rows from the encoded records, and writes them in the same entry. A row has no value, and holds
// nothing that its record does not. See the package comment for the keys.
//
// Events and the replies to generated command IDs expire in bulk. Their rows are grouped into segments, so that they
// can be deleted by range as well. A lookup costs a seek for each segment.
const (
	segmentEvents = 1 << 14

	segmentLen  = 1 + 4 // kind, number
	rowHeadLen  = segmentLen + 4
	maxUnlinked = 4_096 // index rows that one trim deletes individually
)

// indexed reports whether the index covers a record. e may be nil.
func (e *Eraser) indexed(kind store.Kind, k Key) bool {
	switch {
	case e == nil || e.Unfiltered:
		return false
	case kind == store.KindState:
		return strings.IndexByte(e.Tables, k.Table()) >= 0
	case kind == store.KindDedupe:
		return k[0] != dedupeExpiry
	}
	return kind == store.KindEvent
}

// terms returns the terms of a covered record, whose value is nil if it does not exist.
func (e *Eraser) terms(kind store.Kind, k Key, val []byte) []term {
	switch kind {
	case store.KindState:
		return recordTerms(val, strings.IndexByte(e.QuotesOnly, k.Table()) >= 0)
	case store.KindDedupe:
		return recordTerms(val[min(bodyHashLen, len(val)):], false)
	}
	return recordTerms(wire.EventData(val), false)
}

func segmentKey(kind store.Kind, number uint32) []byte {
	return binary.BigEndian.AppendUint32(append(make([]byte, 0, 32), byte(kind)), number)
}

func eventSegment(seq uint64) []byte { return segmentKey(store.KindEvent, uint32(seq/segmentEvents)) }

// replySegment leaves segment 0 to the replies that expire one by one.
func replySegment(minute uint32) []byte { return segmentKey(store.KindDedupe, minute+1) }

func indexRowKey(kind store.Kind, k Key, t term) []byte {
	var segment []byte
	switch {
	case kind == store.KindEvent:
		segment = eventSegment(binary.BigEndian.Uint64(k))
	case kind == store.KindDedupe && k[0] == dedupeGenerated:
		segment = replySegment(binary.BigEndian.Uint32(k[1:]))
	default:
		segment = segmentKey(kind, 0)
	}
	return append(binary.BigEndian.AppendUint32(segment, t), k...)
}

// indexWrites calls fn with the index writes for a record whose terms change. There are none before the backfill has
// begun.
func (v *View) indexWrites(kind store.Kind, k Key, old, now []term, fn func(write)) {
	if slices.Equal(old, now) || !v.erasureIndexBegun() {
		return
	}
	for _, t := range old {
		if _, stays := slices.BinarySearch(now, t); !stays {
			fn(write{kind: store.KindErasureIndex, key: indexRowKey(kind, k, t)})
		}
	}
	for _, t := range now {
		if _, had := slices.BinarySearch(old, t); !had {
			fn(write{kind: store.KindErasureIndex, key: indexRowKey(kind, k, t), val: []byte{}})
		}
	}
}

// reindex updates the index for a record that changes from old to val. Either may be nil.
func (tx *Tx) reindex(kind store.Kind, k Key, old, val []byte) {
	if e := tx.eraser; e.indexed(kind, k) {
		tx.indexWrites(kind, k, e.terms(kind, k, old), e.terms(kind, k, val), tx.add)
	}
}

// reindexState is reindex for a state row, and must precede the write. Most values are new and must not cost a lookup,
// so a value is compared only with an old one that is in memory. A service that removes a term from a row has just read
// the row. If it has not, the index keeps a dangling row, but never misses a record.
func (tx *Tx) reindexState(k Key, val []byte) {
	e := tx.eraser
	if !e.indexed(store.KindState, k) {
		return
	}
	var old []term
	if val == nil || tx.inMemory(k) {
		tx.read(store.KindState, k, func(b []byte) { old = e.terms(store.KindState, k, b) })
	}
	tx.indexWrites(store.KindState, k, old, e.terms(store.KindState, k, val), tx.add)
}

// inMemory reports whether a state row can be read without a lookup in the store.
func (tx *Tx) inMemory(k Key) bool {
	_, known := tx.batch.lookup(store.KindState, k)
	return known || slices.ContainsFunc(tx.own, func(w write) bool {
		return w.kind == store.KindState && string(w.key) == string(k)
	})
}

// indexEvent adds the rows of an event that the batch has appended.
func (b *batch) indexEvent(tx *Tx, k Key, val []byte) {
	if e := tx.eraser; e.indexed(store.KindEvent, k) {
		tx.indexWrites(store.KindEvent, k, nil, e.terms(store.KindEvent, k, val), b.set)
	}
}

// unindexReply deletes the rows of a reply to a derived command ID, which is about to be dropped.
func (a *Actor) unindexReply(b *batch, k Key) {
	if e := a.spec.Eraser; e.indexed(store.KindDedupe, k) {
		v := &View{shard: a.shard, db: a.log.DB(), batch: b, fatal: a.fatal, counter: a.cfg.Counter}
		v.read(store.KindDedupe, k, func(val []byte) {
			v.indexWrites(store.KindDedupe, k, e.terms(store.KindDedupe, k, val), nil, b.set)
		})
	}
}

// unindexReplies deletes the rows of the replies to command IDs that were generated before a minute.
func (a *Actor) unindexReplies(b *batch, minute uint32) {
	if a.hasErasureIndex(b) {
		a.unindexSegments(b, replySegment(0), replySegment(minute))
	}
}

// unindexEvents deletes the rows of the events before first. In the partly retained segment, it may leave some rows for
// the next call.
func (a *Actor) unindexEvents(b *batch, first uint64) {
	if !a.hasErasureIndex(b) {
		return
	}
	a.unindexSegments(b, eventSegment(0), eventSegment(first))

	// A quiet shard stays in one segment for years, so deleting that by range each time would overlap.
	v := a.committedView()
	n := 0
	it := v.iterator(store.KindErasureIndex, eventSegment(first))
	defer it.Close()
	v.walk(it, store.KindErasureIndex, eventSegment(first), nil, func(row Key, _ []byte) bool {
		if binary.BigEndian.Uint64(row[rowHeadLen:]) < first {
			b.drop(store.KindErasureIndex, row)
			n++
		}
		return n < maxUnlinked
	})

	if first > b.head() && (n == maxUnlinked || b.backfills()) { // without events, there may be no next call
		b.deleteRange(store.KindErasureIndex, eventSegment(first), eventSegment(first+segmentEvents))
	}
}

func (a *Actor) hasErasureIndex(b *batch) bool {
	v := View{shard: a.shard, db: a.log.DB(), batch: b, fatal: a.fatal, counter: a.cfg.Counter}
	return a.spec.Eraser.indexed(store.KindEvent, nil) && v.erasureIndexBegun()
}

// unindexSegments deletes a range of segments.
func (a *Actor) unindexSegments(b *batch, from, to []byte) {
	if string(from) >= string(to) {
		return
	}
	if b.backfills() {
		b.deleteRange(store.KindErasureIndex, from, to)
		return
	}
	a.deleteExpired(b, store.KindErasureIndex, from, to)
}

// backfills reports whether the batch has a step of the backfill, whose rows for old records are not committed yet.
func (b *batch) backfills() bool { return b.wrote(store.KindErasureIndex, erasureMarker) }
