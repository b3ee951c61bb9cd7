package placement

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
)

// RecoverAfter is how long the links of a node that was half connected must work before it gets its shards back.
const RecoverAfter = 30 * time.Second

// runningElsewhere reports whether a live node can connect to a node whose own reports do not arrive.
func (pl *planner) runningElsewhere(node string) bool {
	for _, r := range pl.alive {
		if slices.Contains(r.Links.Working, node) {
			return true
		}
	}
	return false
}

// cannotConnectTo returns the live nodes that cannot connect to a running node. It returns nil if the node is down.
func (pl *planner) cannotConnectTo(node string) (from []string) {
	if pl.alive[node] == nil && !pl.runningElsewhere(node) {
		return nil
	}

	for _, name := range slices.Sorted(maps.Keys(pl.alive)) {
		if slices.Contains(pl.alive[name].Links.Broken, node) {
			from = append(from, name)
		}
	}
	return from
}

// linkFaults describes the broken links between running nodes, and the nodes that have given up their shards.
func (pl *planner) linkFaults(nodes []domain.NodeStatus) (faults []string) {
	for i := range nodes {
		n := &nodes[i]
		if from := pl.cannotConnectTo(n.Node); len(from) > 0 {
			faults = append(faults, fmt.Sprintf("Node %s is running, but %s cannot connect to it at %s. Check the "+
				"firewall for that port, and the network between these nodes.", n.Node, strings.Join(from, " and "),
				n.Address))
		}
	}

	for i := range nodes {
		switch r := pl.alive[nodes[i].Node]; {
		case r == nil:
		case r.Links.HalfConnected:
			faults = append(faults, fmt.Sprintf("Node %s is half connected, so other nodes lead its shards.", r.Node))
		case r.Links.Recovering:
			faults = append(faults, fmt.Sprintf("Node %s is connected again. It gets its shards back when its links "+
				"have worked for %v.", r.Node, RecoverAfter))
		}
	}
	return faults
}

// progressFaults describes the live nodes whose voters do not replicate the log of a shard that has a leader. Such a
// voter does not protect the shard from the loss of another node.
func (pl *planner) progressFaults(nodes []domain.NodeStatus, heard map[string]ReceivedReport) (faults []string) {
	leaderless := map[string]int{}
	behind := map[string]int{}
	for _, s := range pl.shards {
		for _, m := range s.members {
			switch g := s.groups[m.ID]; {
			case !m.Voter || g == nil:
			case g.Leader == "":
				leaderless[m.Node]++
			case heard[m.Node].Behind[ShardName(g.Service, g.Shard)]:
				behind[m.Node]++
			}
		}
	}

	for i := range nodes {
		n := &nodes[i]
		if count := leaderless[n.Node]; count > 0 {
			faults = append(faults, fmt.Sprintf("Node %s hears from no leader in %d of its shards. If this lasts, "+
				"check that the other nodes can connect to %s.", n.Node, count, n.Address))
		}
		if count := behind[n.Node]; count > 0 {
			faults = append(faults, fmt.Sprintf("Node %s is more than %v behind in %d of its shards. If this lasts, "+
				"check its load, its disk and the network to %s.", n.Node, BehindAfter, count, n.Address))
		}
	}
	return faults
}
