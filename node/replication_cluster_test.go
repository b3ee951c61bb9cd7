package node

import (
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/runtime/peer"
	"ticketing/test/testutil/assert"
)

// growingCluster is a cluster to which a test adds nodes.
type growingCluster struct {
	t     *testing.T
	ca    *peer.Authority
	nodes []*Node
}

func newGrowingCluster(t *testing.T) *growingCluster {
	t.Helper()
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return &growingCluster{t, ca, []*Node{member(t, ca, "n1", nil, slog.New(slog.DiscardHandler))}}
}

func (c *growingCluster) growTo(size int) {
	for len(c.nodes) < size {
		name := fmt.Sprint("n", len(c.nodes)+1)
		c.nodes = append(c.nodes, member(c.t, c.ca, name, c.nodes[0], slog.New(slog.DiscardHandler)))
	}
}

// awaitStatus returns the first status from the control leader that meets a condition.
func (c *growingCluster) awaitStatus(what string, cond func(domain.ClusterStatus) bool) (s domain.ClusterStatus) {
	c.t.Helper()
	eventually(c.t, what, func() bool {
		s = currentStatus(c.t, c.nodes[0])
		return s.FailuresTolerated != nil && cond(s)
	})
	return s
}

// awaitBalance waits until all nodes are healthy, and have a similar number of replicas.
func (c *growingCluster) awaitBalance() domain.ClusterStatus {
	c.t.Helper()
	return c.awaitStatus("the replicas are spread", func(s domain.ClusterStatus) bool {
		var counts []int
		for _, n := range s.Nodes {
			counts = append(counts, n.Replicas)
		}
		controlVoters := 0
		for _, g := range s.Groups {
			for _, r := range g.Replicas {
				if g.Service == domain.ServiceControl && r.Stage == domain.StageVoter {
					controlVoters++
				}
			}
		}
		balanced := slices.Max(counts)-slices.Min(counts) <= 1
		return balanced && controlVoters == len(c.nodes) && len(s.Faults)+len(s.Moves) == 0
	})
}

func TestRaisedReplicationSurvivesTwoFailures(t *testing.T) {
	t.Parallel()
	c := newGrowingCluster(t)
	c.growTo(4)
	assert.Equal(t, "with three replicas", *c.awaitBalance().FailuresTolerated, 1)

	eventually(t, "the replication factor is raised", func() bool { return raiseReplication(t, c.nodes[2], 5) == nil })
	c.awaitStatus("the leader has the change", func(s domain.ClusterStatus) bool { return s.Replication == 5 })
	s := c.awaitBalance()
	assert.Equal(t, "replicas on one of four nodes", s.Nodes[3].Replicas, len(s.Groups))
	assert.Equal(t, "with four nodes", *s.FailuresTolerated, 1)

	c.growTo(5)
	s = c.awaitBalance()
	assert.Equal(t, "with five nodes", *s.FailuresTolerated, 2)
	assert.Equal(t, "the warnings", s.Warnings, nil)

	closeNode(t, c.nodes[3])
	closeNode(t, c.nodes[4])
	s = c.awaitStatus("every shard serves without two nodes", func(s domain.ClusterStatus) bool {
		stopped := slices.ContainsFunc(s.Groups, func(g domain.ShardStatus) bool { return !g.Serving })
		return !stopped && !s.Nodes[3].Alive && !s.Nodes[4].Alive
	})
	assert.Equal(t, "without two nodes", *s.FailuresTolerated, 0)
}

func TestDeadNodeIsKeptForShardsWithoutQuorum(t *testing.T) {
	t.Parallel()
	c := newGrowingCluster(t)
	c.growTo(5)
	s := c.awaitBalance()

	// Stop two nodes that share a shard. The status comes from n1.
	shard := s.Groups[slices.IndexFunc(s.Groups, func(g domain.ShardStatus) bool { return len(g.Replicas) == 3 })]
	lost := slices.DeleteFunc(shard.Replicas, func(r domain.ReplicaStatus) bool { return r.Node == "n1" })[:2]
	name := fmt.Sprint(shard.Service, "/", shard.Shard)
	for _, n := range c.nodes {
		if n.name == lost[0].Node || n.name == lost[1].Node {
			closeNode(t, n)
		}
	}
	c.awaitStatus("the status has the remedy", func(s domain.ClusterStatus) bool {
		return slices.ContainsFunc(s.Faults, func(fault string) bool {
			return strings.Contains(fault, name) && strings.Contains(fault, "ticketing cluster recover")
		})
	})

	removal := domain.SetMember{By: rollout.System, Node: lost[0].Node, State: domain.MemberRemoved}
	remove := func() (err error) {
		eventually(t, "the control leader responds", func() bool {
			err = c.nodes[0].SetMember(t.Context(), removal)
			return domain.KindOf(err) != domain.Unavailable
		})
		return err
	}
	if err := remove(); assert.Equal(t, "the removal", domain.KindOf(err), domain.Conflict) {
		assert.Contains(t, "the refusal", err.Error(), name, "--accept-loss")
	}
	removal.AcceptLoss = true
	assert.Equal(t, "the deliberate removal", remove(), nil)
}

// A node gets the cluster map only through its control replica, which is the first to go in a removal.
func TestCanceledRemovalReturnsTheControlReplica(t *testing.T) {
	t.Parallel()
	c := newGrowingCluster(t)
	c.growTo(4)
	c.awaitBalance()
	setState := func(state domain.MemberState) {
		eventually(t, "the control leader accepts the change", func() bool {
			return c.nodes[0].SetMember(t.Context(), domain.SetMember{By: rollout.System, Node: "n3", State: state}) == nil
		})
	}
	controlStage := func(s domain.ClusterStatus) domain.ReplicaStage {
		control := slices.IndexFunc(s.Groups, func(g domain.ShardStatus) bool { return g.Service == domain.ServiceControl })
		for _, r := range s.Groups[control].Replicas {
			if r.Node == "n3" {
				return r.Stage
			}
		}
		return 0
	}

	closeNode(t, c.nodes[3]) // some of n3's replicas now have nowhere to go
	setState(domain.MemberLeaving)
	c.awaitStatus("n3 has lost its control replica", func(s domain.ClusterStatus) bool { return controlStage(s) == 0 })

	setState(domain.MemberUp)
	c.awaitStatus("n3 is back in service", func(s domain.ClusterStatus) bool {
		return controlStage(s) == domain.StageVoter && s.Nodes[2].Ready
	})
}
