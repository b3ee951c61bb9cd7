package simulation

import (
	"fmt"
	"strings"

	"ticketing/runtime/store"
)

// describe returns the run's settings and the state of every replica, for a failure message.
func (w *world) describe() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%d nodes, compaction after %d entries, %d trailing entries, pipelines %v\nfaults: %s",
		len(w.names), w.threshold, w.trailing, w.pipelines, strings.Join(w.injected, ", "))
	for service := range services {
		for i := range shards {
			id := store.NewShardID(service, i)
			fmt.Fprintf(&b, "\nshard %v", id)
			for _, s := range w.seatsOf(id) {
				fmt.Fprintf(&b, "\n  %s: %s", s.id, w.describeSeat(s))
			}
		}
	}
	return b.String()
}

func (w *world) describeSeat(s seat) string {
	n := w.named(s.node)
	if n == nil {
		return "the node is down"
	}

	g := n.group(s.shard)
	if g == nil {
		return "the replica is not open"
	}
	if g.id != s.id {
		return fmt.Sprintf("the node runs %s instead", g.id)
	}
	return fmt.Sprintf("%s, %d snapshots installed", g.rep.Describe(), g.machine.installs.Load())
}
