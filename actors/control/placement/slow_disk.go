package placement

import (
	"fmt"
	"time"

	"ticketing/domain"
)

// slowDiskFaults describes the disks that are far slower than others, and the nodes that wait to get their shards back.
func (pl *planner) slowDiskFaults(nodes []domain.NodeStatus) (faults []string) {
	for i := range nodes {
		switch r := pl.alive[nodes[i].Node]; {
		case r == nil || r.DiskError != "": // nodeFault reports these
		case r.Disk.Slow:
			faults = append(faults, pl.slowDiskFault(r))
		case r.Disk.Wait > 0:
			faults = append(faults, fmt.Sprintf("The disk of node %s keeps up again. The node gets its shards back if "+
				"that lasts for another %v.", r.Node, r.Disk.Wait))
		}
	}
	return faults
}

func (pl *planner) slowDiskFault(slow *domain.NodeReport) string {
	fastest := slow.Disk.SyncTime
	for _, r := range pl.alive {
		if r.Disk.SyncTime > 0 {
			fastest = min(fastest, r.Disk.SyncTime)
		}
	}

	effect := "Other nodes lead its shards until it recovers."
	if !slow.Disk.Yielding {
		effect = "Writes are slow, because too few other nodes can take over."
	}
	return fmt.Sprintf("The disk of node %s is slow: a sync takes %v, compared with %v on the fastest node. %s Check "+
		"the disk, and whether its volume is throttled.", slow.Node, roundSyncTime(slow.Disk.SyncTime),
		roundSyncTime(fastest), effect)
}

func roundSyncTime(d time.Duration) time.Duration {
	if d < time.Millisecond {
		return d.Round(time.Microsecond)
	}
	return d.Round(time.Millisecond)
}

// needsSlowVoter reports whether every majority of a shard's running voters includes a node with a slow disk. Votes are
// synced, so the election of another leader may then time out again and again.
func (pl *planner) needsSlowVoter(s *shardState) bool {
	voters := 0
	fast := 0
	for _, m := range s.members {
		if !m.Voter {
			continue
		}
		voters++
		if r := pl.alive[m.Node]; r != nil && s.groups[m.ID] != nil && !r.Disk.Slow {
			fast++
		}
	}
	return fast <= voters/2
}
