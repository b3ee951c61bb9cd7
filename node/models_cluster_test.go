//go:build !race

// For the reason that backup_cluster_test.go gives.

package node

import (
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/fakemodel"
)

func TestModelRequestsSurviveTheDispatcher(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	eventually(t, "every shard has three voters", func() bool { return allVote(nodes[0]) })
	f := newModelForum(t, nodes[0], hideWhileWaiting)
	resume := f.stall()
	harmless, taunts := f.submit(12, "Good morning"), f.submit(12, fakemodel.Trigger)
	eventually(t, "calls are in progress", func() bool { return len(f.fake.Requests()) > 0 })
	leader := -1
	eventually(t, "a node dispatches", func() bool {
		leader = slices.IndexFunc(nodes, func(n *Node) bool { return len(n.models.Endpoints()) > 0 })
		return leader >= 0
	})
	closeNode(t, nodes[leader])
	f.Node = nodes[(leader+1)%len(nodes)]
	resume()
	if results := f.finished(harmless, domain.Approved); results[domain.ModelClean] != len(harmless) {
		t.Errorf("the results are %v", results)
	}
	f.finished(taunts, domain.Held)
	eventually(t, "the queue is empty", func() bool { return f.endpoint().Status.Queued == 0 })
}
