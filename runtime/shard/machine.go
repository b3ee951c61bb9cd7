package shard

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// Meta is a shard's replicated metadata. Every executed entry updates it.
type Meta struct {
	Base  uint64 // index of the last command entry that was executed
	Head  uint64 // sequence number of the last event
	First uint64 // sequence number of the oldest retained event; Head+1 if there is none
	Time  int64  // the latest entry time, in Unix milliseconds; never decreases
	Epoch uint64 // epoch of the event log; a restore from a backup starts a new one
	// Behind is how far the last entry's time is before Time, and SetBackAt is the time of the entry with which the clock
	// last went back. Both are in milliseconds, and 0 once the clock has caught up.
	Behind, SetBackAt int64
	// Freeze is stored under a separate key, and loaded with the other fields.
	Freeze Freeze
}

const metaLen = 5 * 8

var metaKey = []byte("shard")

// result is what the proposer receives when its entry is applied.
type result struct{ stale bool }

// A Machine is the Raft state machine of one replica. An entry holds the writes that the leader has already computed,
// so applying it is deterministic: it runs no service code, and reads no clock, randomness or service state.
type Machine struct {
	shard  store.ShardID
	db     *pebble.DB
	fatal  func(error)
	feed   *Feed
	hasher Hasher
	meta   Meta // as of the last applied entry; accessed only while applying
	public atomic.Pointer[Meta]
	fresh  []*tailEvent
	slab   []tailEvent // backing array for the events of the entry being applied
	// typed holds the events of the local actor's in-flight proposal, so that they need not be decoded.
	typed  atomic.Pointer[typedEvents]
	key    []byte
	reader wire.EntryReader
}

// typedEvents holds the decoded events of a proposed entry.
type typedEvents struct {
	entry  *byte // address of the entry's first byte, which identifies the proposal
	events []domain.Event
}

// NewMachine loads a shard's metadata and returns its state machine. fatal is called on storage errors and invariant
// violations, and does not return in production.
func NewMachine(shard store.ShardID, db *pebble.DB, fatal func(error)) (*Machine, error) {
	m := &Machine{shard: shard, db: db, fatal: fatal, hasher: Hasher{shard: shard, db: db}}
	if err := m.load(); err != nil {
		return nil, err
	}
	m.feed = newFeed(shard, db, m.meta, fatal)
	return m, nil
}

func (m *Machine) load() error {
	meta, err := readMeta(m.db, m.shard)
	if err != nil {
		return err
	}
	m.meta = meta
	m.public.Store(&meta)
	return nil
}

func readMeta(db pebble.Reader, shard store.ShardID) (Meta, error) {
	v, c, err := db.Get(store.StateKey(shard, store.KindMeta, metaKey))
	if errors.Is(err, pebble.ErrNotFound) {
		return Meta{First: 1, Epoch: 1}, nil
	}
	if err != nil {
		return Meta{}, fmt.Errorf("shard: reading meta: %w", err)
	}
	defer c.Close()
	m, err := decodeMeta(v)
	if err == nil {
		m.Freeze, err = readFreeze(db, shard)
	}
	return m, err
}

func decodeMeta(v []byte) (Meta, error) {
	if len(v) < metaLen {
		return Meta{}, errors.New("shard: the meta record has an unknown format")
	}
	n := func(i int) uint64 { return binary.BigEndian.Uint64(v[8*i:]) }
	m := Meta{Base: n(0), Head: n(1), First: n(2), Time: int64(n(3)), Epoch: n(4)}
	if len(v) >= metaLen+2*8 {
		m.Behind = int64(n(5))
		m.SetBackAt = int64(n(6))
	}
	return m, nil
}

func readFreeze(db pebble.Reader, shard store.ShardID) (Freeze, error) {
	v, c, err := db.Get(store.StateKey(shard, store.KindMeta, freezeKey))
	if errors.Is(err, pebble.ErrNotFound) {
		return Freeze{}, nil
	}
	if err != nil {
		return Freeze{}, fmt.Errorf("shard: reading the freeze record: %w", err)
	}
	defer c.Close()
	return decodeFreeze(v)
}

func (m Meta) append(b []byte) []byte {
	for _, n := range [...]uint64{m.Base, m.Head, m.First, uint64(m.Time), m.Epoch} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	if m.Behind != 0 {
		b = binary.BigEndian.AppendUint64(b, uint64(m.Behind))
		b = binary.BigEndian.AppendUint64(b, uint64(m.SetBackAt))
	}
	return b
}

// Meta returns the metadata as of the last entry that is visible to readers.
func (m *Machine) Meta() Meta { return *m.public.Load() }

// Feed returns the shard's event log.
func (m *Machine) Feed() *Feed { return m.feed }

// Apply implements [replica.StateMachine]. It executes one committed entry, unless fencing rejects it.
func (m *Machine) Apply(index uint64, data []byte, b *pebble.Batch) any {
	r := &m.reader
	if err := r.Reset(data); err != nil {
		m.fatal(fmt.Errorf("shard: entry %d: %w", index, err))
		return result{stale: true}
	}

	h := r.Header
	if fencing && h.Base < m.meta.Base {
		return result{stale: true} // evaluated on an older state; every replica rejects it
	}
	if fencing && (h.Base > m.meta.Base || h.Head != m.meta.Head) {
		m.fatal(fmt.Errorf("shard: entry %d depends on entry %d and event %d, but this replica is at %d and %d: lost state",
			index, h.Base, h.Head, m.meta.Base, m.meta.Head))
		return result{stale: true}
	}

	next := m.meta.withEntryTime(h.Time)
	next.Base = index
	var typed []domain.Event
	if t := m.typed.Load(); t != nil && len(data) > 0 && t.entry == &data[0] {
		typed = t.events
	}
	m.slab = make([]tailEvent, 0, min(h.Events, tailEvents))
	if err := m.execute(r, b, &next, typed); err != nil {
		m.fatal(fmt.Errorf("shard: entry %d: %w", index, err))
		return result{stale: true}
	}

	m.key = store.AppendStateKey(m.key[:0], m.shard, store.KindMeta, metaKey)
	if err := b.Set(m.key, next.append(nil), nil); err != nil {
		m.fatal(err)
	}
	m.meta = next
	return result{}
}

func (m *Machine) execute(r *wire.EntryReader, b *pebble.Batch, next *Meta, typed []domain.Event) error {
	for {
		op, ok, err := r.Next()
		if err != nil || !ok {
			return err
		}
		kind := store.Kind(op.Kind)
		if kind == kindRedactedEvent {
			if err := m.replaceEvent(op, b, next); err != nil {
				return err
			}
			continue
		}
		m.key = store.AppendStateKey(m.key[:0], m.shard, kind, op.Key)
		if kind == store.KindMeta {
			if next.Freeze, err = freezeOf(op); err != nil {
				return err
			}
		}
		switch op.Op {
		case wire.OpDelete:
			err = b.Delete(m.key, nil)
		case wire.OpDeleteRange:
			if kind == store.KindEvent {
				next.First = binary.BigEndian.Uint64(op.Value)
			}
			err = b.DeleteRange(m.key, store.StateKey(m.shard, kind, op.Value), nil)
		default:
			if kind == store.KindEvent {
				if err := m.event(op, next, typed); err != nil {
					return err
				}
			}
			d := b.SetDeferred(len(m.key), len(op.Value))
			copy(d.Key, m.key)
			copy(d.Value, op.Value)
			err = d.Finish()
		}
		if err != nil {
			return err
		}
	}
}

// event checks that an event follows the head of the log without a gap, and stages it for the feed.
func (m *Machine) event(op wire.Op, next *Meta, typed []domain.Event) error {
	seq := binary.BigEndian.Uint64(op.Key)
	if seq != next.Head+1 {
		return fmt.Errorf("event %d follows event %d", seq, next.Head)
	}

	next.Head = seq
	if len(typed) > 0 {
		if i := seq - typed[0].Seq; i < uint64(len(typed)) {
			m.note(&typed[i], len(op.Value))
			return nil
		}
	}

	ev, err := wire.ReadEventHeader(seq, append([]byte(nil), op.Value...))
	if err != nil {
		return err
	}

	m.note(&ev, len(op.Value))
	return nil
}

func (m *Machine) note(ev *domain.Event, size int) {
	m.slab = append(m.slab, tailEvent{ev: *ev, size: size})
	m.fresh = append(m.fresh, &m.slab[len(m.slab)-1])
}

// Applied implements [replica.StateMachine]. It publishes the metadata and events that Apply has staged.
func (m *Machine) Applied(index uint64) {
	m.hasher.applied(index)
	meta := m.meta
	m.public.Store(&meta)
	m.feed.publish(m.fresh, meta)
	clear(m.fresh)
	m.fresh = m.fresh[:0]
	m.slab = nil
}

// Restored implements [replica.StateMachine]. It reloads the metadata after a snapshot has replaced the state.
func (m *Machine) Restored() {
	if err := m.load(); err != nil {
		m.fatal(err)
		return
	}
	m.fresh = nil
	m.feed.reset(m.meta)
}
