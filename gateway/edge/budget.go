package edge

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// A clientID is a hash of an account, an API key or a network.
type clientID uint64

// A budget divides a number of bytes among clients, so that the memory that they make the server hold has a bound.
//
// A reservation that does not fit waits, and the client that asks for the least is served first. Meanwhile, the budget
// evicts connections that hold a reservation and make no progress.
type budget struct {
	limit int64 // for all clients together
	share int64 // for one client, unless it has only one reservation

	// How long a connection may stall before it can be evicted; the second applies while it is transferring.
	grace, transferGrace time.Duration

	// lease is how long a reservation may keep other clients waiting, even if it makes progress; 0 is forever.
	lease time.Duration
	// favorsLighter gives a client that holds less than the average a longer grace, and one that holds more than all
	// others only shortGrace.
	favorsLighter bool

	used atomic.Int64 // changed under mu

	mu          sync.Mutex
	granted     map[*reservation]struct{}
	waiting     []*reservation
	clients     map[clientID]*usage // of those with a granted or a waiting reservation
	contended   bool                // a reservation waits for other clients, so new ones must queue behind it
	arbitrating bool                // arbitrate is running
	changed     chan struct{}       // wakes arbitrate
	scanned     time.Duration       // when evict last looked for victims; see [uptime]
}

// usage is what one client has of a budget, and what it waits for, in bytes.
type usage struct {
	held, wanted int64
	reservations int
}

// A reservation is a connection's part of a budget. Its methods do nothing if it is nil.
type reservation struct {
	budget *budget
	conn   *conn

	// held: budget.mu
	client  clientID
	usage   *usage
	size    int64
	granted bool
	expires time.Duration // the uptime at which its lease ends, if the budget has one

	socketBytes atomic.Int64  // see chargeSocket
	ready       chan struct{} // closed when a waiting reservation is granted
}

func newBudget(limit, share int64) *budget {
	return &budget{
		limit:         limit,
		share:         share,
		grace:         usualGrace,
		transferGrace: transferGrace,
		granted:       map[*reservation]struct{}{},
		clients:       map[clientID]*usage{},
		changed:       make(chan struct{}, 1),
		scanned:       uptime() - scanInterval,
	}
}

// reserve returns nil if there is no room in time, or if the connection is evicted while it waits.
func (b *budget) reserve(c *conn, client clientID, size int64, wait time.Duration) *reservation {
	b.mu.Lock()
	r := b.register(c, client, size)
	switch {
	case !b.contended && r.usage.wanted == 0 && b.withinShare(r) && b.hasRoom(size):
		b.grant(r)
		b.mu.Unlock()
		return r
	case wait == 0:
		b.unregister(r)
		b.mu.Unlock()
		return nil
	}

	r.ready = make(chan struct{})
	r.usage.wanted += size
	b.waiting = append(b.waiting, r)
	b.notify()
	b.mu.Unlock()

	timeout := time.NewTimer(wait)
	defer timeout.Stop()
	select {
	case <-r.ready:
		return r
	case <-timeout.C:
	case <-c.evicted:
	}
	return b.withdraw(r)
}

// withdraw takes a reservation out of the queue and returns nil, unless it has just been granted.
func (b *budget) withdraw(r *reservation) *reservation {
	b.mu.Lock()
	defer b.mu.Unlock()
	if r.granted {
		return r
	}

	i := slices.Index(b.waiting, r)
	b.waiting = slices.Delete(b.waiting, i, i+1)
	r.usage.wanted -= r.size
	b.unregister(r)
	b.notify()
	return nil
}

// charge is reserve for memory that is in use already. If it exceeds the limit, stalled connections are evicted.
func (b *budget) charge(c *conn, client clientID, size int64) *reservation {
	b.mu.Lock()
	defer b.mu.Unlock()
	r := b.register(c, client, size)
	b.grant(r)
	b.notify()
	return r
}

// duplicate charges a reservation's client once more, for an owner that outlives the reservation.
func (r *reservation) duplicate() *reservation {
	r.budget.mu.Lock()
	client := r.client
	r.budget.mu.Unlock()
	return r.budget.charge(r.conn, client, connectionCost)
}

// isWaiting reports whether a client waits for a reservation.
func (b *budget) isWaiting(client clientID) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	u := b.clients[client]
	return u != nil && u.wanted > 0
}

// grow changes the size of a granted reservation without waiting. A negative change shrinks it.
func (r *reservation) grow(change int64) {
	if r == nil || change == 0 {
		return
	}

	b := r.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	b.resize(r, change)
}

// tryGrow is grow, but reports false instead of exceeding the overdraft. A large change must even leave a quarter of
// the budget free, or a few of them would keep new connections out. A client that stays modest always succeeds.
func (r *reservation) tryGrow(change int64) bool {
	if r == nil {
		return true
	}

	b := r.budget
	b.mu.Lock()
	defer b.mu.Unlock()

	const largeChange = 64 << 10
	spare := -b.overdraft()
	if change > largeChange {
		spare = b.limit / 4
	}
	if !b.hasRoom(change+spare) && !b.isModest(r.usage.held+change) {
		return false
	}
	b.resize(r, change)
	return true
}

// held: mu
func (b *budget) resize(r *reservation, change int64) {
	if r.granted {
		r.size += change
		r.usage.held += change
		b.used.Add(change)
		b.notify()
	}
}

// transfer moves a granted reservation to another client.
func (r *reservation) transfer(client clientID) {
	if r == nil {
		return
	}

	b := r.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	if r.granted && r.client != client {
		r.usage.held -= r.size
		b.unregister(r)
		r.client = client
		r.usage = b.join(client)
		r.usage.held += r.size
	}
}

// shrinkTo returns what a granted reservation has beyond the given size. Only its owner may call it.
func (r *reservation) shrinkTo(size int64) { r.grow(min(size-r.size, 0)) }

// release returns a reservation. It is idempotent.
func (r *reservation) release() {
	if r == nil {
		return
	}

	b := r.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	if r.granted {
		r.granted = false
		r.usage.held -= r.size
		b.used.Add(-r.size)
		delete(b.granted, r)
		b.unregister(r)
		b.notify()
	}
}

// held: mu
func (b *budget) register(c *conn, client clientID, size int64) *reservation {
	return &reservation{budget: b, conn: c, client: client, usage: b.join(client), size: size}
}

// held: mu
func (b *budget) join(client clientID) *usage {
	u := b.clients[client]
	if u == nil {
		u = new(usage)
		b.clients[client] = u
	}
	u.reservations++
	return u
}

// held: mu
func (b *budget) unregister(r *reservation) {
	r.usage.reservations--
	if r.usage.reservations == 0 {
		delete(b.clients, r.client)
	}
}

// held: mu
func (b *budget) grant(r *reservation) {
	r.granted = true
	if b.lease > 0 {
		r.expires = uptime() + b.lease
	}
	r.usage.held += r.size
	b.used.Add(r.size)
	b.granted[r] = struct{}{}
}

func (b *budget) hasRoom(size int64) bool { return b.used.Load()+size <= b.limit }

// held: mu
func (b *budget) withinShare(r *reservation) bool {
	return b.share >= b.limit || r.usage.held == 0 || r.usage.held+r.size <= b.share
}

// held: mu
func (b *budget) underPressure() bool { return len(b.waiting) > 0 || !b.hasRoom(0) }

// notify starts or wakes arbitrate if it has work. held: mu
func (b *budget) notify() {
	switch {
	case b.arbitrating:
		select {
		case b.changed <- struct{}{}:
		default:
		}
	case b.underPressure():
		b.arbitrating = true
		go b.arbitrate()
	}
}

// arbitrate serves the queue and evicts connections, until nothing waits and the limit holds.
func (b *budget) arbitrate() {
	stalls := time.NewTicker(2 * scanInterval)
	defer stalls.Stop()
	for b.arbitrateOnce() {
		select {
		case <-b.changed:
		case <-stalls.C:
		}
	}
}

// arbitrateOnce reports whether work remains.
func (b *budget) arbitrateOnce() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	slices.SortStableFunc(b.waiting, func(x, y *reservation) int {
		return cmp.Compare(x.usage.held+x.usage.wanted, y.usage.held+y.usage.wanted)
	})

	// Nothing passes the first reservation that lacks room, or a large one would never get its turn.
	missing := b.used.Load() - b.limit
	b.contended = false
	b.waiting = slices.DeleteFunc(b.waiting, func(r *reservation) bool {
		if b.contended || !b.withinShare(r) {
			return false
		}
		if !b.hasRoom(r.size) {
			b.contended = true
			missing = b.used.Load() + r.size - b.limit
			return false
		}

		r.usage.wanted -= r.size
		b.grant(r)
		r.conn.noteProgress() // the client was not to blame for the wait
		close(r.ready)
		return true
	})

	if missing > 0 {
		b.evict(missing, func(*reservation) bool { return true })
	} else if len(b.waiting) > 0 { // each waits for its own client, which may be an address that many people share
		b.evict(b.waiting[0].size, func(r *reservation) bool { return r.usage.wanted > 0 })
	}

	b.arbitrating = b.underPressure()
	return b.arbitrating
}
