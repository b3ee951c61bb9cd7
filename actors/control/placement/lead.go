package placement

import (
	"slices"

	"ticketing/domain"
)

// eligible reports whether a replica may be handed a leadership: a voter, running and close to the leader, on a node that is up, and
// for moderation one that has prepared the newest rules.
func (pl *planner) eligible(s *shardState, r *domain.ReplicaPlace) bool {
	m, in := s.in(r.ID)
	if r.Stage != domain.StageVoter || !in || !m.Voter || r.ID == s.leader.ID || !pl.up(r.Node) || !pl.caughtUp(s, r.ID) {
		return false
	}
	if s.p.Service != domain.ServiceModeration {
		return true
	}
	report := pl.alive[r.Node]
	return report != nil && report.RuleError == "" && report.Generation >= pl.newest
}

// heir chooses who leads next: an eligible replica on a node that is fit to, rather not on one that is still
// getting the data of others, which has its hands full, and then on the one that leads least.
func (pl *planner) heir(s *shardState) (heir *domain.ReplicaPlace) {
	better := func(a, b string) bool {
		if fit := pl.fit(a); fit != pl.fit(b) {
			return fit
		}
		if busy := pl.getting[a]; busy != pl.getting[b] {
			return !busy
		}
		return pl.leads.less(s.p.Service)(a, b) < 0
	}
	for i := range s.p.Replicas {
		r := &s.p.Replicas[i]
		if pl.eligible(s, r) && (heir == nil || better(r.Node, heir.Node)) {
			heir = r
		}
	}
	return heir
}

// evacuate takes leaderships from nodes that should not have them.
func (pl *planner) evacuate() {
	for _, s := range pl.shards {
		if s.planned || s.leader == nil || (s.busy && !s.waits()) || pl.handed >= pl.limits.Evacuate {
			continue
		}
		stays := pl.up(s.node) && (s.p.Service != domain.ServiceModeration || pl.alive[s.node].RuleError == "")
		if stays && pl.fit(s.node) {
			continue
		}
		if to := pl.heir(s); to != nil && (!stays || pl.fit(to.Node)) {
			pl.do(s, Action{Step: TransferLeader, Node: to.Node, ID: to.ID})
		}
	}
}

// balance moves leaderships from nodes that lead much to nodes that lead little; the difference must be two at least. A node that is still
// getting replicas waits for its share: it is busy, and who leads would change again with every replica that it gets. Control's stays where
// it is: its leader is little work, and a new one has to hear of all nodes first.
func (pl *planner) balance() {
	for pl.handed < pl.limits.Transfers {
		var best *shardState
		var to *domain.ReplicaPlace
		var gain [2]int
		for _, s := range pl.shards {
			if s.busy || s.p.Service == domain.ServiceControl {
				continue
			}
			heir := pl.heir(s)
			if heir == nil || pl.getting[heir.Node] || !pl.fit(heir.Node) {
				continue
			}
			if g := pl.leads.gap(s.p.Service, s.node, heir.Node); g[0] > 1 && slices.Compare(g[:], gain[:]) > 0 {
				best = s
				to = heir
				gain = g
			}
		}
		if best == nil {
			return
		}
		pl.do(best, Action{Step: TransferLeader, Node: to.Node, ID: to.ID})
	}
}
