package node

import (
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/domain"
	"ticketing/node/rollout"
	"ticketing/runtime/peer"
	"ticketing/test/testutil/cleanup"
)

// TestNewServiceJoinsCluster exchanges the program of three nodes, one after another and one of them back again, while people write. The service that the
// new program brings appears when the format is raised, and not before, also if a node dies just then. It loses nothing when another one dies, and a node that
// joins finds it.
func TestNewServiceJoinsCluster(t *testing.T) {
	t.Parallel()
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	var nodes []*Node
	var first *Node
	for _, name := range []string{"n1", "n2", "n3"} {
		nodes = append(nodes, memberOf(t, ca, name, first, before.options(t, vfs.Default)))
		first = nodes[0]
	}
	w := newBackupFixture(t, nodes[0])
	exchanged := uint64(0)
	exchange := func(i int, p program) {
		t.Helper()
		if w.Node == nodes[i] {
			w.Node = nodes[(i+1)%3]
		}
		exchanged++
		stop := w.busy(100 + exchanged)
		closeNode(t, nodes[i])
		again, err := Open(t.Context(), nodes[i].cfg, p.options(t, vfs.Default))
		if err != nil {
			t.Fatal(err)
		}
		cleanup.Add(t, func() { closeNode(t, again) })
		nodes[i] = again
		eventually(t, "the node is ready", func() bool { ready, _ := again.Ready(); return ready })
		stop()
		if got := shardsOf(t, again, ledgerName); got != 0 {
			t.Errorf("%d shards of a service that the format does not have", got)
		}
	}
	for _, step := range []struct {
		node int
		p    program
	}{{0, after}, {0, before}, {0, after}, {1, after}, {2, after}} {
		if _, err := nodes[1].RaiseFormat(t.Context(), domain.RaiseFormat{By: rollout.System}); err == nil && step.p.further != nil && step.node > 0 {
			t.Error("the format rises before all nodes have the new program")
		}
		exchange(step.node, step.p)
	}
	w.Node = nodes[0]
	eventually(t, "the last node has announced itself", func() bool { m, err := w.control.Map(t.Context()); return err == nil && m.Common() == after.newest })
	away := nodes[2]
	closeNode(t, away)
	// Control's leader had not noticed when it placed the first shard: the other two create its group without the third.
	c := domain.ExtendCluster{Services: []domain.ServiceShards{{Service: ledgerName, Shards: 1}}, Nodes: []string{"n1", "n2", "n3"}}
	if err := w.control.Extend(t.Context(), c); err != nil {
		t.Fatal(err)
	}
	stop := w.busy(7)
	if format, err := w.RaiseFormat(t.Context(), domain.RaiseFormat{By: rollout.System}); format != after.newest || err != nil {
		t.Fatalf("format %d, %v", format, err)
	}
	eventually(t, "two nodes have the new service", func() bool { return shardsOf(t, w.Node, ledgerName) == 2 })
	stop()
	_, keyed := w.written()
	noted(t, w.Node, keyed)
	back, err := Open(t.Context(), away.cfg, after.options(t, vfs.Default))
	if err != nil {
		t.Fatal(err)
	}
	cleanup.Add(t, func() { closeNode(t, back) })
	eventually(t, "all nodes have it", func() bool {
		m, err := w.control.Map(t.Context())
		votes := 0
		for _, p := range m.Placements {
			for _, r := range p.Replicas {
				if p.Service == ledgerName && r.Stage == domain.StageVoter {
					votes++
				}
			}
		}
		return err == nil && votes == 6
	})
	closeNode(t, nodes[1])
	noted(t, back, keyed)
	memberOf(t, ca, "n4", nodes[0], after.options(t, vfs.Default))
	noted(t, nodes[0], keyed)
}
