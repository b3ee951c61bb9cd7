package shard

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"time"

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
	OpPassed       uint16 = 0xff43 // domain.Position → whether the shard has consumed that log so far
)

// kindRedactedEvent occurs only in log entries, from format 6 on. Its value replaces a stored event.
const kindRedactedEvent = store.KindEvent | 0x80

// maxErased limits the records that one command erases.
const maxErased = 64

// A step of a scan runs on the shard's actor, so commands wait for it. It ends after about scanStepTime, which it
// checks every scanCheckRows rows.
const scanStepTime, scanCheckRows = 2 * time.Millisecond, 16

// An Eraser removes external content from everything that a shard stores. The service handles its own state. Events
// and dead letters are redacted in place if they are [domain.Redactable], so that event logs stay gapless.
type Eraser struct {
	// Tables are the state tables to scan, in ascending order.
	Tables string
	// Unfiltered passes every row of those tables to Match. Otherwise Match sees only the rows whose value contains the
	// ID of an erased author or quotes an erased item.
	Unfiltered bool
	// Match reports whether the erasures concern a row, and Erase erases the row if they still do.
	Match func(es domain.Erasures, k Key, decode func(any)) bool
	Erase func(tx *Tx, es domain.Erasures, k Key)
	// Reply, if set, returns the redacted form of a deduplicated reply, or nil if it has nothing to redact. Other
	// replies that contain an erased ID are dropped, and a retry of their commands is refused.
	Reply func(es domain.Erasures, encoded []byte) any
}

// An ErasureScan asks for the next records that erasures concern. Its keys begin with their [store.Kind].
type ErasureScan struct {
	Erasures domain.Erasures `cbor:"1,keyasint"`
	From     Key             `cbor:"2,keyasint"`
	To       Key             `cbor:"3,keyasint"` // exclusive
}

// StateScan returns the first step of a scan of the service's own tables.
func StateScan(es domain.Erasures) ErasureScan {
	return ErasureScan{es, Key{byte(store.KindState)}, Key{byte(store.KindState + 1)}}
}

// LogScan returns the first step of a scan of events, deduplicated replies and dead letters.
func LogScan(es domain.Erasures) ErasureScan {
	return ErasureScan{es, Key{byte(store.KindEvent)}, Key{byte(store.KindDead + 1)}}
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

// Handlers returns the operations that the service must register.
func (e Eraser) Handlers() []Handler {
	return []Handler{Query(OpFindErasable, e.find), Command(OpErase, e.erase), Command(OpBarrier, emitBarrier),
		Query(OpPassed, passed)}
}

func emitBarrier(tx *Tx, c *EmitBarrier) (struct{}, error) {
	tx.Emit(&domain.ErasureBarrier{Slot: c.Slot})
	return struct{}{}, domain.NeedsFormat(tx.Format(), domain.Format6)
}

func passed(v *View, p *domain.Position) (bool, error) {
	c := v.cursor(p.Service, p.Shard)
	return c.Epoch > p.Epoch || c.Epoch == p.Epoch && c.Seq >= p.Seq, nil
}

// find reads committed records only.
func (e Eraser) find(v *View, q *ErasureScan) (found FoundKeys, err error) {
	prefix, _ := store.ShardRange(v.shard)
	it, err := v.db.NewIter(&pebble.IterOptions{LowerBound: slices.Concat(prefix, q.From),
		UpperBound: slices.Concat(prefix, q.To)})
	if err != nil {
		return found, err
	}
	defer it.Close()
	filter, began := newErasureFilter(q.Erasures), time.Now()
	for ok, read := it.First(), 1; ok; read++ {
		full := it.Key()[len(prefix):]
		kind, k := store.Kind(full[0]), Key(full[1:])
		if read%scanCheckRows == 0 && time.Since(began) > scanStepTime || len(found.Keys) == maxErased {
			found.Next = slices.Clone(full)
			break
		}
		var match bool
		switch {
		case kind != store.KindState:
			match = filter.passes(it.Value()) && e.redact(q.Erasures, kind, it.Value()) != nil
		case bytes.IndexByte([]byte(e.Tables), k.Table()) < 0:
			ok = it.SeekGE(store.StateKey(v.shard, kind, e.nextTable(k)))
			continue
		case e.Unfiltered || filter.passes(it.Value()):
			match = e.Match(q.Erasures, k, func(value any) { v.decode(k, it.Value(), value) })
		}
		if match {
			found.Keys = append(found.Keys, slices.Clone(full))
		}
		ok = it.Next()
	}
	return found, it.Error()
}

// nextTable returns the first key after k that can belong to a scanned table.
func (e Eraser) nextTable(k Key) Key {
	slot := domain.Slot(binary.BigEndian.Uint16(k))
	for _, table := range []byte(e.Tables) {
		if table > k.Table() {
			return KeyAt(table, slot)
		}
	}
	return KeyAt(e.Tables[0], slot+1)
}

func (e Eraser) erase(tx *Tx, c *EraseRecords) (struct{}, error) {
	for _, full := range c.Keys {
		kind, k := store.Kind(full[0]), full[1:]
		if kind == store.KindState {
			e.Erase(tx, c.Erasures, k)
			continue
		}
		var redacted []byte
		if tx.read(kind, k, func(val []byte) { redacted = e.redact(c.Erasures, kind, val) }); redacted == nil {
			continue
		}
		if kind == store.KindEvent {
			kind = kindRedactedEvent
		}
		tx.set(kind, k, redacted)
	}
	return struct{}{}, domain.NeedsFormat(tx.Format(), domain.Format6)
}

// redact returns the new value of a record that is not state, or nil if the erasures do not concern it.
func (e Eraser) redact(es domain.Erasures, kind store.Kind, val []byte) []byte {
	switch kind {
	case store.KindEvent:
		if ev, err := wire.ReadEventHeader(0, val); err == nil && redactEvent(es, &ev) {
			return wire.AppendEventOf(nil, &ev)
		}
	case store.KindDead:
		var l letter
		if wire.Unmarshal(val, &l) != nil {
			return nil
		}
		if ev := (domain.Event{Type: l.Type, Data: l.Data}); redactEvent(es, &ev) {
			l.Data, l.Error = wire.Marshal(ev.Data), "The error was erased along with the content."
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

func (e Eraser) redactReply(es domain.Erasures, val []byte) []byte {
	const hashLen = 8 // of the request's body, which precedes the reply
	if len(val) <= hashLen {
		return nil
	}
	if e.Reply != nil {
		if reply := e.Reply(es, val[hashLen:]); reply != nil {
			return wire.Append(slices.Clone(val[:hashLen]), reply)
		}
	}
	if es.MentionedIn(val) { // the record must stay, or a retry would take effect again
		return binary.BigEndian.AppendUint64(nil, ^binary.BigEndian.Uint64(val))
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
