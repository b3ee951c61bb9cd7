package placement

import (
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

// fiveNodes is a scene with the nodes n1 to n5 and a control shard. The states of n4 and n5 are given.
func fiveNodes(t *testing.T, n4, n5 string, shards ...string) *cluster {
	t.Helper()
	members := []string{"n1 up", "n2 up", "n3 up", "n4 " + n4, "n5 " + n5, "control/0 9: n1* n2 n3 n4 n5"}
	return scene(t, append(members, shards...)...)
}

func (c *cluster) changeReport(node string, change func(*domain.NodeReport)) {
	r := c.reports[node]
	change(&r)
	c.reports[node] = r
}

func TestFailuresTolerated(t *testing.T) {
	const full = "posts/0 9: n1* n2 n3 n4 n5"
	for _, tc := range []struct {
		name string
		c    *cluster
		want int
	}{
		{"one node", scene(t, "n1 up", "control/0 9: n1*", "posts/0 9: n1*"), 0},
		{"two nodes", scene(t, "n1 up", "n2 up", "control/0 9: n1* n2", "posts/0 9: n1* n2"), 0},
		{"five replicas", fiveNodes(t, "up", "up", full), 2},
		{"the weakest shard decides", fiveNodes(t, "up", "up", full, "posts/1 9: n1* n2 n3"), 1},
		{"four voters are no better than three", fiveNodes(t, "up", "up", "posts/0 9: n1* n2 n3 n4 n5?"), 1},
		{"one of five is down", fiveNodes(t, "up", "up silent", full), 1},
		{"two of five are down", fiveNodes(t, "up silent", "up silent", full), 0},
		{"a drained node still votes", fiveNodes(t, "up", "draining", full), 2},
		{"a stopped replica", fiveNodes(t, "up", "up", "posts/0 9: n1* n2 n3!"), 0},
		{"a dead voter is leaving", fiveNodes(t, "up", "removed silent", "posts/0 9: n1* n2 n3 n5-"), 0},
		{"an election", fiveNodes(t, "up", "up", "posts/0 9: n1 n2 n3"), 1},
		{"a lost quorum", fiveNodes(t, "up silent", "up silent", "posts/0 9: n1 n4 n5"), 0},
	} {
		assert.Equal(t, tc.name, *Status(tc.c.m, tc.c.heard(), time.Hour).FailuresTolerated, tc.want)
	}

	for name, change := range map[string]func(*domain.NodeReport){
		"a stalled disk":        func(r *domain.NodeReport) { r.DiskError = "sync" },
		"a slow disk":           func(r *domain.NodeReport) { r.Disk.Slow = true },
		"a full disk":           func(r *domain.NodeReport) { r.DiskFull = true },
		"a half-connected node": func(r *domain.NodeReport) { r.Links.HalfConnected = true },
	} {
		c := fiveNodes(t, "up", "up", full)
		c.changeReport("n5", change)
		assert.Equal(t, name, *Status(c.m, c.heard(), time.Hour).FailuresTolerated, 1)
	}
}

func TestTwoUnreachableNodesAreTwoFaults(t *testing.T) {
	c := fiveNodes(t, "up silent", "up silent", "posts/0 9: n1* n2 n3 n4 n5")
	c.m.Replication = 5
	faults := Status(c.m, c.heard(), time.Hour).Faults
	assert.Equal(t, "the number of faults", len(faults), 2)
	assert.Contains(t, "the faults", strings.Join(faults, " "), "Node n4 is unreachable. Shards missing its vote: 2.",
		"Node n5 is unreachable. Shards missing its vote: 2.")
}

// A node that is not the control leader has only its own report, and must not conclude that the others are lost.
func TestLocalViewClaimsNoQuorumLoss(t *testing.T) {
	c := scene(t, "n1 up", "n2 up silent", "n3 up silent", "control/0 9: n1 n2* n3", "posts/0 9: n1 n2* n3")
	s := Status(c.m, c.heard(), time.Hour)
	assert.Equal(t, "the tolerated failures", s.FailuresTolerated, nil)
	assert.Equal(t, "a lost quorum", s.Groups[1].QuorumLost, false)
	assert.Lacks(t, "the faults", strings.Join(s.Faults, " "), "cluster recover")
}

func TestLostQuorumHasARemedy(t *testing.T) {
	shards := []string{"posts/0 9: n1 n4 n5", "posts/1 9: n1* n2 n5", "posts/2 9: n1 n2 n5", "posts/3 9: n2 n4 n5"}
	const lost = "2 shards have no leader and cannot accept writes: posts/0, posts/3. "
	for _, tc := range []struct{ n4, n5, want string }{
		{"up silent", "up silent", "is lost until enough of these nodes are back: n4, n5. If they are permanently lost"},
		{"removed silent", "leaving silent", "is lost until enough of these nodes are back: n5. If they are"},
		{"removed silent", "removed silent", "is permanently lost, so run"},
	} {
		c := fiveNodes(t, tc.n4, tc.n5, shards...)
		s := Status(c.m, c.heard(), time.Hour)
		faults := strings.Join(s.Faults, "\n")
		assert.ContainsInOrder(t, tc.n4+", "+tc.n5, faults, lost+"The quorum "+tc.want,
			"“Recover from a permanent loss of quorum”", "\nposts/2 has no leader and cannot accept writes.")
		assert.Lacks(t, "the advice", faults, "remove --dead")

		var marked []bool
		for _, g := range s.Groups[1:] {
			marked = append(marked, g.QuorumLost)
		}
		assert.Equal(t, "the shards without a quorum", marked, []bool{true, false, false, true})
	}
}

// The Raft configuration decides the quorum. It still has the replicas of nodes that have come back with empty disks.
func TestLostDisksLoseTheQuorum(t *testing.T) {
	c := fiveNodes(t, "up", "up", "posts/0 9: n1 n4-! n5-!")
	c.reports["n1"].Groups[1].Members = []domain.GroupMember{
		{ID: "n1", Node: "n1", Voter: true},
		{ID: "n4", Node: "n4", Voter: true},
		{ID: "n5", Node: "n5", Voter: true},
	}
	assert.Equal(t, "the faults", Status(c.m, c.heard(), time.Hour).Faults, []string{
		"posts/0 has no leader and cannot accept writes. The quorum is permanently lost, so " + RecoveryAdvice,
	})
}

// A shard without a quorum keeps its replicas whatever happens to their nodes, because recovery needs them.
func TestShardWithoutQuorumIsLeftAlone(t *testing.T) {
	c := scene(t, "n1 leaving", "n2 up", "n3 up", "n4 removed silent", "n5 removed silent", "posts/0 9: n1 n4 n5")
	assert.Equal(t, "the plan", c.plan(), nil)
}

func TestRemovalLossNamesShardsWithoutQuorum(t *testing.T) {
	c := fiveNodes(t, "up silent", "up silent", "posts/0 9: n1 n4 n5", "posts/1 9: n1* n2 n5", "posts/2 9: n1 n2 n5",
		"posts/3 9: n2 n4 n5")
	assert.Contains(t, "a dead node", RemovalLoss(c.m, c.heard(), "n5", domain.MemberRemoved),
		"lost their quorum: posts/0, posts/3.", "ticketing cluster recover")
	assert.Equal(t, "a leaving node can return", RemovalLoss(c.m, c.heard(), "n5", domain.MemberLeaving), "")
	assert.Equal(t, "an unknown node", RemovalLoss(c.m, c.heard(), "n9", domain.MemberRemoved), "")

	c = fiveNodes(t, "up", "up silent", "posts/0 9: n1 n4 n5", "posts/1 9: n1* n2 n5")
	assert.Equal(t, "one dead node", RemovalLoss(c.m, c.heard(), "n5", domain.MemberRemoved), "")
}

func TestRemovalLossNamesLocalImages(t *testing.T) {
	c := fiveNodes(t, "up", "up")
	c.changeReport("n2", func(r *domain.NodeReport) { r.Settings.LocalImages = true })
	heard := c.heard()
	assert.Contains(t, "a live node", RemovalLoss(c.m, heard, "n2", domain.MemberLeaving),
		"Node n2 has the only copy of the images", "docs/operations/image-storage.md")
	assert.Equal(t, "a drain", RemovalLoss(c.m, heard, "n2", domain.MemberDraining), "")
	assert.Equal(t, "another node", RemovalLoss(c.m, heard, "n3", domain.MemberLeaving), "")

	heard["n2"] = ReceivedReport{Report: c.reports["n2"]}
	assert.Contains(t, "a dead node", RemovalLoss(c.m, heard, "n2", domain.MemberRemoved), "first start the node")
	c.m.Member("n2").Incarnation++
	assert.Equal(t, "an earlier data directory", RemovalLoss(c.m, heard, "n2", domain.MemberRemoved), "")
}

func TestIneffectiveReplicationSetting(t *testing.T) {
	for _, tc := range []struct {
		name     string
		actual   int
		settings []int // of n1 to n3; 0 is an older release
		want     []string
	}{
		{"the default", 3, []int{3, 3, 0}, nil},
		{"the default after raising", 5, []int{3, 5, 3}, nil},
		{"only the default after raising", 5, []int{3, 3, 3}, nil},
		{"nodes that were added with the default", 1, []int{1, 3, 3}, nil},
		{"the first node may have the setting", 1, []int{0, 3, 3}, nil},
		{"too high", 3, []int{5, 3, 5}, []string{"is 5 on n1, n3,", "factor is 3.", "ticketing cluster replication 5."}},
		{"too high everywhere", 1, []int{3, 3, 3}, []string{"is 3 on n1, n2, n3,", "ticketing cluster replication 3."}},
		{"too low", 3, []int{1, 3, 3}, []string{"is 1 on n1,", "cannot be lowered, so change the setting to 3."}},
	} {
		c := scene(t, "n1 up", "n2 up", "n3 up", "control/0 9: n1* n2 n3")
		c.m.Replication = tc.actual
		for node, setting := range tc.settings {
			c.changeReport(c.m.Members[node].Node, func(r *domain.NodeReport) { r.Replication = setting })
		}

		s := Status(c.m, c.heard(), time.Hour)
		assert.Equal(t, tc.name+": the faults", s.Faults, []string{})
		assert.Equal(t, tc.name+": the warnings", len(s.Warnings), min(1, len(tc.want)))
		assert.Contains(t, tc.name, strings.Join(s.Warnings, " "), tc.want...)
	}
}

func TestMoveOfTheOnlyReplicaIsNotReversed(t *testing.T) {
	c := scene(t, "n1 up", "n2 up", "posts/0 5: n1* n2.9", "posts/1 5: n1*")
	c.m.Replication = 1
	assert.Equal(t, "the plan", c.plan(), []string{"set stage posts/0 n1 voter-leaving"})
}

func TestRetainedControlReplicaRejoins(t *testing.T) {
	for control, want := range map[string]string{
		"control/0 5: n1* n2.1":        "assign control/0 n3.2",
		"control/0 5: n1* n2.1 n3.9+!": "set stage control/0 n3.9 adding-leaving",
	} {
		c := scene(t, "n1 up", "n2 up", "n3 up", control)
		c.changeReport("n3", func(r *domain.NodeReport) {
			r.Groups = append(r.Groups, domain.GroupReport{Service: domain.ServiceControl, ID: "n3.2"})
		})
		assert.Equal(t, control, c.plan(), []string{want})
	}
}
