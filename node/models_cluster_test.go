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
	for _, id := range slices.Concat(harmless, taunts) { // the checks below fail on any error
		eventually(t, "the shards have new leaders", func() bool {
			c, err := f.Services().Comments.Comment(t.Context(), id)
			return err == nil && second(f.Services().Moderation.Decisions(t.Context(), c.Author.ID, id)) == nil
		})
	}
	if results := f.finished(harmless, domain.Approved); results[domain.ModelClean] != len(harmless) {
		t.Errorf("the results are %v", results)
	}
	f.finished(taunts, domain.Held)
	eventually(t, "the queue is empty", func() bool {
		all, err := f.Services().Models.ModelEndpoints(t.Context())
		return err == nil && all[0].Status.Queued == 0
	})
}
