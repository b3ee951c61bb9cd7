package node

import (
	"context"
	"slices"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/users"
	"ticketing/domain"
)

// fullFor returns the function with which a shard's actor checks for a full disk. It returns nil for the control and
// users services, which keep accepting writes: they store little, and an operator must be able to sign in to free
// space.
func (n *Node) fullFor(key shardKey) func() bool {
	if key.service == control.Name || key.service == users.Name {
		return nil
	}
	return func() bool {
		if !n.cfg.Clustered() {
			return n.store.Full()
		}
		full := n.full.Load()
		return full != nil && slices.Contains(*full, key)
	}
}

// markFullShards records the shards that cannot accept writes because no majority of their voters is writable. without
// lists the unwritable nodes according to the control leader.
func (n *Node) markFullShards(without []string) {
	var full []shardKey
	if n.store.Full() && !slices.Contains(without, n.name) {
		without = append(without, n.name)
	}
	m, _ := n.members.Current()
	for i := range m.Placements {
		p := &m.Placements[i]
		voters := 0
		room := 0
		for _, r := range p.Replicas {
			if r.Stage == domain.StageVoter {
				voters++
				if !slices.Contains(without, r.Node) {
					room++
				}
			}
		}
		if len(without) > 0 && room <= voters/2 {
			full = append(full, shardKey{p.Service, p.Shard})
		}
	}
	n.full.Store(&full)
}

// watchDisk logs the start and end of each disk stall, until running ends.
func (n *Node) watchDisk(running context.Context) {
	for hung := false; running.Err() == nil; n.pause(running, time.Second) {
		why := n.store.Hanging()
		if why != "" && !hung {
			n.log.Warn("disk stalled; the node will exit if the stall continues", "error", why, "after", n.cfg.DiskTimeout.String())
		} else if why == "" && hung {
			n.log.Info("disk stall ended")
		}
		hung = why != ""
	}
}
