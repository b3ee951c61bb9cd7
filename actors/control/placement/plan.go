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

// Limits bounds the number of concurrent changes.
type Limits struct {
	Moves     int    // concurrent data transfers, excluding control; applies separately to large and small shards
	Ahead     int    // additional shards whose new replica is assigned and opened before its transfer can start
	Transfers int    // concurrent leadership transfers when balancing
	Evacuate  int    // concurrent leadership transfers away from nodes that should not lead
	Lag       uint64 // entries by which a replica may trail the leader's commit index and count as caught up
}

// DefaultLimits returns limits for nodes with a few cores. A move spends most of its time between steps, without
// sending data, so its first steps are done in advance.
func DefaultLimits() Limits { return Limits{Moves: 12, Ahead: 4, Transfers: 2, Evacuate: 8, Lag: 64} }

// Step is the kind of an action.
type Step uint8

const (
	// Assign places a new replica of the shard on Node ([domain.AssignReplica]).
	Assign Step = iota + 1
	// AddLearner has the leader add the replica to its Raft group as a non-voting member.
	AddLearner
	// Promote has the leader make the replica a voter. It fails if the replica is not a learner in the group.
	Promote
	// SetStage moves the replica in the map from From to To ([domain.StageReplica]).
	SetStage
	// Remove has the leader remove the replica from its Raft group.
	Remove
	// Drop deletes the replica from the map ([domain.DropReplica]). The configuration that the leader reported may be
	// uncommitted, so the executor must first repeat the removal, which returns once a configuration without the
	// replica is committed. Otherwise a node could delete the data of a replica that still counts toward the quorum.
	Drop
	// TransferLeader has the leader transfer leadership to the replica, which must be a voter.
	TransferLeader
	// FinishRemoval deletes the member Node from the map ([domain.FinishMember]).
	FinishRemoval
)

var stepNames = [...]string{"", "assign", "add learner", "promote", "set stage", "remove", "drop", "transfer leader",
	"finish removal"}

func (s Step) String() string {
	if int(s) < len(stepNames) {
		return stepNames[s]
	}
	return ""
}

// An Action is one step of a plan.
type Action struct {
	Step    Step
	Service string // together with Shard, the target shard; empty for FinishRemoval
	Shard   int
	Leader  string // the node that led the shard when the plan was made; empty where no leader is needed
	Node    string // the replica's node, or the member to delete
	ID      string // the replica; empty for FinishRemoval, and for Assign unless the node already has it
	// From and To are the stages of SetStage.
	From, To domain.ReplicaStage
	// Incarnation is the member's incarnation, for FinishRemoval.
	Incarnation uint64
}

// Plan returns the next actions, in a valid execution order. It is deterministic.
//
// m must have been read by the confirmed control leader after the reports arrived, because Raft members that are
// missing from m are removed. reports holds the reports of the live nodes, by name. underway lists the actions of
// earlier plans whose outcome was unknown before the reports arrived. They count toward the limits, and their shards
// get no new actions. clocks is the result of [Clocks].
func Plan(m domain.ClusterMap, reports map[string]domain.NodeReport, limits Limits, underway []Action,
	clocks map[string]time.Duration) []Action {
	pl := newPlanner(m, reports, limits, underway)
	pl.clocks = clocks
	for _, s := range pl.shards {
		pl.continueChange(s)
	}
	pl.scheduleLearners()
	pl.addMissingReplicas()
	pl.shrink()
	pl.balanceReplicas()
	pl.evacuate()
	pl.balanceLeaders()
	pl.finishRemovals()
	return pl.out
}

// finishRemovals plans the deletion of departing members that have no replicas left.
func (pl *planner) finishRemovals() {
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
