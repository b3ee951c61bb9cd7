package store

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// stallDivisor divides [Options.Patience] to give the time after which the disk counts as stalled. Other nodes then
// take over leadership, and this node continues if the disk recovers.
const stallDivisor = 4

// slowOps tracks the writes and syncs that are taking long.
type slowOps struct {
	limit time.Duration // duration at which the disk counts as stalled
	some  atomic.Bool   // some operation has reached the limit

	mu  sync.Mutex
	all map[*slowOp]time.Duration // guarded by mu; elapsed time of each operation
}

// A slowOp is one slow write or sync.
type slowOp struct{ doing, name string }

// note records an operation's elapsed time.
func (w *slowOps) note(one *slowOp, took time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.all == nil {
		w.all = map[*slowOp]time.Duration{}
	}
	w.all[one] = took
	w.some.Store(w.longest() != nil)
}

// end removes an operation that has completed.
func (w *slowOps) end(one *slowOp) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.all, one)
	w.some.Store(w.longest() != nil)
}

// longest returns the slowest operation that has reached the limit, or nil. w.mu must be held.
func (w *slowOps) longest() (longest *slowOp) {
	for one, took := range w.all {
		if took >= w.limit && (longest == nil || took > w.all[longest]) {
			longest = one
		}
	}
	return longest
}

// Hangs reports whether the disk is stalled: a write or sync has been blocked for a quarter of [Options.Patience]. A
// stalled node must not lead, because its writes may never complete.
func (n *Node) Hangs() bool { return n.slow.some.Load() }

// Hanging describes the stalled operation and its duration. It returns "" unless the disk is stalled.
func (n *Node) Hanging() string {
	n.slow.mu.Lock()
	defer n.slow.mu.Unlock()
	w := n.slow.longest()
	if w == nil {
		return ""
	}
	return fmt.Sprintf("%s %s: the disk has not responded for %v", w.doing, w.name, n.slow.all[w])
}
