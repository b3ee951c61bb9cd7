package health

import (
	"slices"
	"time"

	"ticketing/domain"
)

func checkClock(s *domain.ClusterStatus) result {
	const link = manual + "single-node#clocks"
	const remedy = "Synchronize the clock with NTP. If it is already correct, this warning ends within a day."

	r := passed(domain.CheckClock, "The clock has not been set back recently.")
	first := slices.IndexFunc(s.Nodes, func(n domain.NodeStatus) bool { return n.ClockError != "" })
	if first < 0 {
		return r
	}

	if len(s.Nodes) == 1 {
		r.add(s.Nodes[0].Node, "%s", s.Nodes[0].ClockError)
		r.fail("The clock is behind the time in the stored data. It is wrong now, or it was ahead earlier.", remedy,
			link)
		return r
	}

	// Replication brings a wrong time to every node, so a node that reports it need not be the node that caused it.
	for _, n := range clockOutliers(s) {
		where := "ahead of"
		if n.ClockAhead < 0 {
			where = "behind"
		}
		r.add(n.Node, "The clock of node %s is %v %s the other nodes", n.Node, clockSkew(n).Round(time.Second), where)
	}
	if len(r.subjects) > 0 {
		r.fail("A node's clock is wrong, and disagrees with the stored data or has dated it in the future.",
			"Synchronize the clock with NTP. This warning ends within a day after that.", link)
		return r
	}

	r.addDetail("%s", s.Nodes[first].ClockError)
	r.fail("The stored data is dated in the future. One node's clock was ahead earlier, or clocks are behind now.",
		"Check that all nodes use NTP. If their clocks are correct, this warning ends within a day.", link)
	return r
}

// clockOutliers returns the nodes whose clocks disagree with a majority of the live nodes.
func clockOutliers(s *domain.ClusterStatus) (outliers []*domain.NodeStatus) {
	agreeing := 0
	for i := range s.Nodes {
		switch n := &s.Nodes[i]; {
		case !n.Alive:
		case clockSkew(n) >= domain.ClockLeeway:
			outliers = append(outliers, n)
		default:
			agreeing++
		}
	}

	if agreeing <= len(outliers) {
		return nil
	}
	return outliers
}

func clockSkew(n *domain.NodeStatus) time.Duration {
	return time.Duration(n.ClockAhead * float64(time.Second)).Abs()
}
