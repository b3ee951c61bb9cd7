package placement

import (
	"slices"

	"ticketing/domain"
)

// eligible reports whether a replica can take over leadership. It must be a running, caught-up voter on a node that is
// up and would not resign again. For a moderation shard, the node must also have prepared the newest rules.
func (pl *planner) eligible(s *shardState, r *domain.ReplicaPlace) bool {
	m, in := s.member(r.ID)
	if r.Stage != domain.StageVoter || !in || !m.Voter || r.ID == s.leader.ID || !pl.up(r.Node) || !pl.caughtUp(s, r.ID) {
		return false
	}
	report := pl.alive[r.Node]
	if report != nil && (report.Links.HalfConnected || report.Disk.Yielding) {
		return false
	}
	if s.p.Service != domain.ServiceModeration {
		return true
	}
	return report != nil && report.RuleError == "" && report.Generation >= pl.newest
}

// nextLeader chooses the eligible replica that should lead next, or nil. It prefers healthy nodes, then nodes that are
// not busy receiving replicas, and then the node that leads the fewest shards.
func (pl *planner) nextLeader(s *shardState) (successor *domain.ReplicaPlace) {
	better := func(a, b string) bool {
		if fit := pl.healthy(a); fit != pl.healthy(b) {
			return fit
		}
		if busy := pl.receiving[a]; busy != pl.receiving[b] {
			return !busy
		}
		return pl.leads.less(s.p.Service)(a, b) < 0
	}
	for i := range s.p.Replicas {
		r := &s.p.Replicas[i]
		if pl.eligible(s, r) && (successor == nil || better(r.Node, successor.Node)) {
			successor = r
		}
	}
	return successor
}

// evacuate transfers leadership away from nodes that are not up, are unhealthy or, for moderation shards, cannot
// prepare the rules.
func (pl *planner) evacuate() {
	for _, s := range pl.shards {
		if s.planned || s.leader == nil || (s.busy && !s.onlyAwaitsLearner()) || pl.leaderTransfers >= pl.limits.Evacuate {
			continue
		}
		stays := pl.up(s.node) && (s.p.Service != domain.ServiceModeration || pl.alive[s.node].RuleError == "")
		if stays && (pl.healthy(s.node) || (pl.alive[s.node].Disk.Slow && pl.needsSlowVoter(s))) {
			continue
		}
		if to := pl.nextLeader(s); to != nil && (!stays || pl.healthy(to.Node)) {
			pl.addAction(s, Action{Step: TransferLeader, Node: to.Node, ID: to.ID})
		}
	}
}

// balanceLeaders transfers leadership to nodes that lead at least two shards fewer than the current leader's node. It
// skips nodes that are still receiving replicas, because they are busy and each new replica would change the balance
// again. It never moves the control leader, which has little work and whose successor would first need reports from all
// nodes.
func (pl *planner) balanceLeaders() {
	for pl.leaderTransfers < pl.limits.Transfers {
		var best *shardState
		var to *domain.ReplicaPlace
		var gain [2]int
		for _, s := range pl.shards {
			if s.busy || s.p.Service == domain.ServiceControl || pl.needsSlowVoter(s) {
				continue
			}
			successor := pl.nextLeader(s)
			if successor == nil || pl.receiving[successor.Node] || !pl.healthy(successor.Node) {
				continue
			}
			if g := pl.leads.gap(s.p.Service, s.node, successor.Node); g[0] > 1 && slices.Compare(g[:], gain[:]) > 0 {
				best = s
				to = successor
				gain = g
			}
		}
		if best == nil {
			return
		}
		pl.addAction(best, Action{Step: TransferLeader, Node: to.Node, ID: to.ID})
	}
}
