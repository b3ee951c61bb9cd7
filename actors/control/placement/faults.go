package placement

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"ticketing/domain"
)

// faults describes the cluster's problems for operators. Each is reported once, with causes before their effects.
func (pl *planner) faults(st *domain.ClusterStatus, heard map[string]ReceivedReport,
	retention time.Duration) (faults []string) {
	say := func(format string, args ...any) { faults = append(faults, fmt.Sprintf(format, args...)) }
	away, short := pl.underReplicated()
	faults = append(clockFaults(st.Nodes), pl.linkFaults(st.Nodes)...)
	for i := range st.Nodes {
		n := &st.Nodes[i]
		if !n.Alive && len(pl.cannotConnectTo(n.Node)) > 0 {
			continue // a link fault explains why its reports are missing
		}
		if f := pl.nodeFault(n, away[n.Node]); f != "" {
			say("%s", f)
		}
	}

	faults = append(faults, pl.slowDiskFaults(st.Nodes)...)
	faults = append(faults, pl.progressFaults(st.Nodes, heard)...)
	faults = append(faults, ResourceFaults(st.Nodes)...)
	faults = append(faults, pl.settingsFaults(st.Nodes, heard)...)
	for _, name := range slices.Sorted(maps.Keys(short)) {
		say("%s %s.", name, short[name])
	}

	for _, s := range pl.shards {
		name := s.name()
		if s.leader == nil {
			continue
		}
		if !s.leader.Serving {
			say("%s has a leader on %s that is not serving yet.", name, s.node)
		}
		if s.leader.Lag > retention {
			say("%s is lagging behind %s: its oldest unprocessed event is %v old.", s.leader.Slowest, name,
				s.leader.Lag.Truncate(time.Second))
		}
	}
	return append(faults, pl.leaderlessFaults()...)
}

// ShardName returns the name that faults give a shard, such as comments/2.
func ShardName(service string, shard int) string { return service + "/" + strconv.Itoa(shard) }

func (s *shardState) name() string { return ShardName(s.p.Service, s.p.Shard) }

// underReplicated finds the shards with too few running voters. away counts, for each unreachable node, the shards that
// lack its voter, and lack only voters on such nodes. others maps the remaining shards' names to a description.
func (pl *planner) underReplicated() (away map[string]int, others map[string]string) {
	away = map[string]int{}
	others = map[string]string{}
	for _, s := range pl.shards {
		if s.leader == nil {
			continue
		}
		alive := 0
		var silent []string
		for _, m := range s.members {
			switch {
			case !m.Voter:
			case s.groups[m.ID] != nil:
				alive++
			case pl.alive[m.Node] == nil:
				silent = append(silent, m.Node)
			}
		}
		switch want := pl.replication(s); {
		case alive >= want:
		case alive+len(silent) >= want:
			for _, node := range silent {
				away[node]++
			}
		default:
			others[s.name()] = fmt.Sprintf("is under-replicated: %d of %d voters are running", alive, want)
		}
	}
	return away, others
}

// Unheard returns the start of the fault message for a node that has never reported to the current control leader. Such
// a node may be the previous leader, which has failed.
func Unheard(node string) string { return fmt.Sprintf("Node %s is unreachable.", node) }

// unreachableAdvice tells the operator what to do about an unreachable node.
func (pl *planner) unreachableAdvice(n *domain.NodeStatus) string {
	advice := " Start it, or run cluster remove --dead if it is permanently lost."
	if len(pl.neededForQuorum(n.Node)) > 0 { // a removal would not help, and the shards' fault has the remedy
		advice = " Start it."
	}
	return advice + " If it is running, check the firewall and the network's MTU for " + n.Address + "."
}

// nodeFault describes a node's problem, or returns "". missed is the number of shards that lack the node's vote.
func (pl *planner) nodeFault(n *domain.NodeStatus, missed int) string {
	without := ""
	if missed > 0 {
		without = fmt.Sprintf(" Shards missing its vote: %d.", missed)
	}
	switch {
	case n.State == domain.MemberRemoved:
		return ""
	case !n.Alive && n.SeenAt.IsZero():
		return Unheard(n.Node) + without + pl.unreachableAdvice(n)
	case !n.Alive && n.DiskError != "":
		return fmt.Sprintf("Node %s has been unreachable since %s. Its disk had stalled before that (%s).%s", n.Node,
			n.SeenAt.UTC().Format(time.RFC3339), n.DiskError, without)
	case !n.Alive:
		return fmt.Sprintf("Node %s has been unreachable since %s.", n.Node, n.SeenAt.UTC().Format(time.RFC3339)) +
			without + pl.unreachableAdvice(n)
	case n.DiskError != "":
		return fmt.Sprintf("The disk of node %s is stalled (%s). Other nodes lead its shards until it recovers. If the "+
			"stall continues, the node exits.",
			n.Node, n.DiskError)
	case n.RuleError != "":
		return fmt.Sprintf("Node %s could not prepare the rule set: %s", n.Node, n.RuleError)
	case !n.Ready && n.State == domain.MemberDraining:
		return fmt.Sprintf("Node %s was drained by an operator: it leads no shards and receives no requests.", n.Node)
	case !n.Ready && clockAhead(n).Abs() >= ClockLimit: // clockFaults reports this
	case !n.Ready:
		return fmt.Sprintf("Node %s is not ready.", n.Node)
	}
	return ""
}

// ResourceFaults returns the faults of a status that are about full disks and expiring certificates.
func ResourceFaults(nodes []domain.NodeStatus) []string {
	faults := fullFaults(nodes)
	for i := range nodes {
		if n := &nodes[i]; n.CertificateError != "" {
			faults = append(faults, fmt.Sprintf("Renew a certificate on node %s: %s.", n.Node, n.CertificateError))
		}
	}
	return faults
}

// fullFaults describes the nodes whose disks are full, and the consequence.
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

	then := "other nodes lead its shards"
	if members-len(full) <= members/2 {
		then = "the server is read-only"
	}
	for _, node := range full {
		faults = append(faults, fmt.Sprintf("The disk of node %s is full: %s until disk space is freed.", node, then))
	}
	return faults
}
