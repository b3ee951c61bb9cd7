package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/node/clusterconfig"
)

// identify determines this node's cluster and name from its data directory. With an empty directory, it joins or
// creates a cluster.
func (n *Node) identify(ctx context.Context) error {
	cluster, err := clusterconfig.ClusterOf(n.cfg)
	if err != nil {
		return err
	}
	if n.cfg.Clustered() {
		if err := n.openPeers(cluster); err != nil {
			return err
		}
	}

	r, source, err := loadCluster(n.opts.FS, n.cfg)
	if err == nil && source == recordAbsent {
		err = n.checkUnused()
	}
	if err != nil {
		return err
	}

	changed := false
	switch {
	case source == recordRebuilt:
		n.log.Warn("rebuilding a damaged or missing file", "file", n.opts.FS.PathJoin(n.cfg.Data, clusterFile))
		_, err = r.complete(n.cfg, cluster)
		changed = true
	case source == recordStored:
		changed, err = r.complete(n.cfg, cluster)
	case len(n.cfg.ClusterJoin) > 0:
		var j domain.Joined
		if j, err = n.join(ctx); err == nil {
			n.members.Set(j.Map)
			r = clusterRecord{
				Format:      formatVersion,
				Shards:      j.Map.Shards,
				Created:     n.started,
				Cluster:     j.Map.Cluster,
				Node:        n.cfg.NodeID,
				Incarnation: j.Incarnation,
				Control:     j.Control,
				Joining:     true,
			}
			changed = true
		}
	case autoBootstraps(n.cfg):
		r = newCluster(n.cfg, cluster)
		changed = true
	default:
		err = noCluster(n.cfg.Data)
	}
	if err != nil {
		return err
	}

	n.record = r
	n.name = r.Node
	n.cfg.Shards = r.Shards
	n.incarnation.Store(r.Incarnation)
	if err := n.loadMap(); err != nil {
		return err
	}
	if changed {
		return writeCluster(n.opts.FS, n.cfg.Data, r)
	}
	return nil
}

// openReplicas starts the local replicas. The control replica is first, because its map lists the others.
func (n *Node) openReplicas(ctx, running context.Context) error {
	ctl, err := n.openControl(running)
	if err != nil {
		return err
	}
	switch {
	case n.record.Creating:
		err = n.bootstrap(ctx, running, ctl)
	case n.record.Joining:
		err = n.firstMap(ctx)
	case !n.cfg.Clustered():
		err = n.lead(ctx, []*group{ctl}) // a leader has replayed its log
	}
	if err != nil {
		return err
	}

	n.readSite() // before the moderation shards start, which must know of a lockdown
	n.startJobs(controlOpen)

	m, err := n.initialMap(ctx, running, ctl)
	if err != nil {
		return err
	}
	if err := n.adoptIncarnation(m); err != nil {
		return err
	}

	if !n.cfg.Clustered() && len(m.Members) > 1 {
		return fmt.Errorf("this node is one of %d members of cluster %s; "+
			"set cluster.listen so that it can reach the others", len(m.Members), m.Cluster)
	}
	if err := n.raiseToFloor(ctx, m); err != nil {
		return err
	}

	if !n.cfg.Clustered() {
		n.current.Store(true)
		return n.extendStandalone(ctx, running)
	}
	n.matchReplicas(running, m)
	n.startJobs(clusterReplicasOpen)
	return nil
}

// initialMap returns the stored cluster map. For data that predates cluster maps, it commits the first one.
func (n *Node) initialMap(ctx, running context.Context, ctl *group) (*domain.ClusterMap, error) {
	n.readMap()
	if m, ok := n.members.Current(); ok {
		n.useMap(&m) // it may have come from mapFile
		return &m, nil
	}
	if n.record.Incarnation != 0 {
		return nil, errors.New("this node has no cluster map and no peer to fetch it from")
	}

	if err := n.lead(ctx, []*group{ctl}); err != nil {
		return nil, err
	}
	if err := n.bootstrap(ctx, running, ctl); err != nil {
		return nil, err
	}
	n.readMap()
	m, _ := n.members.Current()
	return &m, nil
}

// adoptIncarnation stores this node's incarnation from the map, if the data directory has none yet.
func (n *Node) adoptIncarnation(m *domain.ClusterMap) error {
	self := m.Member(n.name)
	if n.record.Incarnation != 0 || self == nil {
		return nil
	}

	n.record.Incarnation = self.Incarnation
	n.incarnation.Store(self.Incarnation)
	return writeCluster(n.opts.FS, n.cfg.Data, n.record)
}

// bootstrap starts a cluster on its first node: it creates the Raft groups that do not exist yet, and commits the first
// map.
func (n *Node) bootstrap(ctx, running context.Context, ctl *group) error {
	services, err := n.initialServices()
	if err != nil {
		return err
	}
	own, err := n.openOwn(running, services)
	if err != nil {
		return err
	}
	if err := n.lead(ctx, append(own, ctl)); err != nil {
		return err
	}

	c := domain.FoundCluster{
		Cluster:     n.record.Cluster,
		Node:        n.name,
		Address:     n.cfg.Advertised(),
		Version:     n.opts.Version,
		Formats:     n.formats(),
		Format:      n.formats().Newest,
		Replication: n.cfg.ClusterReplication,
		Shards:      n.cfg.Shards,
	}
	for _, s := range services {
		c.Services = append(c.Services, domain.ServiceShards{Service: s.name, Shards: s.shards})
	}
	if err := n.control.Found(ctx, c); err != nil {
		return fmt.Errorf("initial cluster map: %w", err)
	}

	n.record.Creating = false
	n.founder = true
	return writeCluster(n.opts.FS, n.cfg.Data, n.record)
}

// firstMap waits until a joining node's control replica has received a map that includes the node.
func (n *Node) firstMap(ctx context.Context) error {
	for {
		n.readMap()
		local := n.sys.Shard(control.Name, 0).Local()
		if m, ok := n.members.Current(); ok && local != nil && !local.Empty() {
			if self := m.Member(n.name); self != nil && self.Incarnation == n.record.Incarnation {
				n.record.Joining = false
				return writeCluster(n.opts.FS, n.cfg.Data, n.record)
			}
		}
		n.pause(ctx, 20*time.Millisecond)
		if ctx.Err() != nil {
			return errors.New("this node joined the cluster but is not receiving data; " +
				"check that the other nodes can connect to " + n.cfg.Advertised())
		}
	}
}
