package shard

import (
	"encoding/binary"
	"time"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// Classes of dedupe keys.
const (
	dedupeGenerated = 0
	dedupeDerived   = 1
	dedupeExpiry    = 2
)

// bodyHashLen is the length of the hash of a request's body, which precedes the stored reply.
const bodyHashLen = 8

// maxExpired limits the replies to derived IDs that one batch expires.
const maxExpired = 512

var errTooOld = domain.CodeOutcomeUnknown.Errorf("The request is too old, according to the servers' clocks, to tell " +
	"whether it took effect. Check the result before you retry.")

func minuteOf(t time.Time) uint32 { return uint32(max(t.Unix(), 0) / 60) }

// keyExpiry returns the minute in which the reply to a derived ID expires.
func keyExpiry(stored time.Time) uint32 { return minuteOf(stored.Add(domain.KeyTTL)) + 1 }

func dedupeKey(id domain.CommandID) []byte {
	if id.Derived() {
		return append([]byte{dedupeDerived}, id[:]...)
	}
	k := binary.BigEndian.AppendUint32([]byte{dedupeGenerated}, minuteOf(id.Time()))
	return append(k, id[:]...)
}

func expiryKey(minute uint32, id []byte) []byte {
	return append(binary.BigEndian.AppendUint32([]byte{dedupeExpiry}, minute), id...)
}

// expiringKey returns the key of the dedupe record that an expiry key refers to.
func expiringKey(expiry []byte) Key { return append(Key{dedupeDerived}, expiry[5:]...) }

// storedReply returns the reply of a command that has already been executed. It fails if the ID was used with a
// different body, or if a generated ID is older than the deduplication window.
func (a *Actor) storedReply(tx *Tx, h *Handler, m *domain.Meta, cmd any) (reply any, found bool, err error) {
	if !m.ID.Derived() && m.ID.Time().UnixMilli() < tx.batch.now-domain.GeneratedTTL.Milliseconds() {
		return nil, false, errTooOld
	}
	if h.evident(m, cmd) {
		reply, found = h.made(&tx.View, cmd)
		return reply, found, nil
	}

	found, err = readReply(&tx.View, m, func(encoded []byte) (err error) {
		reply, err = h.decodeReply(encoded)
		return err
	})
	return reply, found, err
}

// readReply passes a command's stored reply to use, if there is one. The bytes are valid only during the call.
func readReply(view *View, m *domain.Meta, use func(encoded []byte) error) (found bool, err error) {
	found = view.read(store.KindDedupe, dedupeKey(m.ID), func(v []byte) {
		if len(v) == bodyHashLen { // see withoutReply
			err = domain.ErrReplyDeleted
			return
		}
		if body := binary.BigEndian.Uint64(v); body != m.Body {
			err = domain.ErrKeyReused
			return
		}
		err = use(v[bodyHashLen:])
	})
	return found, err
}

// evident reports whether the state itself shows that a command was executed, so that it needs no dedupe record.
func (h *Handler) evident(m *domain.Meta, cmd any) bool {
	return h.unique != nil && !m.ID.Derived() && h.unique(cmd)
}

// storeReply adds the dedupe record for a command to the command's own writes.
func storeReply(tx *Tx, m *domain.Meta, reply any) {
	k := dedupeKey(m.ID)
	v := wire.Append(binary.BigEndian.AppendUint64(nil, m.Body), reply)
	tx.reindex(store.KindDedupe, k, nil, v)
	tx.set(store.KindDedupe, k, v)
	if m.ID.Derived() {
		expires := keyExpiry(tx.Now())
		tx.set(store.KindDedupe, expiryKey(expires, m.ID[:]), []byte{})
	}
	if m.RetryNote != "" {
		storeReply(tx, noteMeta(m), m.RetryNote)
	}
}

// expireReplies deletes expired dedupe records. A pass starts at most once per minute of entry time, and continues in
// each batch until no backlog remains. If a batch does not commit, the next pass finds its records again.
func (a *Actor) expireReplies(b *batch) {
	if b.expiryRan || b.jumped {
		return
	}

	b.expiryRan = true
	now := time.UnixMilli(b.now)
	if b.base.Time != 0 && minuteOf(now) != minuteOf(time.UnixMilli(b.base.entryTime())) {
		old := minuteOf(now.Add(-domain.GeneratedTTL)) // this minute is kept: its IDs may still be valid
		end := binary.BigEndian.AppendUint32([]byte{dedupeGenerated}, old)
		a.deleteExpired(b, store.KindDedupe, []byte{dedupeGenerated}, end)
		a.unindexReplies(b, old)
		if a.expired == nil {
			a.expired = []byte{dedupeExpiry}
		}
	}
	if a.expired == nil {
		return
	}

	from := a.expired
	n := 0
	a.expired = nil
	v := a.committedView() // committed records only: the batch's own are not due yet
	v.scanFrom(store.KindDedupe, []byte{dedupeExpiry}, from, func(k, _ []byte) bool {
		if binary.BigEndian.Uint32(k[1:]) > minuteOf(now) {
			return false
		}
		if n == maxExpired {
			a.expired = k
			return false
		}
		n++
		b.drop(store.KindDedupe, k)
		reply := expiringKey(k)
		a.unindexReply(b, reply)
		b.drop(store.KindDedupe, reply)
		return true
	})
}

// repliesOverdue reports whether any dedupe record expired more than expiryGrace ago.
func (a *Actor) repliesOverdue() (overdue bool) {
	v := a.committedView()
	now := a.cfg.Now().Add(-expiryGrace)
	for class, before := range map[byte]time.Time{dedupeGenerated: now.Add(-domain.GeneratedTTL), dedupeExpiry: now} {
		v.scan(store.KindDedupe, []byte{class}, func(k, _ []byte) bool {
			overdue = overdue || binary.BigEndian.Uint32(k[1:]) < minuteOf(before)
			return false
		})
	}
	return overdue
}
