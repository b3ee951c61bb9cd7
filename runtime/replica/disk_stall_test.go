package replica

import (
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// TestHangingDisk: a leader whose disk does not answer is replaced before the disk counts as dead. If it answers
// yet, the node follows, and what was acknowledged is everywhere.
func TestHangingDisk(t *testing.T) {
	c := newCluster(t, 1)
	c.disk = 12 * time.Second // it hangs after a quarter of that
	if err := c.start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.stop)
	c.mustPropose(0, 1, 5)
	c.lead(0, 0)
	sick := c.nodes[0]
	sick.gate.mu.Lock()
	answer := sync.OnceFunc(sick.gate.mu.Unlock)
	defer answer()
	if _, _, err := sick.groups[0].Propose(command(6)); !errors.Is(err, ErrUnknown) {
		t.Errorf("a command that the disk does not take: %v", err)
	}
	if node, self := sick.groups[0].Leader(); node != "" || self {
		t.Errorf("while its disk hangs it says that %q leads", node)
	}
	replaced := waitFor(20*time.Second, func() bool {
		for _, n := range c.nodes[1:] {
			if n.groups[0].raft.State() == raft.Leader {
				return true
			}
		}
		return false
	})
	hanging := sick.store.Hanging()
	answer()
	if !replaced || hanging == "" {
		t.Fatalf("replaced: %v; the disk hangs: %q", replaced, hanging)
	}
	if err := c.converge(0, 7); err != nil {
		t.Error(err)
	}
	if err := c.failed(); err != nil {
		t.Error(err)
	}
	eventually(t, "the disk has answered", func() bool { return sick.store.Hanging() == "" })
}
