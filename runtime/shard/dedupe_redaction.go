package shard

import (
	"bytes"
	"encoding/binary"
	"time"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

const (
	// redactAhead is how long before its expiry the reply to an idempotency key is checked for deleted data. One check
	// halfway is enough: whenever data is deleted, its copy goes within half a day, which leaves time for the purge.
	redactAhead = domain.KeyTTL / 2
	// maxRedactionChecks limits the replies that one cleanup step reads.
	maxRedactionChecks = 1_024
)

// An EncodedReply is a stored reply. It does not record its type.
type EncodedReply []byte

// As decodes the reply into the zero value that target points to, and reports whether its fields fit.
func (r EncodedReply) As(target any) bool { return wire.Unmarshal(r, target) == nil }

// Is is like As, but also requires that the reply has exactly the fields that target's type encodes.
func (r EncodedReply) Is(target any) bool {
	return r.As(target) && bytes.Equal(wire.Marshal(target), r)
}

// withoutReply returns a dedupe record that refuses retries, because its body hash matches none. Without a record, a
// retry would take effect again.
func withoutReply(record []byte) []byte {
	return binary.BigEndian.AppendUint64(nil, ^binary.BigEndian.Uint64(record))
}

// redactReplies removes the replies that [Spec.HasDeletedData] selects, and reports whether more are due for a check.
func (a *Actor) redactReplies(tx *Tx) (more bool) {
	if a.spec.HasDeletedData == nil {
		return false
	}

	now := time.UnixMilli(tx.batch.now)
	from := expiryKey(minuteOf(now)+1, nil) // this batch may already have dropped the expired records
	if string(a.redactFrom) > string(from) {
		from = a.redactFrom
	}
	end := expiryKey(minuteOf(now.Add(redactAhead)), nil)
	a.redactFrom = end

	checked := 0
	v := a.committedView()
	v.scanFrom(store.KindDedupe, []byte{dedupeExpiry}, from, func(k, _ []byte) bool {
		if string(k) >= string(end) {
			return false
		}
		if checked == maxRedactionChecks {
			a.redactFrom = k
			more = true
			return false
		}

		checked++
		a.redactReply(tx, expiringKey(k))
		return true
	})
	return more
}

func (a *Actor) redactReply(tx *Tx, k Key) {
	var record []byte
	tx.read(store.KindDedupe, k, func(val []byte) { record = append(record, val...) })
	if len(record) <= bodyHashLen || !a.spec.HasDeletedData(&tx.View, record[bodyHashLen:]) {
		return
	}

	redacted := withoutReply(record)
	tx.reindex(store.KindDedupe, k, record, redacted)
	tx.set(store.KindDedupe, k, redacted)
}
