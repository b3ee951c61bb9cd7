package shard

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/store"
	"ticketing/runtime/wire"
)

// Size limits of a feed.
const (
	tailEvents = 512       // newest events cached in memory, per shard
	tailBytes  = 512 << 10 // their total encoded size
	pollEvents = 512       // events returned by one poll
	pollBytes  = 512 << 10 // their total encoded size
)

var (
	// ErrTrimmed means that events after the cursor have been deleted. The consumer must bootstrap from the state.
	ErrTrimmed = errors.New("shard: the events after this cursor are no longer retained")
	// ErrAhead means that the cursor is beyond the end of a fully replayed log, or belongs to another epoch. Either
	// way, this is not the log that the consumer has been reading.
	ErrAhead = errors.New("shard: the cursor does not belong to this event log")
)

// A Cursor is a position in a shard's event log. It covers the events up to and including Seq. Epoch 0 matches any
// epoch, and is used only by consumers that have not read anything yet.
type Cursor struct {
	Epoch uint64 `cbor:"1,keyasint"`
	Seq   uint64 `cbor:"2,keyasint"`
}

// A Consumer is one reader of a shard's log.
type Consumer struct {
	Service string // the consuming service
	Shard   int
	Want    func(ev *domain.Event) bool // filters by header; nil accepts every event
}

// A tailEvent is a cached event. Its data is decoded lazily, for the first consumer that wants it.
type tailEvent struct {
	ev      domain.Event // immutable once published, because readers share it
	size    int
	decode  sync.Once
	decoded any
}

// typed returns the event with its data decoded. If decoding fails, Data keeps the raw bytes, which handlers reject.
func (t *tailEvent) typed() domain.Event {
	ev := t.ev
	t.decode.Do(func() {
		_ = wire.DecodeEventData(&ev)
		t.decoded = ev.Data
	})
	ev.Data = t.decoded
	return ev
}

// A Feed serves one replica's event log to consumers by long polling. It reads the newest events from memory, and older
// ones from the store. It is safe for concurrent use.
type Feed struct {
	shard store.ShardID
	db    *pebble.DB
	fatal func(error)

	mu      sync.Mutex
	meta    Meta
	tail    []*tailEvent // the newest events, contiguous up to meta.Head
	bytes   int
	active  bool // events were published since the last call of releaseIfIdle
	waiting map[*waiter]struct{}
	acks    map[ack]uint64
	// complete is set if this replica has applied every committed entry. While a restarted replica replays its Raft
	// log, a consumer's cursor may legitimately be ahead of it.
	complete bool
	over     bool // the replica has been closed or removed from this node
}

type ack struct {
	service string
	shard   int
}

// A waiter is a blocked poll that has found no wanted event up to seen.
type waiter struct {
	want func(ev *domain.Event) bool
	seen uint64
	wake chan struct{}
}

func newFeed(shard store.ShardID, db *pebble.DB, meta Meta, fatal func(error)) *Feed {
	return &Feed{
		shard:   shard,
		db:      db,
		fatal:   fatal,
		meta:    meta,
		waiting: map[*waiter]struct{}{},
		acks:    map[ack]uint64{},
	}
}

// publish makes new events visible, and wakes the waiters that want one of them.
func (f *Feed) publish(fresh []*tailEvent, meta Meta) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.meta = meta
	if len(fresh) == 0 {
		return
	}

	f.active = true
	f.tail = append(f.tail, fresh...)
	for _, t := range fresh {
		f.bytes += t.size
	}

	drop := 0
	for drop < len(f.tail)-1 && (len(f.tail)-drop > tailEvents || f.bytes > tailBytes) {
		f.bytes -= f.tail[drop].size
		drop++
	}

	// Polls may still be reading the evicted prefix, so it is not cleared. It is freed when append reallocates.
	f.tail = f.tail[drop:]
	for w := range f.waiting {
		f.offer(w, fresh)
	}
}

// releaseIfIdle drops the cached events if none was published since the last call. Consumers have normally read them by
// then, and a quiet server would otherwise keep megabytes of pointers for the garbage collector to scan.
func (f *Feed) releaseIfIdle() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.active {
		f.tail = nil
		f.bytes = 0
	}
	f.active = false
}

// offer wakes a waiter if it wants one of the events, and advances its position otherwise. f.mu must be held.
func (f *Feed) offer(w *waiter, fresh []*tailEvent) {
	for _, t := range fresh {
		if t.ev.Seq <= w.seen {
			continue // replayed after a restart; the consumer already has it
		}
		if w.want == nil || w.want(&t.ev) {
			delete(f.waiting, w)
			close(w.wake)
			return
		}
		w.seen = t.ev.Seq
	}
}

// reset drops the cached events and wakes all waiters, after a snapshot has replaced the state.
func (f *Feed) reset(meta Meta) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.meta = meta
	f.tail = nil
	f.bytes = 0
	for w := range f.waiting {
		delete(f.waiting, w)
		close(w.wake)
	}
}

// setComplete records whether the replica has applied every committed entry, and wakes all waiters.
func (f *Feed) setComplete(complete bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.complete = complete
	for w := range f.waiting {
		delete(f.waiting, w)
		close(w.wake)
	}
}

// end makes pending and future polls return [ErrNoLog]. It is called when the replica stops.
func (f *Feed) end() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.over = true
	for w := range f.waiting {
		delete(f.waiting, w)
		close(w.wake)
	}
}

// Head returns the cursor of the newest event.
func (f *Feed) Head() Cursor {
	f.mu.Lock()
	defer f.mu.Unlock()
	return Cursor{f.meta.Epoch, f.meta.Head}
}

// Poll returns the next events after a cursor that the consumer wants, and the cursor up to which it has scanned. If
// there are none, it blocks until one arrives, wait elapses or ctx is done. upto may advance even if no events are
// returned. durable acknowledges the consumer's committed cursor, up to which the log may be trimmed.
//
// Poll can fail with [ErrTrimmed], [ErrAhead] or [ErrNoLog]. The events' data is shared and must not be modified.
func (f *Feed) Poll(ctx context.Context, c Consumer, after Cursor, durable uint64,
	wait time.Duration) (evs []domain.Event, upto Cursor, err error) {
	var timeout <-chan time.Time
	for {
		evs, upto, w, err := f.next(c, after, durable)
		if maxLag > 0 && len(evs) > 0 && rand.IntN(3) == 0 {
			pause(ctx, rand.N[time.Duration](maxLag))
		}
		if err != nil || len(evs) > 0 {
			return evs, upto, err
		}
		if w == nil {
			after = upto // this page had no wanted events
			continue
		}
		if timeout == nil {
			t := time.NewTimer(wait)
			defer t.Stop()
			timeout = t.C
		}
		select {
		case <-w.wake:
			after = Cursor{upto.Epoch, w.seen}
		case <-timeout:
			return nil, Cursor{upto.Epoch, f.removeWaiter(w)}, nil
		case <-ctx.Done():
			return nil, Cursor{upto.Epoch, f.removeWaiter(w)}, nil
		}
	}
}

// removeWaiter unregisters a waiter, and returns the sequence number up to which it has scanned.
func (f *Feed) removeWaiter(w *waiter) uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.waiting, w)
	return w.seen
}

// next returns one page of wanted events after a cursor, which may be empty. At the head of the log, it registers and
// returns a waiter instead.
func (f *Feed) next(c Consumer, after Cursor, durable uint64) ([]domain.Event, Cursor, *waiter, error) {
	f.mu.Lock()
	if f.over {
		f.mu.Unlock()
		return nil, after, nil, ErrNoLog
	}

	meta := f.meta
	if after.Epoch == 0 { // a new consumer starts at the oldest retained event
		after.Epoch = meta.Epoch
		after.Seq = max(after.Seq, meta.First-1)
	}
	f.acks[ack{c.Service, c.Shard}] = durable
	if after.Epoch != meta.Epoch || (after.Seq > meta.Head && f.complete) {
		f.mu.Unlock()
		return nil, after, nil, ErrAhead
	}
	if after.Seq >= meta.Head {
		w := &waiter{want: c.Want, seen: after.Seq, wake: make(chan struct{})}
		f.waiting[w] = struct{}{}
		f.mu.Unlock()
		return nil, after, w, nil
	}

	var tail []*tailEvent
	if len(f.tail) > 0 && after.Seq+1 >= f.tail[0].ev.Seq {
		tail = f.tail[after.Seq+1-f.tail[0].ev.Seq:]
	}
	f.mu.Unlock()
	if after.Seq+1 < meta.First {
		return nil, after, nil, ErrTrimmed
	}
	if tail == nil {
		evs, upto, err := f.fromStore(c, after, meta)
		return evs, upto, nil, err
	}

	evs, upto := fromTail(c, after, tail)
	return evs, upto, nil, nil
}

// fromTail selects from cached events. It needs no lock, because published elements are immutable.
func fromTail(c Consumer, after Cursor, tail []*tailEvent) (evs []domain.Event, upto Cursor) {
	upto = after
	size := 0
	picked := make([]*tailEvent, 0, 128)
	for _, t := range tail {
		if c.Want == nil || c.Want(&t.ev) {
			size += t.size
			if (len(picked) > 0 && size > pollBytes) || len(picked) == pollEvents {
				break
			}
			picked = append(picked, t)
		}
		upto.Seq = t.ev.Seq
	}

	evs = slices.Grow(evs, len(picked))
	for _, t := range picked {
		evs = append(evs, t.typed())
	}
	return evs, upto
}

// fromStore reads at most a few thousand events from disk.
func (f *Feed) fromStore(c Consumer, after Cursor, meta Meta) (evs []domain.Event, upto Cursor, err error) {
	it, err := f.db.NewIter(&pebble.IterOptions{
		LowerBound: f.eventKey(after.Seq + 1),
		UpperBound: f.eventKey(meta.Head + 1),
	})
	if err != nil {
		f.fatal(fmt.Errorf("shard: reading events: %w", err))
		return nil, after, err
	}
	defer it.Close()

	upto = after
	size := 0
	for ok, n := it.First(), 0; ok && n < 8*pollEvents; ok, n = it.Next(), n+1 {
		seq := binary.BigEndian.Uint64(it.Key()[len(it.Key())-8:])
		if seq != upto.Seq+1 {
			return evs, upto, ErrTrimmed // trimmed since meta was read
		}
		ev, err := wire.ReadEventHeader(seq, append([]byte(nil), it.Value()...))
		if err != nil {
			return evs, upto, err
		}
		if c.Want == nil || c.Want(&ev) {
			size += len(it.Value())
			if (len(evs) > 0 && size > pollBytes) || len(evs) == pollEvents {
				return evs, upto, nil
			}
			_ = wire.DecodeEventData(&ev) // on failure the bytes stay, and the event becomes a dead letter
			evs = append(evs, ev)
		}
		upto.Seq = seq
	}

	if err := it.Error(); err != nil {
		f.fatal(fmt.Errorf("shard: reading events: %w", err))
		return nil, after, err
	}
	if upto == after {
		return nil, after, ErrTrimmed
	}
	return evs, upto, nil
}

func (f *Feed) eventKey(seq uint64) []byte {
	return store.StateKey(f.shard, store.KindEvent, binary.BigEndian.AppendUint64(nil, seq))
}

// Since returns the cursor just before the first retained event whose time is at or after at. It uses binary search,
// although event times within a shard are only nearly monotonic, so callers must allow a margin.
func (f *Feed) Since(at time.Time) (Cursor, error) {
	f.mu.Lock()
	meta := f.meta
	f.mu.Unlock()
	lo := meta.First
	hi := meta.Head + 1
	for lo < hi {
		mid := lo + (hi-lo)/2
		happened, found, err := f.timeOf(mid)
		if err != nil {
			return Cursor{}, err
		}
		if !found || happened.Before(at) { // not found: trimmed concurrently
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return Cursor{meta.Epoch, lo - 1}, nil
}

// timeOf returns the time of an event, if it is still retained.
func (f *Feed) timeOf(seq uint64) (at time.Time, found bool, err error) {
	v, c, err := f.db.Get(f.eventKey(seq))
	if errors.Is(err, pebble.ErrNotFound) {
		return at, false, nil
	}
	if err != nil {
		return at, false, fmt.Errorf("shard: reading events: %w", err)
	}
	defer c.Close()
	ev, err := wire.ReadEventHeader(seq, v)
	return ev.At, err == nil, err
}

// Ack records the committed cursor of a consumer that polls another replica.
func (f *Feed) Ack(service string, shard int, durable uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.acks[ack{service, shard}] = durable
}

// heard reports whether a service has polled or acknowledged on this replica.
func (f *Feed) heard(service string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	for who := range f.acks {
		if who.service == service {
			return true
		}
	}
	return false
}

// slowest returns the consumer shard with the lowest committed cursor, and that cursor. consumers maps services to
// their numbers of shards. A shard that has not reported to this replica yet counts as being at unheard, and makes all
// false.
func (f *Feed) slowest(consumers map[string]int, unheard uint64) (who ack, seq uint64, all bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	seq = f.meta.Head
	all = true
	for service, shards := range consumers {
		for i := range shards {
			at, heard := f.acks[ack{service, i}]
			if !heard {
				at = unheard
				all = false
			}
			if at < seq {
				who = ack{service, i}
				seq = at
			}
		}
	}
	return who, seq, all
}
