package shard

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// Codes of the operations of an [Eraser], which are the same in every service.
const (
	OpFindErasable uint16 = 0xff40 // ErasureScan → FoundKeys
	OpErase        uint16 = 0xff41 // EraseRecords → nothing
	OpBarrier      uint16 = 0xff42 // EmitBarrier → nothing; the reply's position is at or after the barrier
	OpPassed       uint16 = 0xff43 // domain.Position → whether the shard has consumed up to it
)

// kindRedactedEvent occurs only in log entries. Its value replaces a stored event.
const kindRedactedEvent = store.KindEvent | 0x80

// An Eraser removes external content from everything that a shard stores. The service handles its own state. Events
// and dead letters are redacted in place if they are [domain.Redactable], so that event logs stay gapless.
type Eraser struct {
	// Tables are the state tables to search, in ascending order.
	Tables string
	// QuotesOnly are those of Tables in which only quoted parents have to be found. Their other rows are not indexed.
	QuotesOnly string
	// Unfiltered passes every row of Tables to Match, so the service has no erasure index. Otherwise Match sees only
	// the rows whose value contains the ID of an erased author or quotes an erased item, and the service must register
	// [BackfillHandler].
	Unfiltered bool
	// Match reports whether the erasures concern a row, and Erase erases the row if they still do.
	Match func(es domain.Erasures, k Key, decode func(any)) bool
	Erase func(tx *Tx, es domain.Erasures, k Key)
	// Reply, if set, returns the redacted form of a deduplicated reply, or nil if it has nothing to redact. Other
	// replies that contain an erased ID are dropped, and a retry of their commands is refused.
	Reply func(es domain.Erasures, encoded []byte) any
}

// EraseRecords erases what an [ErasureScan] has found.
type EraseRecords struct {
	domain.Meta `cbor:"1,keyasint"`
	Erasures    domain.Erasures `cbor:"2,keyasint"`
	Keys        []Key           `cbor:"3,keyasint"`
}

// EmitBarrier appends a [domain.ErasureBarrier] to the shard's log.
type EmitBarrier struct {
	domain.Meta `cbor:"1,keyasint"`
	Slot        domain.Slot `cbor:"2,keyasint"`
}

// PassBarrier is the event handler for a [domain.ErasureBarrier].
func PassBarrier(*Tx, *domain.Event) error { return nil }

func isBarrier(ev domain.Event) bool { return ev.Type == domain.EvErasureBarrier }

// handlers returns the eraser's operations. e may be nil.
func (e *Eraser) handlers() []Handler {
	if e == nil {
		return nil
	}
	return []Handler{Query(OpFindErasable, e.find), Command(OpErase, e.erase), Command(OpBarrier, emitBarrier),
		Query(OpPassed, passed)}
}

func emitBarrier(tx *Tx, c *EmitBarrier) (struct{}, error) {
	tx.Emit(&domain.ErasureBarrier{Slot: c.Slot})
	return struct{}{}, nil
}

func passed(v *View, p *domain.Position) (bool, error) {
	c := v.cursor(p.Service, p.Shard)
	return c.Epoch > p.Epoch || (c.Epoch == p.Epoch && c.Seq >= p.Seq), nil
}

func (e *Eraser) erase(tx *Tx, c *EraseRecords) (struct{}, error) {
	for _, full := range c.Keys {
		kind := store.Kind(full[0])
		k := full[1:]
		if kind == store.KindState {
			e.Erase(tx, c.Erasures, k)
			continue
		}
		var redacted []byte
		redact := func(val []byte) {
			if redacted = e.redact(c.Erasures, kind, val); redacted != nil {
				tx.reindex(kind, k, val, redacted)
			}
		}
		if val, ok := tx.batch.lookup(rewrittenKind(kind), k); ok && kind == store.KindEvent {
			redact(val) // another erasure has redacted the event in this batch
		} else {
			tx.read(kind, k, redact)
		}
		if redacted != nil {
			tx.set(rewrittenKind(kind), k, redacted)
		}
	}
	return struct{}{}, nil
}

// rewrittenKind returns the kind of a write that replaces a record.
func rewrittenKind(kind store.Kind) store.Kind {
	if kind == store.KindEvent {
		return kindRedactedEvent
	}
	return kind
}

// redact returns the new value of a record that is not state, or nil if the erasures do not concern it.
func (e *Eraser) redact(es domain.Erasures, kind store.Kind, val []byte) []byte {
	switch kind {
	case store.KindEvent:
		if ev, err := wire.ReadEventHeader(0, val); err == nil && redactEvent(es, &ev) {
			return wire.AppendEventOf(nil, &ev)
		}
	case store.KindDead:
		var l deadLetter
		if wire.Unmarshal(val, &l) != nil {
			return nil
		}
		if ev := (domain.Event{Type: l.Type, Data: l.Data}); redactEvent(es, &ev) {
			l.Data = wire.Marshal(ev.Data)
			l.Error = "The error was erased along with the content."
			return wire.Marshal(l)
		}
	case store.KindDedupe:
		return e.redactReply(es, val)
	}
	return nil
}

// redactEvent decodes and redacts an event, and reports whether the erasures concern it.
func redactEvent(es domain.Erasures, ev *domain.Event) bool {
	encoded := ev.Data.([]byte)
	inSpace := slices.ContainsFunc(es, func(e domain.Erasure) bool { return bytes.Contains(encoded, []byte(e.Space)) })
	if !inSpace || wire.DecodeEventData(ev) != nil {
		return false
	}
	data, ok := ev.Data.(domain.Redactable)
	return ok && data.Redact(es)
}

func (e *Eraser) redactReply(es domain.Erasures, val []byte) []byte {
	if len(val) <= bodyHashLen {
		return nil
	}
	if e.Reply != nil {
		if reply := e.Reply(es, val[bodyHashLen:]); reply != nil {
			return wire.Append(slices.Clone(val[:bodyHashLen]), reply)
		}
	}
	if es.MentionedIn(val) {
		return withoutReply(val)
	}
	return nil
}

// replaceEvent applies a write of kindRedactedEvent, unless the event was trimmed.
func (m *Machine) replaceEvent(op wire.Op, b *pebble.Batch, next *Meta) error {
	switch seq := binary.BigEndian.Uint64(op.Key); {
	case seq > next.Head:
		return errors.New("a redacted event is beyond the end of the log")
	case seq < next.First:
		return nil
	}
	return b.Set(store.StateKey(m.shard, store.KindEvent, op.Key), op.Value, nil)
}
