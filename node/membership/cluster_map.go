// Package membership holds a node's view of the other nodes: its copy of the cluster map, the state of its links and, on
// the leader of the control service, the heartbeat reports from which liveness, progress, clock skew and disk failures
// are derived. It does no I/O: package node sends the probes, exchanges the reports and carries out the placement plan.
package membership

import (
	"sync/atomic"

	"ticketing/domain"
)

// Map is a node's copy of the cluster map, read from its own replica of the control service. It may be stale.
type Map struct{ known atomic.Pointer[knownMap] }

type shardKey struct {
	service string
	index   int
}

// knownMap is an immutable cluster map, with indexes for frequent lookups.
type knownMap struct {
	domain.ClusterMap
	address map[string]string
	hold    map[shardKey][]string // nodes whose replicas have, or may have, the data
}

// Set replaces the map.
func (m *Map) Set(c domain.ClusterMap) {
	k := &knownMap{ClusterMap: c, address: map[string]string{}, hold: map[shardKey][]string{}}
	for _, member := range c.Members {
		k.address[member.Node] = member.Address
	}
	for _, p := range c.Placements {
		at := shardKey{p.Service, p.Shard}
		for _, stages := range [...]domain.ReplicaStage{domain.StageVoter, domain.StageLearner, domain.StageLeaving} {
			for _, r := range p.Replicas {
				if r.Stage == stages {
					k.hold[at] = append(k.hold[at], r.Node)
				}
			}
		}
	}
	m.known.Store(k)
}

// Version returns the map's version, or 0 if no map is known.
func (m *Map) Version() uint64 {
	if k := m.known.Load(); k != nil {
		return k.Version
	}
	return 0
}

// Current returns the map; ok is false if none is known.
func (m *Map) Current() (c domain.ClusterMap, ok bool) {
	k := m.known.Load()
	if k == nil {
		return c, false
	}
	return k.ClusterMap, true
}

// Names returns the members that were not removed; nil if no map is known.
func (m *Map) Names() (Names []string) {
	c, _ := m.Current()
	for _, member := range c.Members {
		if member.State != domain.MemberRemoved {
			Names = append(Names, member.Node)
		}
	}
	return Names
}

// Holders returns the nodes that hold replicas of a shard, voters first. The caller must not modify the slice.
func (m *Map) Holders(service string, index int) []string {
	k := m.known.Load()
	if k == nil {
		return nil
	}
	return k.hold[shardKey{service, index}]
}

// Resolve finds a node's address.
func (m *Map) Resolve(node string) (string, bool) {
	k := m.known.Load()
	if k == nil {
		return "", false
	}
	a, ok := k.address[node]
	return a, ok && a != ""
}

// Format returns the cluster format as known to this node, and never less than the floor.
func (m *Map) Format() int {
	if k := m.known.Load(); k != nil {
		return max(k.Format, domain.FloorFormat)
	}
	return domain.FloorFormat
}

// Recovery returns the number of the latest recovery that this node knows of.
func (m *Map) Recovery() uint64 {
	if k := m.known.Load(); k != nil {
		return k.Recovery
	}
	return 0
}
