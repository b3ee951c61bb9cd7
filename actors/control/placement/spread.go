package placement

import (
	"cmp"
	"math"
	"slices"

	"ticketing/domain"
)

// load counts replicas or leaders for each node, in total and by service.
type load struct {
	all       map[string]int
	ofService map[[2]string]int
}

func newLoad() load { return load{map[string]int{}, map[[2]string]int{}} }

func (l load) add(node, service string, n int) {
	l.all[node] += n
	l.ofService[[2]string{service, node}] += n
}

// gap returns the difference between two nodes' loads, in total and for one service.
func (l load) gap(service, more, less string) [2]int {
	return [2]int{l.all[more] - l.all[less], l.ofService[[2]string{service, more}] - l.ofService[[2]string{service, less}]}
}

// compare orders nodes by their total load, and then by their load for the service.
func (l load) compare(service, a, b string) int {
	g := l.gap(service, a, b)
	return cmp.Or(g[0], g[1])
}

// less orders nodes as compare does, then by name.
func (l load) less(service string) func(a, b string) int {
	return func(a, b string) int { return cmp.Or(l.compare(service, a, b), cmp.Compare(a, b)) }
}

// projectLoad computes the load as it will be after the pending changes, and chooses a replica to remove from each
// over-replicated shard.
func (pl *planner) projectLoad() {
	pl.load = newLoad()
	for _, s := range pl.shards {
		if s.control {
			continue
		}
		moving := false
		for _, r := range s.p.Replicas {
			if r.Stage != domain.StageLeaving && pl.staying(r.Node) {
				pl.load.add(r.Node, s.p.Service, 1)
			}
			in := r.Stage == domain.StageAdding || r.Stage == domain.StageLearner
			s.adding = s.adding || in
			if in && pl.alive[r.Node] != nil { // a transfer to an unreachable node must not block others
				moving = true
				pl.receiving[r.Node] = true
			}
		}
		if moving {
			pl.moving++
			pl.toSend[s.node] += s.weight()
		}
		if pl.transferring(s) {
			pl.dataTransfers[s.sizeClass()]++
			pl.sending[s.node]++
		}
	}

	for _, s := range pl.shards {
		switch {
		case s.control && pl.stayingVoters(s) > pl.replication(s):
			s.surplus = pl.pickSurplus(s) // the node rejoins as a learner
		case !s.control && pl.stayingReplicas(s) > pl.replication(s):
			pl.setSurplus(s, pl.pickSurplus(s))
		}
	}
}

// setSurplus selects r as the shard's replica to remove, in place of the previous choice, and adjusts the projected
// load. Either may be nil.
func (pl *planner) setSurplus(s *shardState, r *domain.ReplicaPlace) {
	if s.surplus != nil {
		pl.load.add(s.surplus.Node, s.p.Service, 1)
	}
	if r != nil {
		pl.load.add(r.Node, s.p.Service, -1)
	}
	s.surplus = r
}

// reselectSurplus chooses the surplus replicas again, now that the projected load includes all shards. An early choice
// may leave a node with too few replicas, which would take extra moves to correct.
func (pl *planner) reselectSurplus() {
	for again, round := true, 0; again && round < 3; round++ {
		again = false
		for _, s := range pl.shards {
			if was := s.surplus; was != nil && !s.control {
				pl.setSurplus(s, nil)
				pl.setSurplus(s, pl.pickSurplus(s))
				again = again || s.surplus != was
			}
		}
	}
}

// transferring reports whether a learner on a live node is still receiving the shard's data.
func (pl *planner) transferring(s *shardState) bool {
	return slices.ContainsFunc(s.members, func(m domain.GroupMember) bool {
		return !m.Voter && pl.alive[m.Node] != nil && !pl.caughtUp(s, m.ID)
	})
}

// canAssign reports whether the limits allow assigning a new replica to another shard.
func (pl *planner) canAssign() bool { return pl.moving < pl.limits.Moves+pl.limits.Ahead }

// stayingReplicas counts the shard's replicas, including new ones, that are neither leaving nor on a departing node.
func (pl *planner) stayingReplicas(s *shardState) (n int) {
	for _, r := range s.p.Replicas {
		if r.Stage != domain.StageLeaving && pl.staying(r.Node) {
			n++
		}
	}
	return n
}

// pickSurplus chooses the voter to remove from an over-replicated shard. It avoids draining nodes, and avoids the
// leader unless the leader's node has at least two more replicas. Otherwise it chooses the most loaded node and, in a
// tie, the oldest replica.
func (pl *planner) pickSurplus(s *shardState) (surplus *domain.ReplicaPlace) {
	for i := range s.p.Replicas {
		r := &s.p.Replicas[i]
		if r.Stage == domain.StageVoter && pl.staying(r.Node) && (surplus == nil || pl.compareForRemoval(s, r, surplus) > 0) {
			surplus = r
		}
	}
	return surplus
}

// compareForRemoval returns a positive number if a should be removed rather than b, and a negative number for the
// opposite.
func (pl *planner) compareForRemoval(s *shardState, a, b *domain.ReplicaPlace) int {
	switch {
	case pl.up(a.Node) != pl.up(b.Node) && pl.up(a.Node):
		return 1
	case pl.up(a.Node) != pl.up(b.Node):
		return -1
	}

	leads := func(r *domain.ReplicaPlace) bool { return s.leader != nil && r.ID == s.leader.ID }
	g := pl.load.gap(s.p.Service, a.Node, b.Node)
	// Keeping the leader on a fuller node at the expense of the newest replica would reverse a move, forever.
	newest := &s.p.Replicas[len(s.p.Replicas)-1]
	reverses := len(s.p.Replicas) > pl.replication(s) && ((b == newest && g[0] > 0) || (a == newest && g[0] < 0))
	if leads(a) != leads(b) && max(g[0], -g[0]) <= 1 && !reverses {
		if leads(b) {
			return 1
		}
		return -1
	}
	return pl.load.compare(s.p.Service, a.Node, b.Node)
}

// candidate returns the node that should get the shard's next replica, or "" if no node can.
func (pl *planner) candidate(s *shardState) string {
	var nodes []string
	for i := range pl.m.Members {
		node := pl.m.Members[i].Node
		if pl.up(node) && pl.alive[node] != nil && !pl.has(s, node) {
			nodes = append(nodes, node)
		}
	}
	if len(nodes) == 0 {
		return ""
	}
	return slices.MinFunc(nodes, pl.load.less(s.p.Service))
}

// has reports whether a shard has a replica on a node, whatever its stage.
func (pl *planner) has(s *shardState, node string) bool {
	return slices.ContainsFunc(s.p.Replicas, func(r domain.ReplicaPlace) bool { return r.Node == node })
}

// addMissingReplicas assigns new replicas to under-replicated shards, starting with those that have the fewest. This
// includes shards in which a replica needs a replacement before it can leave.
func (pl *planner) addMissingReplicas() {
	var lacking []*shardState
	for _, s := range pl.shards {
		if s.leader != nil && !s.planned && !s.adding && s.matchesMap() &&
			(s.control || pl.stayingReplicas(s) < pl.replication(s)) {
			lacking = append(lacking, s)
		}
	}
	slices.SortStableFunc(lacking, func(a, b *shardState) int {
		return cmp.Compare(pl.stayingReplicas(a), pl.stayingReplicas(b))
	})
	for _, s := range lacking {
		if node := pl.candidate(s); node != "" && (s.control || pl.canAssign()) {
			pl.addAction(s, Action{Step: Assign, Node: node, ID: pl.retainedReplica(s, node)})
		}
	}
}

// retainedReplica returns the ID of the control replica that a node still runs after it was taken out of the group, as
// during a removal that was then canceled. The node could never learn of a new replica, because it gets the map only
// through this one. The result is empty for other shards.
func (pl *planner) retainedReplica(s *shardState, node string) string {
	report := pl.alive[node]
	if !s.control || report == nil {
		return ""
	}
	for _, g := range report.Groups {
		if g.Service == domain.ServiceControl {
			return g.ID
		}
	}
	return ""
}

// shrink marks replicas as leaving: those on departing nodes once they are replaced, and those that a move has made
// redundant.
func (pl *planner) shrink() {
	for _, s := range pl.shards {
		if s.busy {
			continue
		}
		i := slices.IndexFunc(s.p.Replicas, func(r domain.ReplicaPlace) bool { return !pl.staying(r.Node) })
		switch {
		case i >= 0 && pl.replaced(s, s.p.Replicas[i].Node) && pl.hasOtherVoter(s, &s.p.Replicas[i]):
			pl.markLeaving(s, &s.p.Replicas[i])
		case i < 0 && s.surplus != nil && s.allVotersRunning():
			pl.markLeaving(s, s.surplus)
		}
	}
}

func (pl *planner) markLeaving(s *shardState, r *domain.ReplicaPlace) {
	pl.addAction(s, Action{Step: SetStage, Node: r.Node, ID: r.ID, From: r.Stage, To: domain.StageLeaving})
}

// replaced reports whether a replica on a departing node can leave now, because the shard has enough voters or no
// replacement is possible.
func (pl *planner) replaced(s *shardState, node string) bool {
	if pl.stayingVoters(s) >= pl.replication(s) {
		return true
	}
	m := pl.member[node] // a node that is only leaving can wait until a replacement is available
	return (m == nil || m.State == domain.MemberRemoved) && pl.hasEnoughVoters(s)
}

// balanceReplicas moves replicas from heavily to lightly loaded nodes. The difference must be at least two, or a move
// would only reverse it. Among equally useful moves, it prefers one that keeps the leader, because users notice leader
// changes, and then one whose sender has the least data to send.
func (pl *planner) balanceReplicas() {
	for pl.canAssign() {
		pl.reselectSurplus()
		var best *shardState
		var to string
		var gain [4]int // total gap, gap for the service, whether the leader stays, and how idle the sender is
		for _, s := range pl.shards {
			if s.busy || s.control || s.surplus != nil || !s.allVotersRunning() ||
				pl.stayingReplicas(s) != len(s.p.Replicas) || pl.stayingReplicas(s) != pl.replication(s) {
				continue
			}
			v := pl.pickSurplus(s)
			c := pl.candidate(s)
			if v == nil || c == "" || !pl.up(v.Node) {
				continue
			}
			gap := pl.load.gap(s.p.Service, v.Node, c)
			g := [4]int{gap[0], gap[1], 0, math.MaxInt - pl.toSend[s.node]}
			if v.ID != s.leader.ID {
				g[2] = 1
			}
			if g[0] > 1 && slices.Compare(g[:], gain[:]) > 0 {
				best = s
				to = c
				gain = g
			}
		}
		if best == nil {
			return
		}
		pl.addAction(best, Action{Step: Assign, Node: to})
	}
}
