package replica

import (
	"errors"
	"time"
)

// A leader with a stalled disk cannot commit, but Raft does not detect that: its main goroutine blocks on the disk,
// while other goroutines keep sending heartbeats. So a leader sends no AppendEntries while its disk is stalled, and the
// followers time out and elect a new leader. Waiting callers are redirected. If the disk recovers, Raft learns of the
// new term and steps down.

// stallCheckInterval is how often a caller that waits for Raft checks for a disk stall.
const stallCheckInterval = 500 * time.Millisecond

var errDiskStalled = errors.New("replica: this node's disk is stalled")

// diskStalled reports whether this node's disk is stalled and another voter could take over. A sole voter waits for its
// disk instead.
func (r *Replica) diskStalled() bool { return r.cfg.Store.Hangs() && r.otherVoters() }

// silenced reports whether a disk stall or [Replica.Resign] must suppress the next request of a term's leader, and
// signals a leadership change if so.
func (r *Replica) silenced(term uint64) bool {
	if r.resigned.Load() != term && !r.diskStalled() {
		return false
	}
	r.signal()
	return true
}
