package node

import (
	"testing"

	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/rollout"
)

// TestDrainKeepsStatistics: nodes that are drained while people write hand over what they have counted: the statistics say what was decided.
func TestDrainKeepsStatistics(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	w := newBackupFixture(t, nodes[0])
	stop := w.busy(31)
	for round := range 4 {
		before, _ := w.written()
		eventually(t, "people write", func() bool { acked, _ := w.written(); return len(acked) > len(before)+50 })
		leader := ""
		eventually(t, "somebody leads moderation", func() bool {
			leader = nodes[0].sys.Shard(moderation.Name, round%2).Leader()
			return leader != ""
		})
		setMember(t, nodes[0], leader, domain.MemberDraining)
		eventually(t, "it leads no moderation", func() bool {
			for shard := range 2 {
				if now := nodes[0].sys.Shard(moderation.Name, shard).Leader(); now == "" || now == leader {
					return false
				}
			}
			return true
		})
		setMember(t, nodes[0], leader, domain.MemberUp)
	}
	stop()
	acked, _ := w.written()
	wantDecided(t, nodes[0], uint64(len(acked)))
	if got := counted(t, nodes[0]); got != uint64(len(acked)) {
		t.Errorf("%d judgements are counted, of %d", got, len(acked))
	}
}

// setMember changes the state of a node.
func setMember(t *testing.T, via *Node, node string, state domain.MemberState) {
	t.Helper()
	eventually(t, "the node's state is changed", func() bool {
		err := via.SetMember(t.Context(), domain.SetMember{By: rollout.System, Node: node, State: state})
		if err != nil && domain.KindOf(err) != domain.Unavailable { // control is changing its leader
			t.Fatal(err)
		}
		return err == nil
	})
}
