package gateway

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// threeNodes wraps the cluster service of a standalone node. It reports three nodes, of which the last is down.
type threeNodes struct {
	edge.Cluster

	mu          sync.Mutex
	status      domain.ClusterStatus
	deadLetters []domain.DeadLetter
	down        bool                        // the status is unavailable
	done        map[domain.CommandID]uint64 // the request hash of each successful command
}

func newClusterSite(t *testing.T) (*site, *threeNodes) {
	t.Helper()
	n := newNode(t)
	cluster := newThreeNodes(n)
	n.Cluster = cluster
	return newSiteOf(t, n), cluster
}

func newThreeNodes(node *testNode) *threeNodes {
	at := node.clock.now()
	s := domain.ClusterStatus{
		Cluster:     "5d2kq7wz4nfx3b6a",
		Version:     41,
		Replication: 3,
		Shards:      2,
		Format:      domain.FloorFormat,
		Common:      domain.Format12,
		Moves:       []domain.ReplicaStatus{},
		Faults:      []string{"The node n3 does not answer."},
	}
	for i, name := range []string{"n1", "n2", "n3"} {
		n := domain.NodeStatus{
			Node:       name,
			State:      domain.MemberUp,
			Address:    "10.0.0." + string('1'+rune(i)) + ":7000",
			Version:    "1.0.0",
			Alive:      i < 2,
			Replicas:   3,
			DiskUsed:   700 << 20,
			DiskFree:   50 << 30,
			Ready:      i < 2,
			Generation: 7,
		}
		if n.Alive {
			n.SeenAt, n.StartedAt, n.Leaders = at.Add(123456*time.Nanosecond), at.Add(-time.Hour), 2-i
		}
		s.Nodes = append(s.Nodes, n)
	}
	for i, leader := range []string{"n1", "n2", "n1"} {
		service, shard := "posts", i-1
		if i == 0 {
			service, shard = domain.ServiceControl, 0
		}
		g := domain.ShardStatus{Service: service, Shard: shard, Leader: leader, Term: 9, Serving: true}
		for j, node := range []string{"n1", "n2", "n3"} {
			g.Replicas = append(g.Replicas, domain.ReplicaStatus{
				Service: service,
				Shard:   shard,
				Node:    node,
				ID:      domain.ReplicaID(node, uint64(j)),
				Stage:   domain.StageVoter,
				Alive:   j < 2,
			})
		}
		s.Groups = append(s.Groups, g)
	}
	return &threeNodes{Cluster: node.real.Cluster, status: s, done: map[domain.CommandID]uint64{}}
}

// once runs a command with mu held, unless it is a retry.
func (m *threeNodes) once(meta domain.Meta, run func() error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if hash, retry := m.done[meta.ID]; retry {
		if hash != meta.Body {
			return domain.Errorf(domain.Reused, "The key was used for another request.")
		}
		return nil
	}

	err := run()
	if err == nil {
		m.done[meta.ID] = meta.Body
	}
	return err
}

// seedDeadLetters adds two dead letters. Only the first can be redelivered.
func (m *threeNodes) seedDeadLetters(at time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.deadLetters = []domain.DeadLetter{
		{
			ID:       domain.LetterID{Service: "comments", Shard: 3, Producer: "moderation", From: 1, Seq: 512},
			Event:    "Moderated",
			ParkedAt: at,
			Error:    "no room",
		},
		{
			ID:       domain.LetterID{Service: "tickets", Producer: domain.ServiceControl, Seq: 7},
			Event:    "unknown",
			ParkedAt: at,
			Error:    "not known",
		},
	}
}

func (m *threeNodes) DeadLetters(_ context.Context, limit int) ([]domain.DeadLetter, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.deadLetters[:min(limit, len(m.deadLetters))]), nil
}

func (m *threeNodes) Redeliver(_ context.Context, c domain.Redeliver) error {
	return m.once(c.Meta, func() error {
		i := slices.IndexFunc(m.deadLetters, func(l domain.DeadLetter) bool { return l.ID == c.Letter })
		switch {
		case i < 0:
			return domain.Errorf(domain.NotFound, "There is no such letter.")
		case m.deadLetters[i].Event == "unknown":
			return domain.Errorf(domain.Conflict, "The event still cannot be taken: not known.")
		}
		m.deadLetters = slices.Delete(m.deadLetters, i, i+1)
		return nil
	})
}

func (m *threeNodes) ClusterStatus(context.Context) (domain.ClusterStatus, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.down {
		return domain.ClusterStatus{}, domain.Errorf(domain.Unavailable, "down")
	}
	s := m.status
	s.Nodes = slices.Clone(s.Nodes)
	return s, nil
}

func (m *threeNodes) RaiseFormat(_ context.Context, c domain.RaiseFormat) (int, error) {
	return domain.Format12, m.once(c.Meta, func() error {
		if m.status.Common <= m.status.Format {
			return domain.Errorf(domain.Conflict, "The node n3 runs a release that supports no newer format.")
		}
		m.status.Format = m.status.Common
		return nil
	})
}

func (m *threeNodes) SetMember(_ context.Context, c domain.SetMember) error {
	return m.once(c.Meta, func() error {
		i := slices.IndexFunc(m.status.Nodes, func(n domain.NodeStatus) bool { return n.Node == c.Node })
		switch {
		case !c.By.Roles.Has(domain.RoleOperator):
			return domain.Errorf(domain.Forbidden, "Only an operator may change the cluster's members.")
		case i < 0:
			return domain.Errorf(domain.NotFound, "The cluster has no node %q.", c.Node)
		case c.State == domain.MemberRemoved && m.status.Nodes[i].Alive:
			return domain.Errorf(domain.Conflict, "The node %s is alive.", c.Node)
		case c.State == domain.MemberLeaving && c.Node == "n1" && !c.AcceptLoss:
			return domain.Errorf(domain.Conflict, "Node n1 has the only copy of the images.")
		}
		m.status.Nodes[i].State = c.State
		return nil
	})
}
