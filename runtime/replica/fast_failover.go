package replica

import (
	"errors"
	"hash/fnv"
	"io"
	"slices"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
)

// Fast failover. A leader can be silent for many reasons, so followers normally wait up to twice the heartbeat timeout
// before an election. A process exit is detectable sooner: its connections close, and its address refuses new ones. The
// followers then start elections right away, staggered to avoid a split vote. A false positive only costs an election,
// and Raft still decides the winner.
const (
	// probeTimeout limits the dial that probes the leader. A leader that does not respond may be partitioned or busy,
	// so the normal election timeout applies.
	probeTimeout = 500 * time.Millisecond
	// electionStagger is the delay between successive candidates. It allows for a few fsyncs on a busy machine.
	electionStagger = 250 * time.Millisecond
)

// watchLeaderExit checks for a leader exit whenever an inbound connection closes, until Raft stops.
func (r *Replica) watchLeaderExit(ended <-chan struct{}) {
	for {
		select {
		case <-ended:
			r.failOver()
		case <-r.done:
			return
		}
	}
}

// failOver starts an election if the leader's process has exited and no other replica takes over first.
func (r *Replica) failOver() {
	node, late := r.raft.LeaderWithID()
	rank, eligible := r.rank(late)
	if !eligible || r.mayBeAlive(string(node), string(late)) {
		return
	}

	for term := r.raft.CurrentTerm(); ; {
		if !r.sleep(time.Duration(rank) * electionStagger) {
			return
		}
		// An election that had to wait for a slow disk would depose a successor that has won in the meantime.
		if !r.transport.awaitIdle() {
			return
		}

		_, now := r.currentLeader() // empty if another candidate was rejected
		if (now != "" && now != late) || r.raft.State() != raft.Follower {
			return // there is a new leader, or a regular election is in progress
		}
		seen := r.raft.CurrentTerm()
		if seen == term {
			break
		}
		term, rank = seen, max(rank, 1) // another candidate is campaigning, so wait again
	}

	r.cfg.Logger.Info("leader process exited; starting an election", "group", r.cfg.Name, "leader", string(node))
	r.transport.elect(raft.ServerID(r.cfg.ID))
}

// rank returns this follower's position in the order of candidates that replace a leader. eligible is false unless this
// replica is a voter that follows that leader. The order is hashed by group, to spread leadership over the nodes.
func (r *Replica) rank(leader raft.ServerID) (rank int, eligible bool) {
	if leader == "" || string(leader) == r.cfg.ID {
		return 0, false
	}

	var voters []raft.ServerID
	for _, s := range r.raft.GetConfiguration().Configuration().Servers {
		if s.Suffrage == raft.Voter && s.ID != leader {
			voters = append(voters, s.ID)
		}
	}

	weight := func(id raft.ServerID) uint64 {
		h := fnv.New64a()
		_, _ = h.Write([]byte{byte(r.cfg.Shard >> 8), byte(r.cfg.Shard)})
		_, _ = h.Write([]byte(id))
		return h.Sum64()
	}
	slices.SortFunc(voters, func(a, b raft.ServerID) int {
		if weight(a) < weight(b) {
			return -1
		}
		return 1
	})
	rank = slices.Index(voters, raft.ServerID(r.cfg.ID))
	return rank, rank >= 0
}

// mayBeAlive probes a replica's address. It returns false only if the connection is refused, reset or closed.
func (r *Replica) mayBeAlive(node, id string) bool {
	c, err := r.cfg.Network.Dial(node, id, r.cfg.Shard, probeTimeout)
	if err == nil {
		_ = c.Close()
		return true
	}
	for _, gone := range []error{syscall.ECONNREFUSED, syscall.ECONNRESET, io.EOF, io.ErrUnexpectedEOF} {
		if errors.Is(err, gone) {
			return false
		}
	}
	return true
}

// sleep waits for d. It returns false if Raft stops first.
func (r *Replica) sleep(d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-r.done:
		return false
	}
}
