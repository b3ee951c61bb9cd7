package placement

import (
	"fmt"
	"slices"
	"strings"

	"ticketing/domain"
)

// RecoveryAdvice completes a sentence about shards whose quorum is permanently lost.
const RecoveryAdvice = "run ticketing cluster recover, as described under “Recover from a permanent loss of quorum” " +
	"in docs/operations/troubleshooting.md."

// voters returns the voters of a shard's Raft group. Without a leader, it uses the configuration of the running replica
// with the longest log, or else the map.
func (s *shardState) voters() []domain.GroupMember {
	members := s.members
	if s.leader == nil {
		var last uint64
		for _, r := range s.p.Replicas {
			if g := s.groups[r.ID]; g != nil && len(g.Members) > 0 && (members == nil || g.Last > last) {
				members = g.Members
				last = g.Last
			}
		}
	}

	if members == nil {
		founding := s.p.Founding()
		for _, r := range s.p.Replicas {
			voter := founding || r.Stage == domain.StageVoter
			members = append(members, domain.GroupMember{ID: r.ID, Node: r.Node, Voter: voter})
		}
	}
	return slices.DeleteFunc(slices.Clone(members), func(m domain.GroupMember) bool { return !m.Voter })
}

// quorum returns the majority of a number of voters.
func quorum(voters int) int { return voters/2 + 1 }

// localView reports whether the reports confirm no control leader. Only that leader receives the other nodes' reports,
// so a missing report then says nothing about its node.
func (pl *planner) localView() bool {
	return slices.ContainsFunc(pl.shards, func(s *shardState) bool { return s.control && s.leader == nil })
}

// failuresTolerated returns the number of working voters that the weakest shard has beyond its quorum, at least 0.
func (pl *planner) failuresTolerated() int {
	tolerated := len(pl.m.Members)
	for _, s := range pl.shards {
		voters := s.voters()
		working := 0
		for _, m := range voters {
			if s.groups[m.ID] != nil && canAcknowledge(pl.alive[m.Node]) {
				working++
			}
		}
		tolerated = min(tolerated, working-quorum(len(voters)))
	}
	return max(0, tolerated)
}

// canAcknowledge reports whether a node can be relied on to acknowledge writes. r is nil if the node is unreachable.
func canAcknowledge(r *domain.NodeReport) bool {
	return r != nil && r.DiskError == "" && !r.DiskFull && !r.Disk.Slow && !r.Links.HalfConnected
}

// A quorumLoss describes a shard that has too few voters left to elect a leader.
type quorumLoss struct {
	shard       string
	unreachable []string // the nodes that would bring back a voter if they were started
	permanent   bool     // even those voters would not be enough
}

// quorumLoss returns nil if the shard has a leader, or can elect one with the nodes that are alive.
func (pl *planner) quorumLoss(s *shardState) *quorumLoss {
	if s.leader != nil {
		return nil
	}

	loss := quorumLoss{shard: s.name()}
	voters := s.voters()
	available := 0
	for _, m := range voters {
		r := s.p.Replica(m.ID)
		member := pl.member[m.Node]
		switch {
		case s.groups[m.ID] != nil:
			available++
		case r == nil || member == nil || member.State == domain.MemberRemoved:
		case pl.alive[m.Node] == nil:
			loss.unreachable = append(loss.unreachable, m.Node)
		case r.Stage != domain.StageLeaving: // its node is still opening it, and has not lost its disk
			available++
		}
	}

	if available >= quorum(len(voters)) {
		return nil
	}
	loss.permanent = available+len(loss.unreachable) < quorum(len(voters))
	return &loss
}

// neededForQuorum returns the shards that have lost their quorum, and lack the vote of an unreachable node.
func (pl *planner) neededForQuorum(node string) (shards []string) {
	for _, s := range pl.shards {
		if loss := pl.quorumLoss(s); loss != nil && slices.Contains(loss.unreachable, node) {
			shards = append(shards, loss.shard)
		}
	}
	return shards
}

// leaderlessFaults describes the shards without a leader. Shards with the same remedy share one fault, because a failed
// node affects many.
func (pl *planner) leaderlessFaults() (faults []string) {
	var electing, waiting, lost, nodes []string
	local := pl.localView()
	for _, s := range pl.shards {
		switch loss := pl.quorumLoss(s); {
		case s.leader != nil:
		case loss == nil || local:
			electing = append(electing, s.name())
		case loss.permanent:
			lost = append(lost, s.name())
		default:
			waiting = append(waiting, s.name())
			nodes = append(nodes, loss.unreachable...)
		}
	}

	if len(lost) > 0 {
		faults = append(faults, noLeader(lost)+" The quorum is permanently lost, so "+RecoveryAdvice)
	}
	if len(waiting) > 0 {
		slices.Sort(nodes)
		faults = append(faults, fmt.Sprintf("%s The quorum is lost until enough of these nodes are back: %s. If they "+
			"are permanently lost, %s", noLeader(waiting), strings.Join(slices.Compact(nodes), ", "), RecoveryAdvice))
	}
	if len(electing) > 0 {
		faults = append(faults, noLeader(electing))
	}
	return faults
}

func noLeader(shards []string) string {
	if len(shards) == 1 {
		return shards[0] + " has no leader and cannot accept writes."
	}
	return fmt.Sprintf("%d shards have no leader and cannot accept writes: %s.", len(shards), strings.Join(shards, ", "))
}
