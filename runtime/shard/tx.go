package shard

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sort"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// A Key identifies a value in a shard's state. Every key begins with a slot, so that a restore can change the number of
// shards.
type Key []byte

// KeyOf returns a key that belongs to an item. table selects the type of value, and rest distinguishes the item's
// values within that table.
func KeyOf(table byte, id domain.ID, rest ...[]byte) Key {
	k := make(Key, 0, 3+len(id)+16)
	k = append(k, id[0], id[1], table)
	return appendAll(append(k, id[:]...), rest)
}

// KeyAt returns a key that belongs to a slot rather than to an item.
func KeyAt(table byte, slot domain.Slot, rest ...[]byte) Key {
	return appendAll(append(binary.BigEndian.AppendUint16(make(Key, 0, 40), uint16(slot)), table), rest)
}

func appendAll(k Key, rest [][]byte) Key {
	for _, r := range rest {
		k = append(k, r...)
	}
	return k
}

// Table returns the table of a key.
func (k Key) Table() byte { return k[2] }

// Slot returns the key's slot.
func (k Key) Slot() domain.Slot { return domain.Slot(k[0])<<8 | domain.Slot(k[1]) }

// A write is one buffered change.
type write struct {
	kind     store.Kind
	key, val []byte // a nil val deletes the key
	cache    bool   // the value will be read soon, so it goes into the read cache
}

// A View is a consistent, read-only view of a shard's state. It is valid only during the call that receives it. A
// storage error stops the process. A value that cannot be decoded fails the command as Internal, and stays in the
// store.
type View struct {
	shard store.ShardID
	db    pebble.Reader
	batch *batch // the writes of earlier commands; nil when reading a snapshot
	own   []write
	fatal func(error)
	codec Codec  // nil: values are stored as they are
	key   []byte // scratch

	counter *store.Counter // may be nil
}

// Batch returns the serial number of the current batch, or 0 outside of a batch. A value that was read in a batch stays
// valid for the rest of that batch, unless the batch overwrites it.
func (v *View) Batch() uint64 {
	if v.batch == nil {
		return 0
	}
	return v.batch.serial
}

// Format returns the cluster format. Data of a newer format must not be written, because some member may be unable to
// read it. It is never less than the floor, which it returns outside of a batch.
func (v *View) Format() int {
	if v.batch == nil {
		return domain.FloorFormat
	}
	return max(v.batch.format, domain.FloorFormat)
}

// Epoch is the epoch of the shard's event log. A restore or a recovery starts a new one, which is the same for all
// shards. It is 0 outside of batches.
func (v *View) Epoch() uint64 {
	if v.batch == nil {
		return 0
	}
	return v.batch.base.Epoch
}

// Now returns the time of the entry being evaluated, or zero outside of a batch. It advances while a batch is open,
// and decreases when the clock is set back by more than [domain.ClockLeeway].
func (v *View) Now() time.Time {
	if v.batch == nil {
		return time.Time{}
	}
	return time.UnixMilli(v.batch.now).UTC()
}

// Latest is like Now, but never decreases. It is for ordering, and may be far ahead of the clock.
func (v *View) Latest() time.Time {
	if v.batch == nil {
		return time.Time{}
	}
	return time.UnixMilli(v.batch.latest()).UTC()
}

// errDecode is the panic value for a stored value that cannot be decoded. Actor.guarded and catchDecode recover it.
type errDecode struct{ err error }

// Get decodes the value of a key into the pointer value, and reports whether the key exists.
func (v *View) Get(k Key, value any) bool {
	return v.read(store.KindState, k, func(b []byte) { v.decode(k, b, value) })
}

func (v *View) decode(key, b []byte, value any) {
	err := wire.Unmarshal(b, value)
	if err == nil && v.codec != nil {
		err = v.codec.Expand(v, value)
	}
	if err != nil {
		panic(errDecode{fmt.Errorf("key %x: %w", string(key), err)}) // the copy lets callers keep keys on the stack
	}
}

// Has reports whether a key has a value.
func (v *View) Has(k Key) bool { return v.read(store.KindState, k, func([]byte) {}) }

// read finds the newest value of a key. It checks this command's writes, then the batch, and then the store. The value
// is valid only during the call to use.
func (v *View) read(kind store.Kind, k []byte, use func([]byte)) bool {
	own := v.own
	if !v.mayBeWritten(kind, k) {
		own = nil
	}
	for i := len(own) - 1; i >= 0; i-- {
		if w := &own[i]; w.kind == kind && bytes.Equal(w.key, k) {
			if w.val != nil {
				use(w.val)
			}
			return w.val != nil
		}
	}

	if v.batch != nil {
		if val, ok := v.batch.lookup(kind, k); ok {
			if val != nil {
				use(val)
			}
			return val != nil
		}
	}
	if v.batch == nil || !cached(kind) {
		return v.stored(kind, k, use)
	}

	found := v.stored(kind, k, func(val []byte) {
		v.batch.cacheRead(kind, k, val)
		use(val)
	})
	if !found {
		v.batch.cacheRead(kind, k, nil)
	}
	return found
}

// stored finds the committed value of a key.
func (v *View) stored(kind store.Kind, k []byte, use func([]byte)) bool {
	if v.batch != nil {
		v.batch.lookups++
	}
	v.key = store.AppendStateKey(v.key[:0], v.shard, kind, k)
	val, c, err := v.counter.Get(v.db, v.key)
	if errors.Is(err, pebble.ErrNotFound) {
		return false
	}
	if err != nil {
		v.fatal(fmt.Errorf("shard: reading: %w", err))
		panic(err) // fatal does not return in production
	}
	defer c.Close()
	use(val)
	return true
}

// Scan calls fn in key order for each key with the prefix, until fn returns false. decode decodes the key's value.
// Every scan makes a pass over the uncommitted batch, so use it for an item's lists, and avoid it on hot paths.
func (v *View) Scan(prefix Key, fn func(k Key, decode func(value any)) bool) {
	v.ScanFrom(prefix, prefix, fn)
}

// ScanFrom is like Scan, but starts at the first key at or after from.
func (v *View) ScanFrom(prefix, from Key, fn func(k Key, decode func(value any)) bool) {
	v.scanFrom(store.KindState, prefix, from, func(k, val []byte) bool {
		return fn(Key(k), func(value any) { v.decode(k, val, value) })
	})
}

func (v *View) scan(kind store.Kind, prefix []byte, fn func(k, val []byte) bool) {
	v.scanFrom(kind, prefix, prefix, fn)
}

func (v *View) scanFrom(kind store.Kind, prefix, from []byte, fn func(k, val []byte) bool) {
	it := v.iterator(kind, prefix)
	defer it.Close()
	v.walk(it, kind, prefix, from, func(k Key, val []byte) bool { return fn(slices.Clone(k), val) })
}

// iterator returns an iterator over the committed keys with the prefix.
func (v *View) iterator(kind store.Kind, prefix []byte) store.Iterator {
	if v.batch != nil {
		v.batch.scans++
	}
	lo := store.AppendStateKey(nil, v.shard, kind, prefix)
	it, err := v.counter.Track(v.db.NewIter(&pebble.IterOptions{LowerBound: lo, UpperBound: prefixEnd(lo)}))
	if err != nil {
		v.fatal(fmt.Errorf("shard: scanning: %w", err))
		panic(err)
	}
	return it
}

// walk merges the iterator with the uncommitted writes, and calls fn for each key that has the prefix and is at or
// after from. The iterator's bounds may be wider than the prefix. k and val are valid only during the call.
func (v *View) walk(it store.Iterator, kind store.Kind, prefix, from []byte, fn func(k Key, val []byte) bool) {
	if bytes.Compare(from, prefix) < 0 {
		from = prefix
	}
	fresh := v.uncommitted(kind, prefix)
	for len(fresh) > 0 && bytes.Compare(fresh[0].key, from) < 0 {
		fresh = fresh[1:]
	}

	v.key = store.AppendStateKey(v.key[:0], v.shard, kind, from)
	skip := len(v.key) - len(from)
	ok := it.SeekGE(v.key)
	for {
		ok = ok && bytes.HasPrefix(it.Key()[skip:], prefix)
		switch {
		case len(fresh) > 0 && (!ok || bytes.Compare(fresh[0].key, it.Key()[skip:]) <= 0):
			w := fresh[0]
			fresh = fresh[1:]
			if ok && bytes.Equal(w.key, it.Key()[skip:]) {
				ok = it.Next()
			}
			if w.val != nil && !fn(w.key, w.val) {
				return
			}
		case ok:
			if !fn(it.Key()[skip:], it.Value()) {
				return
			}
			ok = it.Next()
		default:
			if err := it.Error(); err != nil {
				v.fatal(fmt.Errorf("shard: scanning: %w", err))
			}
			return
		}
	}
}

// uncommitted returns the newest uncommitted write of every key under prefix, in order.
func (v *View) uncommitted(kind store.Kind, prefix []byte) []write {
	if (v.batch == nil && len(v.own) == 0) || !v.mayBeWritten(kind, prefix) {
		return nil
	}

	newest := map[string]write{}
	if v.batch != nil {
		v.batch.each(kind, prefix, func(w write) { newest[string(w.key)] = w })
	}
	for _, w := range v.own {
		if w.kind == kind && bytes.HasPrefix(w.key, prefix) {
			newest[string(w.key)] = w
		}
	}

	ws := make([]write, 0, len(newest))
	for _, w := range newest {
		ws = append(ws, w)
	}

	sort.Slice(ws, func(i, j int) bool { return bytes.Compare(ws[i].key, ws[j].key) < 0 })
	return ws
}

// prefixEnd returns the exclusive upper bound of the keys with prefix p.
func prefixEnd(p []byte) []byte {
	end := slices.Clone(p)
	for i := len(end) - 1; i >= 0; i-- {
		end[i]++
		if end[i] != 0 {
			return end[:i+1]
		}
	}
	return nil
}

// A Tx is the transaction of one command or event: a View plus a write buffer. Its writes commit atomically with the
// batch if the handler succeeds, and are discarded otherwise.
type Tx struct {
	View
	eraser  *Eraser // may be nil
	at      time.Time
	events  []domain.EventData
	inOrder bool

	losable   func(Key) bool // see AllowEarlyReply
	replyMode replyMode      // set once the command has succeeded

	indexes  []Index
	changed  []changedGroup
	bypassed [2]byte // the tables of the indexes that ignore writes; see PutIndexed
}

// InOrder reports whether the current event is being delivered in log order, so that neither it nor a later event of
// that log has had effects on this shard. It is false for a redelivered dead letter.
func (tx *Tx) InOrder() bool { return tx.inOrder }

// At returns the time of the current command or event, with millisecond precision. Services must not read the clock.
func (tx *Tx) At() time.Time { return tx.at }

// Put sets a value.
func (tx *Tx) Put(k Key, value any) {
	tx.noteChange(k)
	if tx.codec != nil {
		value = tx.codec.Compact(tx, value)
	}
	tx.set(store.KindState, k, tx.batch.encode(value))
}

// Delete removes a value.
func (tx *Tx) Delete(k Key) {
	tx.noteChange(k)
	tx.set(store.KindState, k, nil)
}

// Mark returns a savepoint for [Tx.Rewind]. It covers writes, but not events.
func (tx *Tx) Mark() int { return len(tx.own) }

// Rewind rolls back every Put and Delete since a savepoint of this Tx.
func (tx *Tx) Rewind(mark int) { tx.own = tx.own[:mark] }

// Emit appends an event to the shard's log. data must be a pointer to an event struct. The Tx takes ownership, and
// shares it with consumers in this process, so it must not be modified afterward.
func (tx *Tx) Emit(data domain.EventData) { tx.events = append(tx.events, data) }

func (tx *Tx) set(kind store.Kind, key, val []byte) {
	if kind == store.KindState {
		tx.reindexState(key, val)
	}
	tx.add(write{kind: kind, key: key, val: val})
}

func (tx *Tx) add(w write) {
	tx.batch.written.add(w.kind, w.key)
	tx.own = append(tx.own, w)
}
