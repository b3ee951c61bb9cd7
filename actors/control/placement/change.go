package placement

import (
	"cmp"
	"slices"

	"ticketing/domain"
)

// continueChange plans the next step of a shard's membership change. It marks the shard as busy if it has no leader or
// a change is in progress, even if no step is possible now.
func (pl *planner) continueChange(s *shardState) {
	if s.planned { // an earlier action is still in progress
		return
	}
	s.busy = s.leader == nil || !pl.steady(s)
	if s.leader != nil && s.busy {
		// Plan the first step that applies.
		_ = pl.removeUnknown(s) || pl.reconcile(s) || pl.removeLeaving(s) ||
			pl.advance(s) || pl.retireDeadVoter(s)
	} else if s.leader != nil {
		pl.advance(s) // a learner of the control shard may need promotion
	}
}

// removeUnknown plans the removal of a Raft member that is not in the cluster map. It reports whether it planned an
// action.
func (pl *planner) removeUnknown(s *shardState) bool {
	for _, m := range s.members {
		if s.p.Replica(m.ID) == nil && pl.removeFromGroup(s, m) {
			return true
		}
	}
	return false
}

// removeFromGroup plans the removal of a replica from its Raft group, if that is safe. For the leader, it plans a
// leadership transfer first. It reports whether it planned an action.
func (pl *planner) removeFromGroup(s *shardState, m domain.GroupMember) bool {
	if s.leader.ID == m.ID {
		to := pl.nextLeader(s)
		if to == nil {
			return false
		}
		pl.addAction(s, Action{Step: TransferLeader, Node: to.Node, ID: to.ID})
		return true
	}
	if m.Voter && (!s.hasQuorumWithout(m.ID) || !s.votersKnowConfig(m.ID)) {
		return false
	}
	pl.addAction(s, Action{Step: Remove, Node: m.Node, ID: m.ID})
	return true
}

// votersKnowConfig reports whether all running voters, other than without, have the leader's Raft configuration. A
// voter refuses to vote for members that it does not know, so with an outdated configuration, one more failure could
// leave the group permanently without a leader.
func (s *shardState) votersKnowConfig(without string) bool {
	for _, m := range s.members {
		if !m.Voter || m.ID == without || m.ID == s.leader.ID {
			continue
		}
		if g := s.groups[m.ID]; g != nil && len(g.Members) > 0 && !sameMembers(g.Members, s.members) {
			return false
		}
	}
	return true
}

// sameMembers reports whether two Raft configurations are equal, ignoring order.
func sameMembers(a, b []domain.GroupMember) bool {
	return len(a) == len(b) && !slices.ContainsFunc(a, func(m domain.GroupMember) bool { return !slices.Contains(b, m) })
}

// reconcile updates the map to match the Raft group, and cancels replicas that are being added to a departing node. It
// reports whether it planned an action.
func (pl *planner) reconcile(s *shardState) bool {
	for i := range s.p.Replicas {
		r := &s.p.Replicas[i]
		m, in := s.member(r.ID)
		to := r.Stage
		switch {
		case r.Stage == domain.StageLeaving && !in:
			pl.addAction(s, Action{Step: Drop, Node: r.Node, ID: r.ID})
			return true
		case r.Stage == domain.StageLeaving:
		case !pl.staying(r.Node) && !(in && m.Voter), r.Stage == domain.StageVoter && !in:
			to = domain.StageLeaving
		case !in && r.Stage == domain.StageAdding && pl.neverOpens(s, r):
			to = domain.StageLeaving
		case in && m.Voter && r.Stage == domain.StageAdding && s.groups[r.ID] == nil && pl.staying(r.Node):
			// This founding voter has no data yet. If the map listed it as a voter, its node would treat the data as
			// lost.
		case in && m.Voter:
			to = domain.StageVoter
		case in && r.Stage == domain.StageAdding:
			to = domain.StageLearner
		}
		if to != r.Stage && (to != domain.StageLeaving || pl.hasOtherVoter(s, r)) {
			pl.addAction(s, Action{Step: SetStage, Node: r.Node, ID: r.ID, From: r.Stage, To: to})
			return true
		}
	}
	return false
}

// neverOpens reports whether a new replica was assigned before its node reported a retained one, which must take its
// place.
func (pl *planner) neverOpens(s *shardState, r *domain.ReplicaPlace) bool {
	retained := pl.retainedReplica(s, r.Node)
	return retained != "" && s.p.Replica(retained) == nil
}

// hasOtherVoter reports whether the map lists a voter other than the given replica.
func (pl *planner) hasOtherVoter(s *shardState, than *domain.ReplicaPlace) bool {
	for i := range s.p.Replicas {
		if r := &s.p.Replicas[i]; r != than && r.Stage == domain.StageVoter {
			return true
		}
	}
	return false
}

// removeLeaving plans the removal of a leaving replica from the Raft group. Stopped replicas are removed first, because
// they cannot contribute to a quorum. Running replicas stay until they are no longer needed.
func (pl *planner) removeLeaving(s *shardState) bool {
	for _, running := range []bool{false, true} {
		if running && !pl.hasEnoughVoters(s) {
			return false
		}
		for i := range s.p.Replicas {
			r := &s.p.Replicas[i]
			m, in := s.member(r.ID)
			if r.Stage == domain.StageLeaving && in && (s.groups[r.ID] != nil) == running && pl.removeFromGroup(s, m) {
				return true
			}
		}
	}
	return false
}

// hasEnoughVoters reports whether a shard has its target number of voters, or cannot get another voter now.
func (pl *planner) hasEnoughVoters(s *shardState) bool {
	if pl.stayingVoters(s) >= pl.replication(s) {
		return true
	}
	if !s.control {
		return pl.candidate(s) == "" && !s.adding
	}
	return !slices.ContainsFunc(s.p.Replicas, func(r domain.ReplicaPlace) bool {
		return r.Stage == domain.StageLearner && pl.up(r.Node) && s.groups[r.ID] != nil
	})
}

// retireDeadVoter marks a stopped voter on a departing node as leaving, even though another change to the shard is
// pending. That change may depend on it: while dead voters count toward the quorum, running voters cannot be removed.
func (pl *planner) retireDeadVoter(s *shardState) bool {
	for i := range s.p.Replicas {
		r := &s.p.Replicas[i]
		if r.Stage == domain.StageVoter && !pl.staying(r.Node) && s.groups[r.ID] == nil && pl.replaced(s, r.Node) &&
			pl.hasOtherVoter(s, r) {
			pl.markLeaving(s, r)
			return true
		}
	}
	return false
}

// advance plans the next step for a new replica: adding it as a learner, or promoting it. Except in the control shard,
// new learners are left to scheduleLearners. It reports whether it planned an action.
func (pl *planner) advance(s *shardState) bool {
	for i := range s.p.Replicas {
		r := &s.p.Replicas[i]
		if r.Stage == domain.StageLeaving || !pl.staying(r.Node) {
			continue
		}
		m, in := s.member(r.ID)
		switch {
		case !in && r.Stage != domain.StageVoter && s.groups[r.ID] != nil && !pl.occupied(s, r.Node):
			s.pendingLearner = r
			return s.control && pl.addLearner(s)
		case in && !m.Voter && pl.shouldPromote(s, r) && pl.caughtUp(s, r.ID):
			pl.addAction(s, Action{Step: Promote, Node: r.Node, ID: r.ID})
			return true
		}
	}
	return false
}

// addLearner plans adding the shard's pending replica as a learner, which starts its data transfer.
func (pl *planner) addLearner(s *shardState) bool {
	pl.addAction(s, Action{Step: AddLearner, Node: s.pendingLearner.Node, ID: s.pendingLearner.ID})
	return true
}

// scheduleLearners starts as many pending data transfers as the limit allows. The total time is shortest if all senders
// finish together. It therefore prefers shards whose leader's node has the fewest active transfers, then those whose
// node has the most left to send, and then the largest shards.
func (pl *planner) scheduleLearners() {
	for {
		var next *shardState
		for _, s := range pl.shards {
			if s.pendingLearner != nil && !s.planned && pl.dataTransfers[s.sizeClass()] < pl.limits.Moves &&
				(next == nil || pl.sooner(s, next)) {
				next = s
			}
		}
		if next == nil {
			return
		}
		pl.addLearner(next)
	}
}

func (pl *planner) sooner(a, b *shardState) bool {
	return cmp.Or(
		cmp.Compare(pl.sending[a.node], pl.sending[b.node]),
		cmp.Compare(pl.toSend[b.node], pl.toSend[a.node]),
		cmp.Compare(b.weight(), a.weight()),
		cmp.Compare(b.leader.Commit, a.leader.Commit),
	) < 0
}

// occupied reports whether the Raft group has a member on the node. A group can have only one member per node.
func (pl *planner) occupied(s *shardState, node string) bool {
	for _, m := range s.members {
		if m.Node == node {
			return true
		}
	}
	return false
}

// shouldPromote reports whether a learner should become a voter. All learners should, except in the control shard,
// which promotes learners on nodes that are up until it has enough voters.
func (pl *planner) shouldPromote(s *shardState, r *domain.ReplicaPlace) bool {
	if !s.control || r.Stage == domain.StageVoter {
		return true
	}
	return pl.up(r.Node) && pl.stayingVoters(s) < pl.replication(s)
}

// stayingVoters counts the shard's voters in the map whose nodes are staying in the cluster.
func (pl *planner) stayingVoters(s *shardState) (n int) {
	for _, r := range s.p.Replicas {
		if r.Stage == domain.StageVoter && pl.staying(r.Node) {
			n++
		}
	}
	return n
}

// steady reports whether the Raft group matches the map and no replica is being added or removed.
func (pl *planner) steady(s *shardState) bool {
	return s.matchesMap() && !slices.ContainsFunc(s.p.Replicas, s.underway)
}

// matchesMap reports whether the Raft group's members and their voting rights match the map.
func (s *shardState) matchesMap() bool {
	if len(s.members) != len(s.p.Replicas) {
		return false
	}
	for _, r := range s.p.Replicas {
		m, in := s.member(r.ID)
		if !in || (r.Stage == domain.StageVoter && !m.Voter) || (r.Stage == domain.StageLearner && m.Voter) {
			return false
		}
	}
	return true
}

// onlyAwaitsLearner reports whether the only pending change is a new replica that has not joined the Raft group yet.
func (s *shardState) onlyAwaitsLearner() bool {
	voters := 0
	for _, r := range s.p.Replicas {
		m, in := s.member(r.ID)
		switch {
		case r.Stage == domain.StageAdding && !in:
		case r.Stage == domain.StageVoter && m.Voter:
			voters++
		default:
			return false
		}
	}
	return voters == len(s.members)
}

// underway reports whether a replica is being added or removed.
func (s *shardState) underway(r domain.ReplicaPlace) bool {
	return r.Stage != domain.StageVoter && (r.Stage != domain.StageLearner || !s.control)
}
