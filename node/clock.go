package node

import (
	"context"
	"fmt"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/users"
)

// clockError describes how this node's clock disagrees with the time in its replicas, or returns "".
func (n *Node) clockError() string {
	var stored time.Time
	for _, g := range n.replicas() {
		if latest, doubted := g.actor.ClockInDoubt(); doubted && latest.After(stored) {
			stored = latest
		}
	}
	if stored.IsZero() {
		return ""
	}

	const layout = "2006-01-02 15:04 MST"
	return fmt.Sprintf("The clock shows %s, but data was written at %s.",
		n.opts.Now().UTC().Format(layout), stored.Format(layout))
}

// recordTime stores the time of a stop in the shards that have credentials, so that expired ones stay expired if the
// next start has an earlier clock. In a cluster, the other nodes keep the time, and a quorum may be missing.
func (n *Node) recordTime() {
	if n.cfg.Clustered() {
		return
	}

	ctx, cancel := context.WithTimeout(n.life, flushPatience)
	defer cancel()
	for _, g := range n.replicas() {
		if g.key.service != users.Name && g.key.service != control.Name {
			continue
		}
		if err := g.actor.RecordTime(ctx); err != nil {
			n.log.Warn("failed to store the time of the stop", "group", g.name, "error", err)
			return
		}
	}
}
