package placement

import (
	"slices"
	"time"

	"ticketing/domain"
)

// A planner holds the working state of one plan.
type planner struct {
	m               domain.ClusterMap
	limits          Limits
	alive           map[string]*domain.NodeReport // reports of the live members, by name
	member          map[string]*domain.Member
	shards          []*shardState
	stayingNodes    int    // number of members that keep their replicas
	newest          uint64 // newest rule set generation that any node has prepared
	load            load   // replicas by node, after the pending changes
	leads           load   // leaderships by node, as they will be after this plan
	moving          int    // shards with a new replica that is assigned or receiving data
	dataTransfers   [2]int // active data transfers, by sizeClass
	leaderTransfers int    // leadership transfers in progress
	out             []Action
	clocks          map[string]time.Duration // each node's offset from the median clock; nil if unknown

	receiving map[string]bool // nodes that are receiving a new replica
	sending   map[string]int  // number of active data transfers, by sending node
	toSend    map[string]int  // weight of active and pending transfers, by the current leader's node
}

// shardState combines a shard's placement with the nodes' reports about it.
type shardState struct {
	p              *domain.Placement
	control        bool
	groups         map[string]*domain.GroupReport // reports of the running replicas, by ID
	leader         *domain.GroupReport            // nil unless a majority confirms a leader
	node           string                         // the leader's node
	members        []domain.GroupMember           // the leader's Raft configuration, if there is a leader
	adding         bool                           // a replica is being added
	busy           bool                           // the shard has no leader, or a change is in progress or planned
	planned        bool                           // an action for the shard is planned or still in progress
	surplus        *domain.ReplicaPlace           // the replica to remove, if the shard has too many
	pendingLearner *domain.ReplicaPlace           // a running replica that waits to join the Raft group
}

func newPlanner(m domain.ClusterMap, reports map[string]domain.NodeReport, limits Limits, underway []Action) *planner {
	pl := &planner{
		m:         m,
		limits:    limits,
		alive:     map[string]*domain.NodeReport{},
		member:    map[string]*domain.Member{},
		receiving: map[string]bool{},
		sending:   map[string]int{},
		toSend:    map[string]int{},
	}
	for i := range m.Members {
		member := &m.Members[i]
		pl.member[member.Node] = member
		if member.State.Stays() {
			pl.stayingNodes++
		}
		// Ignore reports from earlier incarnations and from removed members.
		r, ok := reports[member.Node]
		if ok && r.Incarnation == member.Incarnation && member.State != domain.MemberRemoved {
			pl.alive[member.Node] = &r
			pl.newest = max(pl.newest, r.Generation)
		}
	}

	said := map[shardKey][]replicaReport{}
	for i := range m.Members {
		if r := pl.alive[m.Members[i].Node]; r != nil {
			for j := range r.Groups {
				k := shardKey{r.Groups[j].Service, r.Groups[j].Shard}
				said[k] = append(said[k], replicaReport{r.Node, &r.Groups[j]})
			}
		}
	}

	pl.leads = newLoad()
	for i := range m.Placements {
		p := &m.Placements[i]
		s := observe(p, said[shardKey{p.Service, p.Shard}])
		pl.shards = append(pl.shards, s)
		if s.leader != nil {
			pl.leads.add(s.node, p.Service, 1)
		}
	}

	pl.projectLoad()
	for _, a := range underway {
		i := slices.IndexFunc(pl.shards, func(s *shardState) bool { return s.p.Service == a.Service && s.p.Shard == a.Shard })
		if i >= 0 {
			pl.accountFor(pl.shards[i], a)
		}
	}

	pl.reselectSurplus()
	return pl
}

// shardKey names a shard.
type shardKey struct {
	service string
	shard   int
}

// A replicaReport is a node's report about one of its replicas.
type replicaReport struct {
	node  string
	group *domain.GroupReport
}

// observe builds a shard's state from the reports of its replicas.
func observe(p *domain.Placement, said []replicaReport) *shardState {
	s := &shardState{p: p, control: p.Service == domain.ServiceControl, groups: map[string]*domain.GroupReport{}}
	var claim *domain.GroupReport
	for _, say := range said {
		g := say.group
		if g.State == domain.GroupStopped {
			continue
		}
		s.groups[g.ID] = g
		if g.State == domain.GroupLeader && (claim == nil || g.Term > claim.Term) {
			claim = g
			s.node = say.node
		}
	}

	if claim != nil && s.majorityFollows(claim) {
		s.leader = claim
		s.members = claim.Members
	}
	return s
}

// majorityFollows reports whether a majority of the voters in a claimed leader's configuration follow that leader. A
// deposed leader that has not noticed yet has no such majority, and its configuration may be outdated.
func (s *shardState) majorityFollows(claim *domain.GroupReport) bool {
	voters := 0
	agree := 0
	for _, m := range claim.Members {
		if !m.Voter {
			continue
		}
		voters++
		if g := s.groups[m.ID]; g != nil && g.Term == claim.Term && (g == claim || g.Leader == s.node) {
			agree++
		}
	}
	return agree > voters/2
}

const (
	// smallShardBytes is the size below which a shard counts as small. Its transfer is too short to delay others.
	smallShardBytes = 4 << 20
	// moveWeight is the fixed overhead of adding a replica, expressed as the bytes that could be sent in that time.
	moveWeight = 1 << 20
)

// weight estimates the cost of transferring the shard, in bytes.
func (s *shardState) weight() int {
	if s.leader == nil {
		return moveWeight
	}
	return moveWeight + int(s.leader.Size)
}

// sizeClass returns 1 for a small shard and 0 for a large one. A shard counts as small if its leader's release reports
// no size.
func (s *shardState) sizeClass() int {
	if s.weight() < moveWeight+smallShardBytes {
		return 1
	}
	return 0
}

// member looks up a replica in the leader's Raft configuration.
func (s *shardState) member(id string) (m domain.GroupMember, ok bool) {
	for _, m := range s.members {
		if m.ID == id {
			return m, true
		}
	}
	return m, false
}

// caughtUp reports whether a replica is running and within Limits.Lag of the leader's commit index.
func (pl *planner) caughtUp(s *shardState, id string) bool {
	g := s.groups[id]
	return g != nil && g.Applied+pl.limits.Lag >= s.leader.Commit
}

// hasQuorumWithout reports whether a majority of the voters would be running after the replica's removal.
func (s *shardState) hasQuorumWithout(id string) bool {
	voters := 0
	alive := 0
	for _, m := range s.members {
		if !m.Voter || m.ID == id {
			continue
		}
		voters++
		if s.groups[m.ID] != nil {
			alive++
		}
	}
	return alive > voters/2
}

// allVotersRunning reports whether every voter of the Raft group is running.
func (s *shardState) allVotersRunning() bool {
	for _, m := range s.members {
		if m.Voter && s.groups[m.ID] == nil {
			return false
		}
	}
	return true
}

// staying reports whether a node is staying in the cluster, and so keeps its replicas.
func (pl *planner) staying(node string) bool {
	m := pl.member[node]
	return m != nil && m.State.Stays()
}

// up reports whether a node's state allows it to receive replicas and leadership.
func (pl *planner) up(node string) bool {
	m := pl.member[node]
	return m != nil && m.State == domain.MemberUp
}

// healthy reports whether a node is alive, and has working links, an accurate clock and a disk that keeps up and has
// free space. An unhealthy node leads only if no healthy node can.
func (pl *planner) healthy(node string) bool {
	r := pl.alive[node]
	if r == nil || r.Links.HalfConnected || r.Links.Recovering || r.Disk.Wait > 0 {
		return false
	}
	return r.DiskError == "" && !r.DiskFull && pl.clocks[node].Abs() < ClockLimit
}

// replication returns a shard's target number of voters.
func (pl *planner) replication(s *shardState) int {
	if s.control {
		return min(domain.MaxControlVoters, pl.stayingNodes)
	}
	return min(pl.m.Replication, pl.stayingNodes)
}

// addAction adds an action to the plan. The shard gets no other action in this plan.
func (pl *planner) addAction(s *shardState, a Action) {
	a.Service = s.p.Service
	a.Shard = s.p.Shard
	switch a.Step {
	case AddLearner, Promote, Remove, Drop, TransferLeader:
		a.Leader = s.node
	}
	pl.accountFor(s, a)
	pl.out = append(pl.out, a)
}

// accountFor updates the planner's state with the effects of an action that the map and the reports do not show yet.
func (pl *planner) accountFor(s *shardState, a Action) {
	s.busy = true
	s.planned = true
	switch {
	case a.Step == TransferLeader:
		pl.leaderTransfers++
		if s.node != a.Node {
			pl.leads.add(s.node, s.p.Service, -1)
			pl.leads.add(a.Node, s.p.Service, 1)
		}
	case s.control:
	case a.Step == Assign && !pl.has(s, a.Node):
		if pl.stayingReplicas(s) >= pl.replication(s) { // the new replica will replace an existing one
			pl.setSurplus(s, pl.pickSurplus(s))
		}
		pl.load.add(a.Node, s.p.Service, 1)
		pl.moving++
		pl.toSend[s.node] += s.weight()
		pl.receiving[a.Node] = true
	case a.Step == SetStage && a.To == domain.StageLeaving && s.surplus != nil && pl.staying(a.Node):
		pl.setSurplus(s, s.p.Replica(a.ID))
		s.surplus = nil // the choice is now final
	case a.Step == AddLearner && !pl.transferring(s):
		pl.dataTransfers[s.sizeClass()]++
		pl.sending[s.node]++
	}
}
