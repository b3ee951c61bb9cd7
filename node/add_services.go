package node

import (
	"context"
	"fmt"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/store"
)

// A binary may know services that an older cluster does not have yet. They are added when the cluster format reaches
// the one that introduces them, because then every member supports them and none can be downgraded. The map is updated
// before the Raft groups are created, so that the work can resume after a crash between the two.

// existing returns the services that the cluster has.
func (n *Node) existing() []serviceSpec {
	return slices.DeleteFunc(n.services(), func(s serviceSpec) bool { return !n.exists(&s) })
}

// exists reports whether the cluster has a service, as far as this node knows.
func (n *Node) exists(s *serviceSpec) bool {
	if s.guaranteedFrom == 0 {
		return true
	}
	m, ok := n.members.Current()
	return ok && m.Placement(s.name, 0) != nil
}

// absent reports whether this binary knows a service that the cluster does not have.
func (n *Node) absent(service string) bool {
	return slices.ContainsFunc(n.services(), func(s serviceSpec) bool { return s.name == service && !n.exists(&s) })
}

// initialServices returns the services for a cluster's first map. A new cluster gets all of them. Data from a backup,
// or from a release without maps, may lack services that were added later.
func (n *Node) initialServices() ([]serviceSpec, error) {
	var all []serviceSpec
	for _, s := range n.services() {
		_, found, err := replica.StoredID(n.store, store.NewShardID(s.number, 0))
		if err != nil {
			return nil, err
		}
		if found || n.record.Creating || s.guaranteedFrom == 0 {
			all = append(all, s)
		}
	}
	return all, nil
}

// missing returns the services that the cluster format requires but the map lacks.
func (n *Node) missing(m *domain.ClusterMap) (all []domain.ServiceShards) {
	for _, s := range n.services() {
		if s.guaranteedFrom <= m.Format && m.Placement(s.name, s.shards-1) == nil {
			all = append(all, domain.ServiceShards{Service: s.name, Shards: s.shards})
		}
	}
	return all
}

// extend places missing services on the live nodes, and reports whether any were missing. It runs on the control
// leader.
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

// extendStandalone adds the missing services on a standalone node, opens all replicas in the map, and waits until they
// lead.
func (n *Node) extendStandalone(ctx, running context.Context) error {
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
	for i := range m.Placements { // in a cluster, the placement driver does this
		if p := &m.Placements[i]; p.Founding() {
			vote := domain.StageReplica{
				Service: p.Service,
				Shard:   p.Shard,
				ID:      p.Replicas[0].ID,
				From:    domain.StageAdding,
				To:      domain.StageVoter,
			}
			if err := n.control.Stage(ctx, vote); err != nil {
				return fmt.Errorf("placing new services: %w", err)
			}
		}
	}
	n.readMap()
	return nil
}
