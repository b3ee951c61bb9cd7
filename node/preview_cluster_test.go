package node

import (
	"testing"

	"ticketing/domain"
)

// Every node previews the decisions of all shards, also after one node has stopped.
func TestPreviewOnCluster(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	decided := newBackupFixture(t, nodes[0]).write(30) // every third comment has the word
	request := domain.PreviewRequest{Config: []byte(
		`{"rules":[{"name":"Ads","when":{"field":"text","op":"containsWord","value":["channel"]}}]}`)}
	check := func(nodes []*Node) {
		for _, n := range nodes {
			eventually(t, n.name+" previews all decisions", func() bool {
				got, err := n.Services().Previews.PreviewRules(t.Context(), request)
				if err != nil && domain.KindOf(err) != domain.Unavailable {
					t.Fatal(err)
				}
				return got.Evaluated == decided && got.Matched == 10 && len(got.Samples) == 10
			})
		}
	}
	check(nodes)
	eventually(t, "every shard has three voters", func() bool { return allVote(nodes[0]) })
	closeNode(t, nodes[2])
	check(nodes[:2])
}
