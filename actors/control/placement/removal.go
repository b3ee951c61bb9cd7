package placement

import (
	"fmt"
	"strings"

	"ticketing/domain"
)

// RemovalLoss describes what would be lost if a node changed to the given state, and how to avoid that. It returns ""
// if nothing would be lost. heard must hold the control leader's reports, including the expired ones.
func RemovalLoss(m domain.ClusterMap, heard map[string]ReceivedReport, node string, becomes domain.MemberState) string {
	member := m.Member(node)
	if member == nil || becomes.Stays() {
		return ""
	}

	var losses []string
	if last := heard[node]; last.Report.Incarnation == member.Incarnation && last.Report.Settings.LocalImages {
		remedy := "First move them to a bucket"
		if !last.Alive {
			remedy = "If its data directory still exists, first start the node and move them to a bucket"
		}
		losses = append(losses, fmt.Sprintf("Node %s has the only copy of the images in its data directory. %s: give "+
			"the node the s3 settings, restart it, and wait until it logs “moved images to the bucket”. See “Move to a "+
			"bucket” in docs/operations/image-storage.md.", node, remedy))
	}

	// A leaving node can still return and vote, but a removed node is refused forever.
	if becomes == domain.MemberRemoved {
		pl := newPlanner(m, Alive(heard), DefaultLimits(), nil)
		if shards := pl.neededForQuorum(node); len(shards) > 0 {
			losses = append(losses, fmt.Sprintf("Removing %s cannot repair these shards, because they have lost their "+
				"quorum: %s. A removed node can never bring its replicas back. Start the unreachable nodes, or if they "+
				"are permanently lost, %s", node, strings.Join(shards, ", "), RecoveryAdvice))
		}
	}
	return strings.Join(losses, " ")
}
