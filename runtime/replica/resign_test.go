package replica

import (
	"sync"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"
)

func startResigning(t *testing.T, hook func(n *node, point string)) (*cluster, *Replica) {
	c := newCluster(t, 1)
	c.hook = hook
	t.Cleanup(c.stop)
	if err := c.start(); err != nil {
		t.Fatal(err)
	}
	if err := c.converge(0, 1); err != nil {
		t.Fatal(err)
	}
	return c, c.nodes[0].groups[0]
}

func TestResignNeedsAnEligibleSuccessor(t *testing.T) {
	c, first := startResigning(t, nil)
	c.lead(0, 0)
	first.Resign(func(string) bool { return false })
	if term := first.resigned.Load(); term != 0 {
		t.Errorf("without a successor, it resigned in term %d", term)
	}

	eventually(t, "the eligible node leads", func() bool {
		for _, n := range c.nodes[:2] {
			n.groups[0].Resign(func(node string) bool { return node == "n2" })
		}
		return c.nodes[2].groups[0].raft.State() == raft.Leader
	})
}

// The followers get heartbeats but no entries, so they neither catch up for a transfer nor start an election.
func TestResignWithoutATransfer(t *testing.T) {
	c, first := startResigning(t, nil)
	c.lead(0, 0)
	c.nodes[0].dropsEntries.Store(true)
	last := first.raft.LastIndex()
	first.raft.Barrier(0)
	eventually(t, "the leader has an entry that the others lack", func() bool {
		return first.raft.LastIndex() > last || first.raft.State() != raft.Leader
	})

	eventually(t, "another node leads", func() bool {
		first.Resign(func(string) bool { return true })
		return c.nodes[1].groups[0].raft.State() == raft.Leader || c.nodes[2].groups[0].raft.State() == raft.Leader
	})

	c.nodes[0].dropsEntries.Store(false)
	if err := c.converge(0, 2); err != nil {
		t.Error(err)
	}
}

// Placement keeps asking a half-connected leader to transfer its shard to the node that it cannot reach.
func TestResignWhileATransferWaitsForItsTarget(t *testing.T) {
	var holdNext atomic.Bool
	release := make(chan struct{})
	c, first := startResigning(t, func(n *node, point string) {
		if n.id == 0 && point == "transfer waits for a response" && holdNext.CompareAndSwap(true, false) {
			<-release
		}
	})

	var transfers sync.WaitGroup
	defer transfers.Wait()
	defer close(release)

	// An election can take the leadership away before a transfer begins, so both steps are repeated.
	holdNext.Store(true)
	eventually(t, "a transfer waits for its target", func() bool {
		if !holdNext.Load() {
			return true
		}
		c.lead(0, 0)
		transfers.Go(func() { _ = first.Transfer("n1") })
		return false
	})

	eventually(t, "the eligible node leads", func() bool {
		for _, n := range c.nodes[:2] {
			n.groups[0].Resign(func(node string) bool { return node == "n2" })
		}
		return c.nodes[2].groups[0].raft.State() == raft.Leader
	})
}
