// Package placement plans the cluster's next steps: which replica to add, promote or remove, and which leadership to
// transfer. The planner is a pure function of the cluster map (the desired state) and the nodes' reports (the actual
// state). The control leader calls it repeatedly and carries out the actions.
//
// # Safety rules
//
// A plan contains at most one change per shard, and a shard that is adding or removing a replica gets no other change
// until that one is complete. A replica is a learner before it becomes a voter. Missing replicas are added before
// surplus ones are removed. A voter is removed only if a majority of the remaining group is alive. A node is never
// removed just because it is unresponsive.
//
// # Crash safety
//
// A plan may be carried out partially, twice, or by a node that is no longer the control leader. Every action is
// therefore idempotent, and planning can continue from any intermediate state: a group's leader reports its members,
// and either the map is updated to match the group or the group to match the map. A report is trusted if a majority of
// the group's voters confirm that it comes from their leader.
package placement

import (
	"time"

	"ticketing/domain"
)

// Limits bound what is done at once.
type Limits struct {
	Moves     int    // shards that get a replica's data at the same time, control not counted, and as many again with next to no data
	Ahead     int    // further shards that have a new replica placed, and opened, before it is their turn
	Transfers int    // leaderships that may be on their way at a time, if one is moved for the sake of balance
	Evacuate  int    // leaderships that are moved at a time away from nodes that should not lead
	Lag       uint64 // entries that a replica may be behind its leader's commit and still count as caught up
}

// DefaultLimits suit nodes of a few cores. Most of the time of a move passes between its steps, when no data are sent: so the first of them
// are done ahead.
func DefaultLimits() Limits { return Limits{Moves: 12, Ahead: 4, Transfers: 2, Evacuate: 8, Lag: 64} }

// Step is what an action does.
type Step uint8

const (
	// Assign places a new replica of the shard on Node ([domain.AssignReplica]).
	Assign Step = iota + 1
	// AddLearner adds the replica to its Raft group, without a vote. The leader does it.
	AddLearner
	// Promote gives the replica a vote. The leader does it, and refuses if the replica is not a learner of the group.
	Promote
	// SetStage moves the replica in the map from From to To ([domain.StageReplica]).
	SetStage
	// Remove takes the replica out of its Raft group. The leader does it.
	Remove
	// Drop forgets the replica ([domain.DropReplica]). What a leader reports of its group may not be committed yet: whoever carries
	// this out first has the leader remove the replica once more, which is answered when a configuration without it is committed, and
	// drops it only then. Otherwise the node could delete the data of a replica that still counts.
	Drop
	// TransferLeader hands the shard's leadership to the replica, a voter. The leader does it.
	TransferLeader
	// FinishRemoval forgets the member Node ([domain.FinishMember]).
	FinishRemoval
)

var stepNames = [...]string{"", "assign", "add learner", "promote", "set stage", "remove", "drop", "transfer leader", "finish removal"}

func (s Step) String() string {
	if int(s) < len(stepNames) {
		return stepNames[s]
	}
	return ""
}

// Action is one thing to do.
type Action struct {
	Step    Step
	Service string // with Shard: what it is done to; empty for FinishRemoval
	Shard   int
	Leader  string // the node that led the shard when the plan was made; empty where no leader is needed
	Node    string // of the replica, or the member
	ID      string // the replica; empty for Assign and FinishRemoval
	// From and To are the stages of SetStage.
	From, To domain.ReplicaStage
	// Incarnation is the member's, for FinishRemoval.
	Incarnation uint64
}

// Plan returns what may be done next, in an order in which it may be done. m must have been read, by a node that certainly leads control,
// after the reports came in: what is in a group and not in the map is taken out of the group. reports are those of the nodes that are
// alive, by name. underway are actions of earlier plans of which it was not known before the reports came in what became of them: they count,
// and their shards get no further ones. clocks are what [Clocks] says. The plan is the same for the same input.
func Plan(m domain.ClusterMap, reports map[string]domain.NodeReport, limits Limits, underway []Action,
	clocks map[string]time.Duration) []Action {
	pl := newPlanner(m, reports, limits, underway)
	pl.clocks = clocks
	for _, s := range pl.shards {
		pl.change(s)
	}
	pl.teach()
	pl.fill()
	pl.shrink()
	pl.spread()
	pl.evacuate()
	pl.balance()
	pl.finish()
	return pl.out
}

// finish forgets members that are to go and that no shard has a replica on.
func (pl *planner) finish() {
	for i := range pl.m.Members {
		m := &pl.m.Members[i]
		if m.State.Stays() {
			continue
		}
		left := false
		for _, s := range pl.shards {
			for _, r := range s.p.Replicas {
				left = left || r.Node == m.Node
			}
		}
		if !left {
			pl.out = append(pl.out, Action{Step: FinishRemoval, Node: m.Node, Incarnation: m.Incarnation})
		}
	}
}
