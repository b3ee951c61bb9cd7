package gateway

import (
	"context"
	"slices"
	"time"

	"ticketing/domain"
)

// seedCluster makes the memory a cluster of three nodes, the last of which is dead.
func (m *memory) seedCluster(at time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := &m.cluster
	*s = domain.ClusterStatus{Cluster: "5d2kq7wz4nfx3b6a", Version: 41, Replication: 3, Shards: 2, Format: 1, Common: 2, Moves: []domain.ReplicaStatus{}, Faults: []string{"The node n3 does not answer."}}
	for i, name := range []string{"n1", "n2", "n3"} {
		n := domain.NodeStatus{Node: name, State: domain.MemberUp, Address: "10.0.0." + string('1'+rune(i)) + ":7000", Version: "1.0.0",
			Alive: i < 2, Replicas: 3, DiskUsed: 700 << 20, DiskFree: 50 << 30, Ready: i < 2, Generation: 7}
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
			g.Replicas = append(g.Replicas, domain.ReplicaStatus{Service: service, Shard: shard, Node: node, ID: domain.ReplicaID(node, uint64(j)),
				Stage: domain.StageVoter, Alive: j < 2})
		}
		s.Groups = append(s.Groups, g)
	}
}

// seedLetters makes two dead letters, of which only the first one can be taken by now.
func (m *memory) seedLetters(at time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.letters = []domain.DeadLetter{
		{ID: domain.LetterID{Service: "comments", Shard: 3, Producer: "moderation", From: 1, Seq: 512}, Event: "Moderated", ParkedAt: at, Error: "no room"},
		{ID: domain.LetterID{Service: "tickets", Producer: domain.ServiceControl, Seq: 7}, Event: "unknown", ParkedAt: at, Error: "not known"},
	}
}

func (m *memory) DeadLetters(_ context.Context, limit int) ([]domain.DeadLetter, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.letters[:min(limit, len(m.letters))]), nil
}

func (m *memory) Redeliver(_ context.Context, c domain.Redeliver) error {
	_, err := once(m, c.Meta, func() (struct{}, error) {
		var none struct{}
		i := slices.IndexFunc(m.letters, func(l domain.DeadLetter) bool { return l.ID == c.Letter })
		switch {
		case i < 0:
			return none, domain.Errorf(domain.NotFound, "There is no such letter.")
		case m.letters[i].Event == "unknown":
			return none, domain.Errorf(domain.Conflict, "The event still cannot be taken: not known.")
		}
		m.letters = slices.Delete(m.letters, i, i+1)
		return none, nil
	})
	return err
}

func (m *memory) ClusterStatus(context.Context) (domain.ClusterStatus, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.down {
		return domain.ClusterStatus{}, domain.Errorf(domain.Unavailable, "down")
	}
	s := m.cluster
	s.Nodes = slices.Clone(s.Nodes)
	return s, nil
}

func (m *memory) RaiseFormat(_ context.Context, c domain.RaiseFormat) (int, error) {
	return once(m, c.Meta, func() (int, error) {
		if m.cluster.Common <= m.cluster.Format {
			return 0, domain.Errorf(domain.Conflict, "The node n3 runs a program that knows no newer one.")
		}
		m.cluster.Format = m.cluster.Common
		return m.cluster.Format, nil
	})
}

func (m *memory) SetMember(_ context.Context, c domain.SetMember) error {
	_, err := once(m, c.Meta, func() (struct{}, error) {
		var none struct{}
		i := slices.IndexFunc(m.cluster.Nodes, func(n domain.NodeStatus) bool { return n.Node == c.Node })
		switch {
		case !c.By.Roles.Has(domain.RoleOperator):
			return none, domain.Errorf(domain.Forbidden, "Only an operator may change the cluster's members.")
		case i < 0:
			return none, domain.Errorf(domain.NotFound, "The cluster has no node %q.", c.Node)
		case c.State == domain.MemberRemoved && m.cluster.Nodes[i].Alive:
			return none, domain.Errorf(domain.Conflict, "The node %s is alive.", c.Node)
		}
		m.cluster.Nodes[i].State = c.State
		return none, nil
	})
	return err
}

var stoppedJob = domain.Job{ID: "space-blog", Name: "The deletion of space blog"}

// memoryChecks has one check, which fails.
type memoryChecks struct{}

func (memoryChecks) EmailHealth() domain.HealthCheck {
	return domain.HealthCheck{Name: domain.CheckEmail, State: domain.HealthFailing,
		Summary: "The server cannot send email.", Detail: "connection refused"}
}

func (c memoryChecks) CheckHealth(context.Context) domain.HealthReport {
	return domain.HealthReport{Checks: domain.HealthChecks{c.EmailHealth()}}
}

// memoryJobs lists no job, and lets stoppedJob be retried.
type memoryJobs struct{ domain.JobGuard }

func (memoryJobs) StoppedJobs() []domain.StoppedJob { return nil }

func (memoryJobs) RetryJob(_ context.Context, id string) error {
	if id != stoppedJob.ID {
		return domain.Errorf(domain.NotFound, "There is no stopped job with this ID.")
	}
	return nil
}
