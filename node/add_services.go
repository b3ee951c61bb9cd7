package node

import (
	"context"
	"fmt"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/store"
)

// A program may know services that the cluster does not have, because its data are older. They are placed when the cluster's format is the one that
// brings them: then all members run programs that know them, and none goes back to one that does not. The map comes first and the groups follow, so
// that a crash between them leaves something to go on with.

// existing are the services that the cluster has.
func (n *Node) existing() []serviceSpec {
	return slices.DeleteFunc(n.services(), func(s serviceSpec) bool { return !n.exists(&s) })
}

// exists reports whether the cluster has a service, as far as this node knows.
func (n *Node) exists(s *serviceSpec) bool {
	if s.since <= domain.FirstFormat {
		return true
	}
	m, ok := n.members.Current()
	return ok && m.Placement(s.name, 0) != nil
}

// absent reports whether this program knows a service that the cluster does not have.
func (n *Node) absent(service string) bool {
	return slices.ContainsFunc(n.services(), func(s serviceSpec) bool { return s.name == service && !n.exists(&s) })
}

// begun are the services that a cluster has which gets its first map: all, unless the data are older than this start, from a backup or from before
// there were maps. Then a service may be missing that came later.
func (n *Node) begun() ([]serviceSpec, error) {
	var all []serviceSpec
	for _, s := range n.services() {
		_, found, err := replica.StoredID(n.store, store.NewShardID(s.number, 0))
		if err != nil {
			return nil, err
		}
		if found || n.record.Creating || s.since <= domain.FirstFormat {
			all = append(all, s)
		}
	}
	return all, nil
}

// missing are the services that the cluster's format brings and its map lacks.
func (n *Node) missing(m *domain.ClusterMap) (all []domain.ServiceShards) {
	for _, s := range n.services() {
		if s.since <= m.Format && m.Placement(s.name, s.shards-1) == nil {
			all = append(all, domain.ServiceShards{Service: s.name, Shards: s.shards})
		}
	}
	return all
}

// extend places what is missing on the nodes that are alive, and reports whether anything was. This node leads control.
func (n *Node) extend(running context.Context, m *domain.ClusterMap, live map[string]domain.NodeReport) bool {
	c := domain.ExtendCluster{Services: n.missing(m)}
	if len(c.Services) == 0 {
		return false
	}
	for i := range m.Members {
		if _, alive := live[m.Members[i].Node]; alive {
			c.Nodes = append(c.Nodes, m.Members[i].Node)
		}
	}
	ctx, cancel := context.WithTimeout(running, actionTimeout)
	defer cancel()
	if err := n.control.Extend(ctx, c); err != nil { // the next plan tries again
		n.log.Warn("failed to place new services", "services", c.Services, "error", err)
		return true
	}
	n.log.Info("new services placed", "services", c.Services, "nodes", c.Nodes)
	return true
}

// extendAlone opens the replicas of a node without others, all that the map names and what is missing there, and waits until they lead.
func (n *Node) extendAlone(ctx, running context.Context) error {
	n.extending.Lock()
	defer n.extending.Unlock()
	m, _ := n.members.Current()
	if services := n.missing(&m); len(services) > 0 {
		if err := n.lead(ctx, []*group{n.replicaOf(shardKey{domain.ServiceControl, 0})}); err != nil {
			return err
		}
		if err := n.control.Extend(ctx, domain.ExtendCluster{Services: services, Nodes: []string{n.name}}); err != nil {
			return fmt.Errorf("placing new services: %w", err)
		}
		n.readMap()
		m, _ = n.members.Current()
	}
	n.matchReplicas(running, &m)
	if have, want := len(n.replicas()), len(m.Placements); have != want {
		return fmt.Errorf("only %d of %d shards could be opened", have, want)
	}
	if err := n.lead(ctx, n.replicas()); err != nil {
		return err
	}
	for i := range m.Placements { // in a cluster its leader does this, by what the groups report
		if p := &m.Placements[i]; p.Founding() {
			vote := domain.StageReplica{Service: p.Service, Shard: p.Shard, ID: p.Replicas[0].ID, From: domain.StageAdding, To: domain.StageVoter}
			if err := n.control.Stage(ctx, vote); err != nil {
				return fmt.Errorf("placing new services: %w", err)
			}
		}
	}
	n.readMap()
	return nil
}
