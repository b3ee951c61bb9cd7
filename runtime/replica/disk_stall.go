package replica

import (
	"errors"
	"time"
)

// A leader whose disk hangs can commit nothing, and raft does not notice: it waits for the disk in its main
// goroutine, while others send the heartbeats, which need no disk. So this node says nothing as a leader while its
// disk hangs, and the followers elect. Whoever waits here is sent to the next leader. If the disk answers yet, raft
// hears of that one, and follows.

// lookAtDisk is how often whoever waits for raft looks whether the disk hangs.
const lookAtDisk = 500 * time.Millisecond

var errHangs = errors.New("replica: this node's disk is stalled")

// hangs reports whether this node's disk does not answer. Alone in its group, a replica waits for it: nobody else
// could lead.
func (r *Replica) hangs() bool { return r.cfg.Store.Hangs() && r.otherVoters() }

// silenced is asked before each request that this replica sends as a leader.
func (r *Replica) silenced() bool {
	if !r.hangs() {
		return false
	}
	r.signal()
	return true
}
