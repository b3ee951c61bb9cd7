package placement

import (
	"slices"
	"time"

	"ticketing/domain"
)

// ReceivedReport holds a node's latest report and its arrival time.
type ReceivedReport struct {
	Report domain.NodeReport
	At     time.Time
	Alive  bool // the report is recent
	// Behind holds the [ShardName] of each shard in which the node has not applied an entry that was committed more
	// than BehindAfter ago.
	Behind map[string]bool
}

// BehindAfter is how long a replica may take to apply a committed entry before that is a fault.
const BehindAfter = 10 * time.Second

// Alive returns the reports of the live nodes, for [Plan].
func Alive(heard map[string]ReceivedReport) map[string]domain.NodeReport {
	reports := map[string]domain.NodeReport{}
	for node, h := range heard {
		if h.Alive {
			reports[node] = h.Report
		}
	}
	return reports
}

// Status combines the cluster map and the reports into a status for operators. retention is how long consumed events
// are kept. A consumer that lags by more than that is reported as a fault.
func Status(m domain.ClusterMap, heard map[string]ReceivedReport, retention time.Duration) domain.ClusterStatus {
	pl := newPlanner(m, Alive(heard), DefaultLimits(), nil)
	st := domain.ClusterStatus{
		Cluster:     m.Cluster,
		Version:     m.Version,
		Replication: m.Replication,
		Shards:      m.Shards,
		Format:      m.Format,
		Common:      m.Common(),
		Nodes:       []domain.NodeStatus{},
		Groups:      []domain.ShardStatus{},
		Moves:       []domain.ReplicaStatus{},
		Faults:      []string{},
	}
	ahead := Clocks(heard)
	for i := range m.Members {
		n := pl.nodeStatus(&m.Members[i], heard)
		n.ClockAhead = ahead[n.Node].Seconds()
		st.Nodes = append(st.Nodes, n)
	}

	node := func(name string) *domain.NodeStatus {
		i := slices.IndexFunc(st.Nodes, func(n domain.NodeStatus) bool { return n.Node == name })
		if i < 0 {
			return &domain.NodeStatus{}
		}
		return &st.Nodes[i]
	}
	local := pl.localView()
	for _, s := range pl.shards {
		g := s.status()
		g.QuorumLost = !local && pl.quorumLoss(s) != nil
		if s.leader != nil {
			node(s.node).Leaders++
		}
		for i, r := range g.Replicas {
			n := node(r.Node)
			n.Replicas++
			n.Lag = max(n.Lag, r.Lag)
			if s.underway(s.p.Replicas[i]) {
				st.Moves = append(st.Moves, r)
			}
		}
		st.Groups = append(st.Groups, g)
	}

	st.Faults = append(st.Faults, pl.faults(&st, heard, retention)...)
	st.Warnings, st.Notices = pl.settingsWarnings(st.Nodes, heard)
	st.Warnings = append(st.Warnings, pl.replicationWarnings()...)
	if !local {
		st.FailuresTolerated = new(pl.failuresTolerated())
	}
	return st
}

func (pl *planner) nodeStatus(m *domain.Member, heard map[string]ReceivedReport) domain.NodeStatus {
	n := domain.NodeStatus{
		Node:    m.Node,
		State:   m.State,
		Address: m.Address,
		Version: m.Version,
		Alive:   pl.alive[m.Node] != nil,
	}
	if h, ok := heard[m.Node]; ok && h.Report.Incarnation == m.Incarnation {
		r := h.Report
		n.SeenAt = h.At
		n.StartedAt = r.StartedAt
		n.DiskUsed = r.DiskUsed
		n.DiskFree = r.DiskFree
		n.Ready = n.Alive && r.Ready
		n.Generation = r.Generation
		n.RuleError = r.RuleError
		n.DiskError = r.DiskError
		n.DiskFull = r.DiskFull
		n.DamagedFiles = r.DamagedFiles
		n.PurgeError = r.PurgeError
		if n.Alive {
			n.CertificateError = r.CertificateError
			n.DiskTotal = r.DiskTotal
			n.ProxyError = r.ProxyError
			n.ClockError = r.ClockError
		}
	}
	return n
}

// status returns the shard's status according to the map and the reports.
func (s *shardState) status() domain.ShardStatus {
	g := domain.ShardStatus{Service: s.p.Service, Shard: s.p.Shard, Replicas: []domain.ReplicaStatus{}}
	if s.leader != nil {
		g.Leader = s.node
		g.Term = s.leader.Term
		g.Serving = s.leader.Serving
		g.Size = s.leader.Size
	}

	for _, r := range s.p.Replicas {
		rs := domain.ReplicaStatus{Service: s.p.Service, Shard: s.p.Shard, Node: r.Node, ID: r.ID, Stage: r.Stage}
		if own := s.groups[r.ID]; own != nil {
			rs.Alive = true
			if s.leader != nil && own.Applied < s.leader.Commit {
				rs.Lag = s.leader.Commit - own.Applied
			}
		}
		g.Replicas = append(g.Replicas, rs)
	}
	return g
}
