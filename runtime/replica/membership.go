package replica

import (
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"
)

// learnBytes is the largest log, in bytes of entries, that is replayed to a new replica instead of sending a snapshot.
const learnBytes = 1 << 20

// Member is a replica of a group.
type Member struct {
	ID    string
	Node  string // the name of the node that holds it
	Voter bool   // otherwise a learner
}

// Members returns the group's replicas according to the latest configuration in the log, even if it is uncommitted.
func (r *Replica) Members() []Member {
	servers := r.raft.GetConfiguration().Configuration().Servers
	out := make([]Member, len(servers))
	for i, s := range servers {
		out[i] = Member{string(s.ID), string(s.Address), s.Suffrage == raft.Voter}
	}
	return out
}

// ExpectLearner compacts a long log, so that a new replica receives a snapshot instead of replaying every entry. A node
// runs one such compaction at a time. AddLearner also calls it, but the new replica then has to wait. Failures are
// ignored, and it is a no-op on a follower.
func (r *Replica) ExpectLearner() {
	long := func() bool { return r.raft.State() == raft.Leader && r.compactor.bytes.Load() > learnBytes }
	if !long() {
		return // without queuing behind other groups
	}
	defer r.cfg.Pace.prepare()()
	if !long() { // compacted while waiting
		return
	}
	r.trailing.Store(cmpOr(r.cfg.TrailingLogs, trailingAlone))
	if err := r.compact(); err != nil {
		r.cfg.Logger.Debug("log not compacted for new replica", "group", r.cfg.Name, "error", err)
	}
	r.enableFollowers()
}

// AddLearner adds a non-voting replica on a node. A replica that lost its data must rejoin under a new ID.
//
// Membership changes must be made on the leader, one at a time. They can fail with ErrNotLeader or ErrUnknown.
func (r *Replica) AddLearner(id, node string) error {
	if r.raft.State() != raft.Leader {
		return ErrNotLeader
	}
	r.ExpectLearner()
	r.enableFollowers()
	return r.change(func() raft.IndexFuture {
		return r.raft.AddNonvoter(raft.ServerID(id), raft.ServerAddress(node), 0, 0)
	})
}

// Promote makes a caught-up learner a voter. It rejects an ID that is not in the group, which Raft would add as a voter
// without any data.
func (r *Replica) Promote(id, node string) error {
	if r.raft.State() != raft.Leader {
		return ErrNotLeader
	}
	if !slices.ContainsFunc(r.Members(), func(m Member) bool { return m.ID == id }) {
		return fmt.Errorf("replica %s: %s is not in the group", r.cfg.Name, id)
	}
	r.enableFollowers()
	return r.change(func() raft.IndexFuture { return r.raft.AddVoter(raft.ServerID(id), raft.ServerAddress(node), 0, 0) })
}

// Remove removes a replica from the group.
func (r *Replica) Remove(id string) error {
	return r.change(func() raft.IndexFuture { return r.raft.RemoveServer(raft.ServerID(id), 0, 0) })
}

func (r *Replica) change(begin func() raft.IndexFuture) error {
	if !r.beginAppend() {
		return ErrNotLeader
	}
	defer r.endAppend()
	switch err := r.await(begin()); {
	case err == nil:
		return nil
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return ErrNotLeader
	default:
		return fmt.Errorf("%w: %w", ErrUnknown, err)
	}
}
