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
	shortGrace    = 250 * time.Millisecond // beyond the overdraft; see also favorsLighter
	transferGrace = 10 * time.Second       // for an upload or a download that would be expensive to repeat

	// lighterGraces is how many times longer the grace of a lighter client is. On a busy machine, its connection can
	// stall just because the server has not read it yet.
	lighterGraces = 5
)

// overdraft is how far charges may exceed the limit while stalled connections have their usual grace.
func (b *budget) overdraft() int64 { return b.limit / 8 }

// isModest reports whether a client that holds that much has less than half of the average. held: mu
func (b *budget) isModest(held int64) bool { return 2*held*int64(len(b.clients)) < b.used.Load() }

// evict frees at least the missing bytes if enough eligible connections have stalled. It begins with the client that
// holds the most, and with its connection that has stalled longest. It spares modest clients. held: mu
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
			continue
		}

		stalled := r.conn.stalledFor(now)
		expired := b.lease > 0 && b.contended && now >= r.expires
		if (expired || stalled >= b.graceOf(r)) && !b.isModest(r.usage.held) && eligible(r) {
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
		return b.transferGrace
	case b.favorsLighter && r.usage.held*int64(len(b.clients)) < b.used.Load():
		return lighterGraces * b.grace
	case !b.hasRoom(-b.overdraft()), b.favorsLighter && r.usage.held > b.used.Load()/2:
		return min(b.grace, shortGrace)
	}
	return b.grace
}
