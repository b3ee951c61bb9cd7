//go:build !race

// For the reason that backup_cluster_test.go gives.

package node

import (
	"testing"

	"ticketing/domain"
)

// Every node explains the decisions of all shards, whichever node leads them.
func TestExplanationOnCluster(t *testing.T) {
	t.Parallel()
	nodes := three(t)
	newTown(t, nodes[0]).write(9) // every third comment is spam
	var stopped []domain.Decision
	eventually(t, "the spam is stopped", func() bool {
		page, _ := nodes[0].Services().Moderation.DecisionLog(t.Context(), domain.DecisionFilter{Rule: "spam"},
			domain.Page{Limit: 10})
		stopped = page.Decisions
		return len(stopped) == 3
	})
	for _, n := range nodes {
		for _, d := range stopped {
			eventually(t, n.name+" explains the decision", func() bool {
				e, err := n.Services().Explanations.Explain(t.Context(), domain.ExplainRequest{Decision: d.ID})
				if err != nil && domain.KindOf(err) != domain.Unavailable {
					t.Fatal(err)
				}
				return len(e.Causes) > 0 && e.NotReplayed == nil
			})
		}
	}
}
