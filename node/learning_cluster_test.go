package node

import (
	"slices"
	"testing"

	"ticketing/domain"
	"ticketing/test/testutil/topics"
)

// The node that trains stops. Another one trains in its place, and the third activates the result.
func TestLearningSurvivesFailover(t *testing.T) {
	t.Parallel()
	nodes, leader := three(t), -1
	s := newSchool(t, nodes[0], "club", "off-topic")
	s.reject(topics.Jobs.Texts(1, 10))
	eventually(t, "control has a leader", func() bool {
		leader = slices.IndexFunc(nodes, (*Node).leadsControl)
		return leader >= 0
	})
	closeNode(t, nodes[leader])
	nodes = slices.Delete(slices.Clone(nodes), leader, leader+1)
	eventually(t, "the background job has a candidate", func() bool {
		s.Node = nodes[slices.IndexFunc(nodes[:1], (*Node).leadsControl)+1]
		return s.learner.ActivateModel(t.Context(), s.LearningCommand, "") == nil
	})
	for _, s.Node = range nodes {
		eventually(t, "the model holds", func() bool { return s.store(textOn(topics.Jobs))[0].Action == domain.ActionHold })
	}
}
