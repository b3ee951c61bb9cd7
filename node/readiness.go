package node

import (
	"slices"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/control/placement"
	"ticketing/domain"
	"ticketing/runtime/system"
)

// Ready implements gateway.Health. A node is ready if it has a control replica and a map with every service, all its
// voting replicas are running, it has caught up since its start, it is not draining, its disk is not stalled, and its
// clock is within the limit. A leaderless shard counts against it only if it is the shard's only voter.
func (n *Node) Ready() (bool, any) {
	m, known := n.members.Current()
	leaderless := []string{}
	missing := []string{}
	own := 0
	for i := range m.Placements {
		p := &m.Placements[i]
		if n.lacks(p) {
			missing = append(missing, system.Name(p.Service, p.Shard))
		}
		sh := n.sys.Shard(p.Service, p.Shard)
		if sh == nil || p.Founding() || n.hasLeader(sh) {
			continue
		}
		leaderless = append(leaderless, system.Name(p.Service, p.Shard))
		if n.soleVoter(p) {
			own++
		}
	}
	parked := int64(0)
	running := n.replicas()
	for _, g := range running {
		parked += g.actor.DeadLetterCount()
	}
	ahead := time.Duration(n.clockOffset.Load())
	complete := known && own == 0 && len(missing) == 0 && n.hasAllServices(&m) &&
		n.sys.Shard(control.Name, 0).Local() != nil
	ok := complete && !n.catchingUp() && !n.draining() && !n.store.Hangs() && ahead.Abs() < placement.ClockLimit
	return ok, map[string]any{
		"leaderless":   leaderless,
		"missing":      missing,
		"parkedEvents": parked,
		"replicas":     len(running),
		"catchingUp":   n.catchingUp(),
		"draining":     n.draining(),
		"diskHangs":    n.store.Hangs(),
		"diskFull":     n.store.Full(),
		"clockAhead":   ahead.Seconds(),
	}
}

// hasAllServices reports whether the services that old data lacks have been created. A service that is added by
// finalizing an upgrade does not count, because every node would be unready at once.
func (n *Node) hasAllServices(m *domain.ClusterMap) bool {
	return !slices.ContainsFunc(n.services(), func(s serviceSpec) bool {
		p := m.Placement(s.name, 0)
		return s.guaranteedFrom <= domain.FloorFormat && (p == nil || p.Founding())
	})
}

// hasLeader reports whether a shard has a known leader. This node counts only once its actor accepts requests.
func (n *Node) hasLeader(sh *system.Shard) bool {
	if leader := sh.Leader(); leader != n.name {
		return leader != ""
	}
	local := sh.Local()
	return local != nil && local.Leading()
}

// lacks reports whether the map assigns this node a voting replica that is not running. It returns false while the map
// may be stale.
func (n *Node) lacks(p *domain.Placement) bool {
	return n.current.Load() && n.replicaOf(shardKey{p.Service, p.Shard}) == nil &&
		slices.ContainsFunc(p.Replicas, func(r domain.ReplicaPlace) bool {
			return r.Node == n.name &&
				r.Stage == domain.StageVoter
		})
}

// soleVoter reports whether no other node has a voting replica of a shard.
func (n *Node) soleVoter(p *domain.Placement) bool {
	for _, r := range p.Replicas {
		if r.Stage == domain.StageVoter && r.Node != n.name {
			return false
		}
	}
	return true
}
