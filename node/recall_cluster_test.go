//go:build !race

// For the reason that backup_cluster_test.go gives.

package node

import (
	"slices"
	"testing"

	"ticketing/domain"
)

func TestRecallSurvivesTheControlLeader(t *testing.T) {
	t.Parallel()
	const items = 300
	nodes := three(t)
	f := newForum(t, nodes[0])
	f.blockWord("apple")
	f.judgeMany(items, "An apple")
	f.blockWord("pear")
	r, err := f.moderation.StartRecall(t.Context(), domain.StartRecall{By: ruleOperator, ID: domain.ID{0, 0, 1},
		Filter: domain.RecallFilter{Rule: "blocklist"}})
	f.check(err)
	_, err = f.moderation.StepRecalls(t.Context()) // so that the recall is partly done
	f.check(err)

	leader := max(slices.IndexFunc(nodes, (*Node).leadsControl), 0)
	closeNode(t, nodes[leader])
	f.Node = nodes[(leader+1)%len(nodes)]
	eventually(t, "the recall ends", func() bool {
		now, err := f.moderation.Recall(t.Context(), r.ID)
		if err == nil {
			r = now
		}
		return r.State == domain.RecallDone
	})
	if r.Counts != (domain.RecallCounts{Published: items}) {
		t.Errorf("the counts are %+v, want %d published", r.Counts, items)
	}
}
