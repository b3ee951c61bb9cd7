package membership

import (
	"time"

	"ticketing/actors/control/placement"
	"ticketing/domain"
)

// progress finds the replicas that stay behind. A lag in entries cannot tell: it is large under load although a replica
// keeps up, and small on a quiet shard although the replica is stuck. So each replica gets the shard's commit index as
// a goal, and counts as behind if it takes too long to reach it.
type progress struct {
	commits map[string]uint64          // the highest reported commit index, by shard name
	goals   map[string]map[string]goal // by node and shard name
}

// A goal is a log index that was committed at the time since.
type goal struct {
	index uint64
	since time.Time
}

func newProgress() progress {
	return progress{commits: map[string]uint64{}, goals: map[string]map[string]goal{}}
}

// observe takes in a report, and returns the names of the shards in which its node is behind.
func (p progress) observe(report domain.NodeReport, now time.Time) (behind map[string]bool) {
	goals := make(map[string]goal, len(report.Groups))
	for i := range report.Groups {
		g := &report.Groups[i]
		name := placement.ShardName(g.Service, g.Shard)
		p.commits[name] = max(p.commits[name], g.Commit)

		current := p.goals[report.Node][name]
		if g.Applied >= current.index {
			current = goal{p.commits[name], now}
		}
		goals[name] = current

		if now.Sub(current.since) > placement.BehindAfter {
			if behind == nil {
				behind = map[string]bool{}
			}
			behind[name] = true
		}
	}

	p.goals[report.Node] = goals
	return behind
}
