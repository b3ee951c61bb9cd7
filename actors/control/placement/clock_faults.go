package placement

import (
	"fmt"
	"time"

	"ticketing/domain"
)

// clockFaults describes the nodes with clock skew. If at least half of the live nodes are affected, it is unknown which
// clocks are right.
func clockFaults(nodes []domain.NodeStatus) (faults []string) {
	var off []*domain.NodeStatus
	alive := 0
	for i := range nodes {
		if n := &nodes[i]; n.Alive {
			alive++
			if clockAhead(n).Abs() >= ClockTolerance {
				off = append(off, n)
			}
		}
	}

	for _, n := range off {
		by := clockAhead(n).Abs()
		where := "ahead of the other nodes"
		until := "synchronize it"
		if n.ClockAhead < 0 {
			where = "behind the other nodes"
		}
		if 2*len(off) >= alive {
			where += " (or their clocks are wrong)"
		}
		if by >= ClockLimit {
			until = "the node leads no shards and is not ready until the clocks agree"
		}
		faults = append(faults, fmt.Sprintf("The clock of node %s is %v %s: %s.", n.Node,
			by.Round(100*time.Millisecond), where, until))
	}
	return faults
}

func clockAhead(n *domain.NodeStatus) time.Duration {
	return time.Duration(n.ClockAhead * float64(time.Second))
}
