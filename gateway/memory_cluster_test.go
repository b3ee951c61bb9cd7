package gateway

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

type memoryCluster struct {
	edge.Cluster
	*memory
}

// seedCluster creates a cluster of three nodes, of which the last is down.
func (m *memory) seedCluster(at time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := &m.cluster
	*s = domain.ClusterStatus{
		Cluster:     "5d2kq7wz4nfx3b6a",
		Version:     41,
		Replication: 3,
		Shards:      2,
		Format:      1,
		Common:      2,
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
}

// seedDeadLetters adds two dead letters. Only the first can be redelivered.
func (m *memory) seedDeadLetters(at time.Time) {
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

func (m memoryCluster) DeadLetters(_ context.Context, limit int) ([]domain.DeadLetter, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.deadLetters[:min(limit, len(m.deadLetters))]), nil
}

func (m memoryCluster) Redeliver(_ context.Context, c domain.Redeliver) error {
	_, err := once(m.memory, c.Meta, func() (struct{}, error) {
		var none struct{}
		i := slices.IndexFunc(m.deadLetters, func(l domain.DeadLetter) bool { return l.ID == c.Letter })
		switch {
		case i < 0:
			return none, domain.Errorf(domain.NotFound, "There is no such letter.")
		case m.deadLetters[i].Event == "unknown":
			return none, domain.Errorf(domain.Conflict, "The event still cannot be taken: not known.")
		}
		m.deadLetters = slices.Delete(m.deadLetters, i, i+1)
		return none, nil
	})
	return err
}

func (m memoryCluster) ClusterStatus(context.Context) (domain.ClusterStatus, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.down {
		return domain.ClusterStatus{}, domain.Errorf(domain.Unavailable, "down")
	}
	s := m.cluster
	s.Nodes = slices.Clone(s.Nodes)
	return s, nil
}

func (m memoryCluster) RaiseFormat(_ context.Context, c domain.RaiseFormat) (int, error) {
	return once(m.memory, c.Meta, func() (int, error) {
		if m.cluster.Common <= m.cluster.Format {
			return 0, domain.Errorf(domain.Conflict, "The node n3 runs a program that knows no newer one.")
		}
		m.cluster.Format = m.cluster.Common
		return m.cluster.Format, nil
	})
}

func (m memoryCluster) RaiseReplication(_ context.Context, c domain.RaiseReplication) error {
	_, err := once(m.memory, c.Meta, func() (struct{}, error) {
		m.cluster.Replication = c.Replication
		return struct{}{}, nil
	})
	return err
}

func (m memoryCluster) SetMember(_ context.Context, c domain.SetMember) error {
	_, err := once(m.memory, c.Meta, func() (struct{}, error) {
		var none struct{}
		i := slices.IndexFunc(m.cluster.Nodes, func(n domain.NodeStatus) bool { return n.Node == c.Node })
		switch {
		case !c.By.Roles.Has(domain.RoleOperator):
			return none, domain.Errorf(domain.Forbidden, "Only an operator may change the cluster's members.")
		case i < 0:
			return none, domain.Errorf(domain.NotFound, "The cluster has no node %q.", c.Node)
		case c.State == domain.MemberRemoved && m.cluster.Nodes[i].Alive:
			return none, domain.Errorf(domain.Conflict, "The node %s is alive.", c.Node)
		case c.State == domain.MemberLeaving && c.Node == "n1" && !c.AcceptLoss:
			return none, domain.Errorf(domain.Conflict, "Node n1 has the only copy of the images.")
		}
		m.cluster.Nodes[i].State = c.State
		return none, nil
	})
	return err
}
