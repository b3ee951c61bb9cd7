package node

import (
	"testing"

	"ticketing/api"
	"ticketing/domain"
)

// Every node tunes on the decisions of all shards, also after one node has stopped.
func TestTuningOnCluster(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	decided := newBackupFixture(t, nodes[0]).write(30)
	check := func(nodes []*Node) {
		for _, n := range nodes {
			eventually(t, n.name+" reads all decisions", func() bool {
				got, err := n.Services().Tuner.Tune(t.Context(), domain.ID{1}, "", api.TuningQuery{Budget: 5, Days: 1})
				if err != nil && domain.KindOf(err) != domain.Unavailable {
					t.Fatal(err)
				}
				return uint64(got.Earlier.Items+got.Later.Items) == decided && got.CurrentQueue > 0
			})
		}
	}
	check(nodes)
	eventually(t, "every shard has three voters", func() bool { return allVote(nodes[0]) })
	closeNode(t, nodes[2])
	check(nodes[:2])
}
