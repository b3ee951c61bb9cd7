package shard

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// A batch accumulates the writes of successful commands, and becomes one Raft entry.
type batch struct {
	*arena    // valid until the batch is settled
	base      Meta
	now       int64          // the entry's time, in Unix milliseconds
	deferred  int            // size of the state writes, which are added to the body last
	recent    *readCache     // cache of committed values
	freeze    Freeze         // the freeze, including this batch's changes
	events    []domain.Event // decoded, for consumers in this process
	began     time.Time      // when the latest round of evaluation began
	committed func()         // see Config.Proposing
	serial    uint64
	written   writeFilter
	format    int // the cluster format; 0 means the floor
	expiryRan bool

	jumped      bool // see View.ClockJumped
	recordsTime bool // the entry is needed for its time, even without a write

	opened       time.Time   // when the first round began
	closed       bool        // all further replies wait for the commit
	ledAlone     bool        // see Actor.leadsAlone
	acknowledged int         // number of replies already sent
	timer        *time.Timer // closes the batch, if it was left open

	lookups, scans uint64 // see Stats
}

// An answer is a reply that is held until the batch is settled.
type answer struct {
	req   *Request
	reply Reply
}

func newBatch(base Meta, recent *readCache, now time.Time, room *arena) *batch {
	recent.at(base.Base)
	room.reset()
	return &batch{
		arena:  room,
		base:   base,
		recent: recent,
		freeze: base.Freeze,
		now:    max(now.UnixMilli(), base.entryTime()),
		began:  now,
		opened: now,
	}
}

// head returns the sequence number of the last event, including the batch's own.
func (b *batch) head() uint64 { return b.base.Head + uint64(len(b.events)) }

// latest returns the shard's latest time, including the batch's own.
func (b *batch) latest() int64 { return max(b.now, b.base.Time) }

// empty reports whether there is nothing to commit: no write, and no time to record.
func (b *batch) empty() bool { return b.size() == 0 && !b.recordsTime }

func (b *batch) size() int { return len(b.body) + b.deferred }

// lookup finds a key in the batch's writes or in the read cache, without reading the store.
func (b *batch) lookup(kind store.Kind, k []byte) ([]byte, bool) {
	b.scratch = append(append(b.scratch[:0], byte(kind)), k...)
	if i, ok := b.overlay[string(b.scratch)]; ok {
		return b.writes[i].val, true
	}
	if !cached(kind) {
		return nil, false
	}
	return b.recent.get(b.scratch)
}

// wrote reports whether the batch has changed a key.
func (b *batch) wrote(kind store.Kind, key string) bool {
	_, ok := b.overlay[string(append([]byte{byte(kind)}, key...))]
	return ok
}

// cacheRead adds the result of a store lookup to the read cache. val is nil if the key has no value.
func (b *batch) cacheRead(kind store.Kind, k, val []byte) {
	b.scratch = append(append(b.scratch[:0], byte(kind)), k...)
	b.recent.put(b.scratch, val)
}

func (b *batch) each(kind store.Kind, prefix []byte, fn func(write)) {
	for _, w := range b.writes {
		if k := w.key; k[0] == byte(kind) && strings.HasPrefix(k[1:], string(prefix)) {
			fn(write{kind: kind, key: []byte(k[1:]), val: w.val})
		}
	}
}

// set adds one write.
func (b *batch) set(w write) {
	if w.kind == store.KindErasureIndex && string(w.key) != erasureMarker { // never read back within a batch
		b.appendWrite(w.kind, w.key, w.val)
		return
	}

	b.scratch = append(append(b.scratch[:0], byte(w.kind)), w.key...)
	if i, ok := b.overlay[string(b.scratch)]; ok {
		b.writes[i].val = w.val
		b.writes[i].cache = w.cache
	} else {
		key := string(b.scratch)
		b.overlay[key] = len(b.writes)
		b.writes = append(b.writes, keyedWrite{key, w.val, w.cache})
	}
	if w.kind == store.KindState {
		b.deferred += len(w.key) + len(w.val)
	} else {
		b.appendWrite(w.kind, w.key, w.val)
	}
}

func (b *batch) appendWrite(kind store.Kind, key, val []byte) {
	if val == nil {
		b.body = wire.AppendDelete(b.body, byte(kind), key)
	} else {
		b.body = wire.AppendSet(b.body, byte(kind), key, val)
	}
}

// appendState adds the last write of each state key to the body, in key order: a memtable then finds each position from
// the previous one instead of searching from the top. The batch cannot be read or written afterward.
func (b *batch) appendState() {
	slices.SortFunc(b.writes, func(x, y keyedWrite) int { return strings.Compare(x.key, y.key) })
	for _, w := range b.writes {
		if store.Kind(w.key[0]) == store.KindState {
			b.scratch = append(b.scratch[:0], w.key[1:]...)
			b.appendWrite(store.KindState, b.scratch, w.val)
		}
	}
	b.deferred = 0
}

// drop adds the deletion of a key that is not read back within the batch.
func (b *batch) drop(kind store.Kind, key []byte) {
	b.body = wire.AppendDelete(b.body, byte(kind), key)
}

// deleteRange adds the deletion of keys of kinds that are never read back within a batch.
func (b *batch) deleteRange(kind store.Kind, from, to []byte) {
	b.body = wire.AppendDeleteRange(b.body, byte(kind), from, to)
}

// join merges the writes and events of a successful command into the batch.
func (b *batch) join(tx *Tx) {
	for _, w := range tx.own {
		b.set(w)
	}

	var key [8]byte
	for _, d := range tx.events {
		typ, subject, author, rev := d.Header()
		seq := b.head() + 1
		if b.events == nil {
			b.events = make([]domain.Event, 0, b.lastEvents)
		}
		b.scratch = wire.AppendEvent(b.scratch[:0], tx.at.UnixMilli(), d)
		b.body = wire.AppendSet(b.body, byte(store.KindEvent), binary.BigEndian.AppendUint64(key[:0], seq), b.scratch)
		b.indexEvent(tx, key[:], b.scratch)
		b.events = append(b.events, domain.Event{
			Seq:     seq,
			Type:    typ,
			At:      tx.at,
			Subject: subject,
			Author:  author,
			Rev:     rev,
			Data:    d,
		})
	}
}

// entry finishes the batch and returns its encoding.
func (b *batch) entry() []byte {
	b.appendState()
	b.lastEvents = len(b.events)
	b.scratch = wire.AppendEntryHeader(b.scratch[:0], wire.EntryHeader{
		Base:   b.base.Base,
		Time:   b.now,
		Head:   b.base.Head,
		Events: uint64(len(b.events)),
		Format: b.format,
	})
	b.scratch = wire.AppendOps(b.scratch, b.body)
	return bytes.Clone(b.scratch)
}

func (b *batch) answer(r *Request, reply Reply) { b.answers = append(b.answers, answer{r, reply}) }
