package node

import "github.com/prometheus/client_golang/prometheus"

// groupCounter is a per-replica counter. Its metric is the sum over a service's local replicas.
type groupCounter struct {
	desc *prometheus.Desc
	read func(*group) float64
}

func counter(name, help string, read func(*group) float64) groupCounter {
	return groupCounter{prometheus.NewDesc("ticketing_"+name+"_total", help, []string{"service"}, nil), read}
}

var groupCounters = []groupCounter{
	counter("shard_entries", "Raft entries committed.",
		func(g *group) float64 { return float64(g.actor.Stats.Entries.Load()) }),
	counter("shard_commands", "Commands evaluated.",
		func(g *group) float64 { return float64(g.actor.Stats.Commands.Load()) }),
	counter("shard_reads", "Queries evaluated.", func(g *group) float64 { return float64(g.actor.Stats.Reads.Load()) }),
	counter("shard_deliveries", "Event batches delivered from other shards' logs.",
		func(g *group) float64 { return float64(g.actor.Stats.Deliveries.Load()) }),
	counter("shard_events", "Events committed.", func(g *group) float64 { return float64(g.actor.Stats.Events.Load()) }),
	counter("shard_stale", "Entries rejected because they were evaluated against stale state.",
		func(g *group) float64 { return float64(g.actor.Stats.Stale.Load()) }),
	counter("shard_refused", "Requests rejected because a queue was full.",
		func(g *group) float64 { return float64(g.actor.Stats.Refused.Load()) }),
	counter("replica_log_bytes", "Bytes appended to the Raft logs.",
		func(g *group) float64 { return float64(g.replica.Traffic.LogBytes.Load()) }),
	counter("replica_snapshots_received", "Snapshots received.",
		func(g *group) float64 { return float64(g.replica.Traffic.Snapshots.Load()) }),
	counter("replica_snapshot_received_bytes", "Bytes of snapshots received.",
		func(g *group) float64 { return float64(g.replica.Traffic.SnapshotBytes.Load()) }),
	counter("replica_snapshot_received_seconds", "Time spent receiving snapshots.",
		func(g *group) float64 { return g.replica.Traffic.Receiving().Seconds() }),
	counter("replica_snapshot_restored_seconds", "Time spent restoring received snapshots.",
		func(g *group) float64 { return g.replica.Traffic.Restoring().Seconds() }),
}

// counted returns the sums of groupCounters for a service. They include closed replicas, because Prometheus would
// interpret a decrease as a restart.
func (n *Node) counted(service string) []float64 {
	n.groupsMu.Lock()
	defer n.groupsMu.Unlock()
	sums := make([]float64, len(groupCounters))
	copy(sums, n.gone[service])
	for _, g := range n.groups {
		if g.key.service == service {
			for i, c := range groupCounters {
				sums[i] += c.read(g)
			}
		}
	}
	return sums
}

// retireCounters adds a replica's counts since before, which may be nil, to the totals of closed replicas. It returns
// the replica's current counts. n.groupsMu must be held.
func (n *Node) retireCounters(g *group, before []float64) []float64 {
	sums := n.gone[g.key.service]
	now := make([]float64, len(groupCounters))
	if sums == nil {
		sums = make([]float64, len(groupCounters))
		n.gone[g.key.service] = sums
	}
	for i, c := range groupCounters {
		now[i] = c.read(g)
		sums[i] += now[i]
		if before != nil {
			sums[i] -= before[i]
		}
	}
	return now
}
