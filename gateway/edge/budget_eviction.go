package edge

import (
	"cmp"
	"slices"
	"time"
)

const (
	// scanInterval is the least time between two searches for connections to evict.
	scanInterval = 20 * time.Millisecond

	// How long a connection may stall before it is evicted. Nothing is evicted while its budget has room.
	usualGrace    = time.Second
	shortGrace    = 250 * time.Millisecond // while the budget is overdrawn
	transferGrace = 10 * time.Second       // for an upload or a download that would be expensive to repeat
)

// overdrawn reports whether charges have taken the budget far beyond its limit.
func (b *budget) overdrawn() bool { return b.used.Load() > b.limit+b.limit/8 }

// evict frees at least the missing bytes if enough eligible connections have stalled. It begins with the client that
// holds the most, and with its connection that has stalled longest. held: mu
func (b *budget) evict(missing int64, eligible func(*reservation) bool) {
	now := uptime()
	if now-b.scanned < scanInterval {
		return
	}
	b.scanned = now

	type victim struct {
		*reservation
		stalled time.Duration
	}
	var victims []victim
	for r := range b.granted {
		if r.conn.isEvicted() {
			missing -= r.size // its goroutine is about to release it
		} else if stalled := r.conn.stalledFor(now); stalled >= b.graceOf(r) && eligible(r) {
			victims = append(victims, victim{r, stalled})
		}
	}
	slices.SortFunc(victims, func(x, y victim) int {
		return cmp.Or(cmp.Compare(y.usage.held, x.usage.held), cmp.Compare(y.stalled, x.stalled))
	})

	for _, v := range victims {
		if missing <= 0 {
			return
		}
		if v.conn.evict(now - v.stalled) {
			missing -= v.size
		}
	}
}

// held: mu
func (b *budget) graceOf(r *reservation) time.Duration {
	switch {
	case r.conn.transferring.Load():
		return transferGrace
	case b.overdrawn():
		return shortGrace
	}
	return b.grace
}
