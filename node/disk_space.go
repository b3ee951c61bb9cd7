package node

import (
	"slices"

	"ticketing"
	"ticketing/actors/control"
	"ticketing/actors/users"
)

// fullFor returns what says whether a shard of a service can take nothing new in, for its actor. Control and
// accounts always can: they store little, and whoever is to make room must be able to sign in.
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

// crowd notes which shards can take nothing new in: those that need the vote of a node without room. without are the
// nodes that store nothing more, as control's leader has heard.
func (n *Node) crowd(without []string) {
	var full []shardKey
	if n.store.Full() && !slices.Contains(without, n.name) {
		without = append(without, n.name)
	}
	m, _ := n.members.current()
	for i := range m.Placements {
		p := &m.Placements[i]
		voters, room := 0, 0
		for _, r := range p.Replicas {
			if r.Stage == ticketing.StageVoter {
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

// without returns the nodes that store nothing more because they are full, or silent while another one is full.
func (r *reports) without() (nodes []string) {
	full := false
	for node, h := range r.heardOf() {
		full = full || h.Alive && h.Report.DiskFull
		if !h.Alive || h.Report.DiskFull {
			nodes = append(nodes, node)
		}
	}
	if !full {
		return nil
	}
	return nodes
}
