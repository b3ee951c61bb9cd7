package main

import (
	"fmt"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

// statusWithVoters returns the status of a cluster with one shard, which has voters on the first nodes.
func statusWithVoters(nodes, voters int) domain.ClusterStatus {
	s := domain.ClusterStatus{
		Groups:            []domain.ShardStatus{{Service: "posts"}},
		FailuresTolerated: new((voters - 1) / 2),
	}
	for i := range nodes {
		name := fmt.Sprint("n", i+1)
		s.Nodes = append(s.Nodes, domain.NodeStatus{Node: name, State: domain.MemberUp, Alive: true})
		replica := domain.ReplicaStatus{Node: name, Stage: domain.StageVoter, Alive: true}
		if i >= voters {
			replica.Stage = domain.StageLearner
		}
		s.Groups[0].Replicas = append(s.Groups[0].Replicas, replica)
	}
	return s
}

func TestClusterReplication(t *testing.T) {
	changes := statuses(t, statusWithVoters(5, 3))
	assert.Contains(t, "without --wait", succeed(t, "", "cluster", "replication", "5"), "replicas are being added")
	assert.Contains(t, "a word", fail(t, "", "cluster", "replication", "five"), "use 3 or 5")
	assert.Equal(t, "the requests", *changes, []string{"POST /api/cluster/replication"})

	statuses(t, statusWithVoters(5, 4), statusWithVoters(5, 5))
	assert.Equal(t, "with --wait", succeed(t, "", "cluster", "replication", "5", "--wait"),
		"the replication factor is 5\nnode failures tolerated right now: 2\n")

	statuses(t, statusWithVoters(3, 3))
	assert.Contains(t, "with too few nodes", succeed(t, "", "cluster", "replication", "5", "--wait"),
		"only 3 nodes; add 2 more", "tolerated right now: 1")
}

func TestWarningFailsTheCheckButIsNotWaitedFor(t *testing.T) {
	s := statusWithVoters(3, 3)
	s.Warnings = []string{"A setting has no effect."}
	statuses(t, s)
	assert.Contains(t, "the status", succeed(t, "", "cluster", "status"),
		"\nnode failures tolerated right now: 1\n", "\n! A setting has no effect.\n")
	assert.Contains(t, "the check", fail(t, "", "cluster", "status", "--check"), "1 problem")

	left, err := settled().left(s)
	assert.Equal(t, "the error", err, nil)
	assert.Equal(t, "problems to wait for", left, 0)
}

// The removal of a node cannot complete while one of its shards has no quorum, so the command does not wait for it.
func TestDeliberateRemovalNamesShardsWithoutQuorum(t *testing.T) {
	s := statusWithVoters(3, 3)
	s.Groups[0].QuorumLost = true
	changes := statuses(t, s)
	assert.Contains(t, "the error", fail(t, "", "cluster", "remove", "n3", "--dead", "--accept-loss", "--wait"),
		"n3 is marked as removed", "cannot be repaired: posts/0;")
	assert.Equal(t, "the requests", *changes, []string{"DELETE /api/cluster/nodes/n3?acceptLoss=true&dead=true"})
}
