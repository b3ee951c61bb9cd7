package node

import (
	"slices"
	"testing"
)

func TestContentErasureSurvivesFailover(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	a := newProlificAuthor(t, nodes[0])

	for _, n := range nodes {
		eventually(t, "the import is visible", func() bool { return a.items(n) == prolificComments+2 })
	}

	leader := -1
	eventually(t, "a node leads", func() bool {
		leader = slices.IndexFunc(nodes, (*Node).leadsControl)
		return leader >= 0
	})
	a.stallAtTopics(nodes[leader])
	closeNode(t, nodes[leader])

	a.awaitErased(nodes[(leader+1)%3])
	a.awaitErased(nodes[(leader+2)%3])
}
