package store

import (
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// hangingAfter is the part of the disk's patience after which it hangs. Others take over then, and the node goes on
// if the disk answers yet.
const hangingAfter = 4

// waits are the writes and syncs that take long.
type waits struct {
	limit time.Duration // from which on the disk hangs
	some  atomic.Bool   // one of them takes as long as that

	mu  sync.Mutex
	all map[*wait]time.Duration // for how long; held: mu
}

// wait is one of them.
type wait struct{ doing, name string }

// note says how long one has taken by now.
func (w *waits) note(one *wait, took time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.all == nil {
		w.all = map[*wait]time.Duration{}
	}
	w.all[one] = took
	w.some.Store(w.longest() != nil)
}

// end forgets one that the disk has answered.
func (w *waits) end(one *wait) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.all, one)
	w.some.Store(w.longest() != nil)
}

// longest returns what takes longest, nil if nothing takes long enough to say that the disk hangs. held: mu
func (w *waits) longest() (longest *wait) {
	for one, took := range w.all {
		if took >= w.limit && (longest == nil || took > w.all[longest]) {
			longest = one
		}
	}
	return longest
}

// Hangs reports whether the disk has not answered for a quarter of its patience. A node in this state must not
// lead: what it is told to store may never be stored.
func (n *Node) Hangs() bool { return n.waits.some.Load() }

// Hanging says what the disk does not answer, and for how long; empty unless it hangs.
func (n *Node) Hanging() string {
	n.waits.mu.Lock()
	defer n.waits.mu.Unlock()
	w := n.waits.longest()
	if w == nil {
		return ""
	}
	return fmt.Sprintf("%s %s: the disk has not responded for %v", w.doing, w.name, n.waits.all[w])
}
