package placement

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
)

// faults says what operators should know of: causes first, and each once.
func (pl *planner) faults(st *domain.ClusterStatus, retention time.Duration) (faults []string) {
	say := func(format string, args ...any) { faults = append(faults, fmt.Sprintf(format, args...)) }
	away, short := pl.short()
	faults = clockFaults(st.Nodes)
	for i := range st.Nodes {
		if f := nodeFault(&st.Nodes[i], away[st.Nodes[i].Node]); f != "" {
			say("%s", f)
		}
	}
	for _, f := range fullFaults(st.Nodes) {
		say("%s", f)
	}
	for i := range st.Nodes {
		if n := &st.Nodes[i]; n.CertificateError != "" {
			say("Renew a certificate of the node %s: %s.", n.Node, n.CertificateError)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(short)) {
		say("%s %s.", name, short[name])
	}
	var leaderless []string // after the loss of a majority it is all of them
	for _, s := range pl.shards {
		name := s.name()
		if s.leader == nil {
			leaderless = append(leaderless, name)
			continue
		}
		if !s.leader.Serving {
			say("%s has a leader on %s that does not serve yet.", name, s.node)
		}
		if s.leader.Lag > retention {
			say("%s lacks events of %s that are %v old.", s.leader.Slowest, name, s.leader.Lag.Truncate(time.Second))
		}
	}
	switch n := len(leaderless); {
	case n == 1:
		say("%s has no leader: it takes no writes.", leaderless[0])
	case n > 1:
		say("%d shards have no leader and take no writes: %s.", n, strings.Join(leaderless, ", "))
	}
	return faults
}

func (s *shardState) name() string { return fmt.Sprintf("%s/%d", s.p.Service, s.p.Shard) }

// short finds the shards with fewer running voters than they are to have: how many lack only the voter of one silent node, by that node, and what
// to say of the others, by their names.
func (pl *planner) short() (away map[string]int, others map[string]string) {
	away, others = map[string]int{}, map[string]string{}
	for _, s := range pl.shards {
		if s.leader == nil {
			continue
		}
		alive, silent := 0, ""
		for _, m := range s.truth {
			switch {
			case !m.Voter:
			case s.groups[m.ID] != nil:
				alive++
			case pl.alive[m.Node] == nil:
				silent = m.Node
			}
		}
		switch want := pl.replication(s); {
		case alive >= want:
		case alive == want-1 && silent != "":
			away[silent]++
		default:
			others[s.name()] = fmt.Sprintf("has %d running voters, and is to have %d", alive, want)
		}
	}
	return away, others
}

// Unheard begins what is wrong with a node that has not reported to who asks: it may have led control until it died.
func Unheard(node string) string { return fmt.Sprintf("The node %s is silent.", node) }

// startIt is what to do about a node that is silent.
const startIt = " Start it, or if it is lost: cluster remove --dead."

// nodeFault says what is wrong with a node, and of how many shards it is the missing voter.
func nodeFault(n *domain.NodeStatus, missed int) string {
	without := ""
	if missed > 0 {
		without = fmt.Sprintf(" Shards that lack its vote: %d.", missed)
	}
	switch {
	case n.State == domain.MemberRemoved:
		return ""
	case !n.Alive && n.SeenAt.IsZero():
		return Unheard(n.Node) + without + startIt
	case !n.Alive && n.DiskError != "":
		return fmt.Sprintf("The node %s has been silent since %s. Before that its disk did not answer (%s).%s", n.Node,
			n.SeenAt.UTC().Format(time.RFC3339), n.DiskError, without)
	case !n.Alive:
		return fmt.Sprintf("The node %s has been silent since %s.", n.Node, n.SeenAt.UTC().Format(time.RFC3339)) +
			without + startIt
	case n.DiskError != "":
		return fmt.Sprintf("The disk of the node %s hangs (%s): others lead until it answers. If it goes on, the node ends.",
			n.Node, n.DiskError)
	case n.RuleError != "":
		return fmt.Sprintf("The node %s could not prepare the rule set: %s", n.Node, n.RuleError)
	case !n.Ready && n.State == domain.MemberDraining:
		return fmt.Sprintf("The node %s is drained, as was asked for: it leads nothing and gets no requests.", n.Node)
	case !n.Ready && clockAhead(n).Abs() >= ClockLimit: // which was said
	case !n.Ready:
		return fmt.Sprintf("The node %s is not ready.", n.Node)
	}
	return ""
}

// fullFaults says which nodes have no room, and what comes of it.
func fullFaults(nodes []domain.NodeStatus) (faults []string) {
	var full []string
	members := 0
	for i := range nodes {
		if nodes[i].State != domain.MemberRemoved {
			members++
		}
		if nodes[i].Alive && nodes[i].DiskFull {
			full = append(full, nodes[i].Node)
		}
	}
	then := "others lead in its place"
	if members-len(full) <= members/2 {
		then = "only reading goes on"
	}
	for _, node := range full {
		faults = append(faults, fmt.Sprintf("The disk of the node %s is full: %s until there is room again.", node, then))
	}
	return faults
}

// clockFaults says whose clocks are off. Where as many are off as not, nobody knows which are right.
func clockFaults(nodes []domain.NodeStatus) (faults []string) {
	var off []*domain.NodeStatus
	alive := 0
	for i := range nodes {
		if n := &nodes[i]; n.Alive {
			if alive++; clockAhead(n).Abs() >= ClockTolerance {
				off = append(off, n)
			}
		}
	}
	for _, n := range off {
		by, where, until := clockAhead(n).Abs(), "ahead of the others'", "set it right"
		if n.ClockAhead < 0 {
			where = "behind the others'"
		}
		if 2*len(off) >= alive {
			where += ", unless theirs are wrong"
		}
		if by >= ClockLimit {
			until = "it leads nothing and is not ready until they agree"
		}
		faults = append(faults, fmt.Sprintf("The clock of the node %s is %v %s: %s.", n.Node,
			by.Round(100*time.Millisecond), where, until))
	}
	return faults
}

func clockAhead(n *domain.NodeStatus) time.Duration {
	return time.Duration(n.ClockAhead * float64(time.Second))
}
