package store

import (
	"runtime"
	"slices"
	"sync"

	"github.com/cockroachdb/pebble/v2"
)

// compactions limits the concurrent compactions across all of a node's databases. Unscheduled compactions would do the
// same total work, but take CPU time from requests when they coincide. Delete-only compactions are quick, and bypass
// the limit.
type compactions struct {
	limit int // at least 1

	mu      sync.Mutex
	running int
	waiting []*compactor // FIFO queue of databases that were denied a slot, or may need another
}

// compactionLimit returns the number of concurrent compactions, which leaves half of the CPUs for requests.
func compactionLimit() int { return max(1, runtime.GOMAXPROCS(0)/2) }

// tryAcquire takes a slot if one is free. Otherwise it queues the database, which is called back later.
func (a *compactions) tryAcquire(c *compactor) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.running < a.limit {
		a.running++
		return true
	}
	a.add(c)
	return false
}

// enqueue queues a database that may need a slot.
func (a *compactions) enqueue(c *compactor) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.add(c)
}

// add queues a database, unless it is already queued. a.mu must be held.
func (a *compactions) add(c *compactor) {
	if !slices.Contains(a.waiting, c) {
		a.waiting = append(a.waiting, c)
	}
}

// release frees a slot.
func (a *compactions) release() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.running--
}

// next takes a slot for the first database in the queue. It returns nil if the queue is empty or no slot is free.
func (a *compactions) next() *compactor {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.running >= a.limit || len(a.waiting) == 0 {
		return nil
	}
	a.running++
	c := a.waiting[0]
	a.waiting = a.waiting[1:]
	return c
}

// compactor connects one database to the shared limit. It implements pebble.CompactionScheduler and
// pebble.CompactionGrantHandle.
type compactor struct {
	all *compactions
	db  pebble.DBForCompaction

	calls  sync.Mutex // held during calls to db
	closed bool       // guarded by calls
}

// Register implements pebble.CompactionScheduler.
func (c *compactor) Register(_ int, db pebble.DBForCompaction) { c.db = db }

// Unregister implements pebble.CompactionScheduler. After it returns, the database is not called again.
func (c *compactor) Unregister() {
	c.calls.Lock()
	defer c.calls.Unlock()
	c.closed = true
}

// TrySchedule implements pebble.CompactionScheduler. After a denial, Pebble does not ask again, but waits for a
// callback.
func (c *compactor) TrySchedule() (bool, pebble.CompactionGrantHandle) { return c.all.tryAcquire(c), c }

// UpdateGetAllowedWithoutPermission implements pebble.CompactionScheduler.
func (c *compactor) UpdateGetAllowedWithoutPermission() {}

// Started implements pebble.CompactionGrantHandle.
func (c *compactor) Started() {}

// MeasureCPU implements pebble.CompactionGrantHandle.
func (c *compactor) MeasureCPU(pebble.CompactionGoroutineKind) {}

// CumulativeStats implements pebble.CompactionGrantHandle.
func (c *compactor) CumulativeStats(pebble.CompactionGrantHandleStats) {}

// Done implements pebble.CompactionGrantHandle. It passes the slot to the next waiting database.
func (c *compactor) Done() {
	c.all.release()
	for next := c.all.next(); next != nil; next = c.all.next() {
		if next.schedule() {
			c.all.enqueue(next) // Pebble does not report whether it has more work
		} else {
			c.all.release()
		}
	}
}

// schedule offers the database a slot, and reports whether it started a compaction.
func (c *compactor) schedule() bool {
	c.calls.Lock()
	defer c.calls.Unlock()
	return !c.closed && c.db.Schedule(c)
}
