package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/actors/control"
	"ticketing/domain"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
)

// group is one shard's replica on this node: log, state machine and actor.
type group struct {
	key     shardKey
	id      string // the replica's server ID in its Raft group
	name    string
	shard   *system.Shard
	replica *replica.Replica
	actor   *shard.Actor
	cancel  context.CancelFunc
	size    measured

	stopping sync.Once
	stopErr  error
}

// stop stops the actor and then the replica. After an error, either one may still be using the store. Further calls
// return the same result.
func (g *group) stop() error {
	g.stopping.Do(func() {
		g.cancel()
		err := g.shard.Stop()
		if err == nil {
			g.actor.Stop()
		}
		g.stopErr = errors.Join(err, g.replica.Close())
	})
	return g.stopErr
}

// heartbeat is the Raft heartbeat timeout. Followers start an election after one to two times this long without hearing
// from the leader.
const heartbeat = 750 * time.Millisecond

// startMode selects how a replica starts if it has no local data.
type startMode func(*replica.Config)

func reopen(*replica.Config)   {}                     // require existing data
func create(c *replica.Config) { c.Bootstrap = true } // bootstrap a group with only this replica
func enter(c *replica.Config)  { c.Join = true }      // wait to be added by the group's leader

// createWith bootstraps the group with all replicas of a placement as its initial voters.
func createWith(p *domain.Placement) startMode {
	return func(c *replica.Config) {
		c.Bootstrap = true
		for _, r := range p.Replicas {
			c.Founders = append(c.Founders, replica.Member{ID: r.ID, Node: r.Node, Voter: true})
		}
	}
}

// commitDelay is how long the counters of stateless checks can stay uncommitted. The Moderation API guide states it.
const commitDelay = 50 * time.Millisecond

// open starts this node's replica of a shard.
func (n *Node) open(running context.Context, s serviceSpec, index int, id string, begin startMode) (*group, error) {
	g := &group{
		key:   shardKey{s.name, index},
		id:    id,
		name:  system.Name(s.name, index),
		shard: n.sys.Shard(s.name, index),
	}
	shardID := store.NewShardID(s.number, index)
	machine, err := shard.NewMachine(shardID, n.store.State(s.name), n.opts.Fatal)
	if err != nil {
		return nil, err
	}
	c := replica.Config{
		ID:        id,
		Node:      n.name,
		Shard:     shardID,
		Name:      g.name,
		Store:     n.store,
		Service:   s.name,
		Machine:   machine,
		Single:    true,
		Heartbeat: heartbeat,
		Fatal:     n.opts.Fatal,
		Logger:    n.log,
		Pace:      n.pace,
		Heir:      func(node string) { n.prepareTransfer(node, g.key) },
	}
	if n.network != nil {
		c.Network = n.network
	}
	begin(&c)
	if g.replica, err = replica.Open(c); err != nil {
		return nil, err
	}
	g.actor = shard.NewActor(shard.Config{
		Shard:       shardID,
		Index:       index,
		Shards:      s.shards,
		Log:         g.replica,
		Machine:     machine,
		Spec:        s.spec,
		Source:      n.newSource(),
		Consumers:   n.consumers(s.name),
		Absent:      n.absent,
		Retention:   n.cfg.Retention,
		MaxQueue:    n.cfg.Queue,
		Now:         n.opts.Now,
		Fatal:       n.opts.Fatal,
		Logger:      n.log,
		Leader:      func(node string) { g.shard.SetLeader(node); n.triggerReport() },
		Proposing:   n.opts.Trace.Commits(s.name),
		Format:      n.members.Format,
		Full:        n.fullFor(g.key),
		CommitDelay: commitDelay,
		Counter:     n.store.Counter(c.Service),
	})
	ref, err := g.shard.Spawn(g.actor)
	if err != nil {
		return nil, errors.Join(err, g.replica.Close())
	}
	running, g.cancel = context.WithCancel(running)
	g.actor.Start(running, ref)
	n.groupsMu.Lock()
	n.groups[g.key] = g
	n.groupsMu.Unlock()
	n.triggerReport()
	return g, nil
}

// replicas returns the local replicas, sorted by name.
func (n *Node) replicas() []*group {
	n.groupsMu.Lock()
	defer n.groupsMu.Unlock()
	all := make([]*group, 0, len(n.groups))
	for _, g := range n.groups {
		all = append(all, g)
	}
	slices.SortFunc(all, func(a, b *group) int { return compare(a.name, b.name) })
	return all
}

func compare(a, b string) int {
	switch {
	case a < b:
		return -1
	case a > b:
		return 1
	}
	return 0
}

func (n *Node) replicaOf(key shardKey) *group {
	n.groupsMu.Lock()
	defer n.groupsMu.Unlock()
	return n.groups[key]
}

// lead waits until each of the replicas is its group's leader.
func (n *Node) lead(ctx context.Context, groups []*group) error {
	for _, g := range groups {
		if err := n.awaitLeading(ctx, g); err != nil {
			return fmt.Errorf("%s has no leader: %w", g.name, err)
		}
	}
	return nil
}

// replicasEvery is the interval at which replicas are reconciled even without a map change, which retries failures.
const replicasEvery = 2 * time.Second

// matchedAtOnce limits how many replicas are opened or closed concurrently.
const matchedAtOnce = 8

// runReplicas reconciles the local replicas with the map, until running ends.
func (n *Node) runReplicas(running context.Context) {
	t := time.NewTicker(replicasEvery)
	defer t.Stop()
	for {
		select {
		case <-running.Done():
			return
		case <-n.mapChanged:
		case <-t.C:
		}
		if m, ok := n.members.Current(); ok {
			n.matchReplicas(running, &m)
		}
	}
}

func (n *Node) wakeReplicas() {
	select {
	case n.mapChanged <- struct{}{}:
	default:
	}
}

// matchReplicas opens and closes local replicas to match the map. It works concurrently, because opening a replica
// mostly waits for the disk. The map may be stale after a start, so until n.current is set, it neither deletes data nor
// treats missing data as fatal.
func (n *Node) matchReplicas(running context.Context, m *domain.ClusterMap) {
	var all errgroup.Group
	all.SetLimit(matchedAtOnce)
	for _, s := range n.services() {
		for index := range s.shards {
			all.Go(func() error {
				if running.Err() != nil {
					return nil
				}
				if err := n.matchReplica(running, s, index, m); err != nil && running.Err() == nil {
					n.log.Error("failed to reconcile replica with the cluster map", "shard", system.Name(s.name, index),
						"error", n.withRemedy(err))
				}
				return nil
			})
		}
	}
	_ = all.Wait()
}

// wanted returns the replica of a shard that the map places on this node. Of several, it prefers one that is not
// leaving.
func (n *Node) wanted(m *domain.ClusterMap, s serviceSpec, index int) (r domain.ReplicaPlace, ok bool) {
	p := m.Placement(s.name, index)
	if p == nil {
		return r, false
	}
	for _, place := range p.Replicas {
		if place.Node == n.name && (!ok || place.Stage != domain.StageLeaving) {
			r = place
			ok = true
		}
	}
	return r, ok
}

func (n *Node) matchReplica(running context.Context, s serviceSpec, index int, m *domain.ClusterMap) error {
	key := shardKey{s.name, index}
	have := n.replicaOf(key)
	want, placed := n.wanted(m, s, index)
	if have != nil && placed && have.id == want.ID {
		if hasAddingReplica(m, key) {
			n.running.Go(have.replica.ExpectLearner)
		}
		return nil
	}
	if have != nil && n.listed(m, s, index, have.id) { // still leaving its group
		return nil
	}
	if have != nil && s.name == control.Name { // it may rejoin its group, and nothing else could deliver a newer map
		return nil
	}
	if (have != nil || !placed) && !n.current.Load() {
		return nil
	}
	if have != nil {
		if err := n.close(have); err != nil {
			n.opts.Fatal(err) // it may still write to the data that its replacement would use
			return err
		}
	}
	return n.openPlaced(running, s, index, m)
}

// openPlaced opens the replica that the map places on this node, if any. It first deletes the data of a replica that is
// no longer in the map.
func (n *Node) openPlaced(running context.Context, s serviceSpec, index int, m *domain.ClusterMap) error {
	want, placed := n.wanted(m, s, index)
	shardID := store.NewShardID(s.number, index)
	stored, found, err := replica.StoredID(n.store, shardID)
	if err != nil {
		return err
	}
	if found && stored == "" {
		stored = n.name // the data predates stored replica IDs
	}
	if found && (!placed || stored != want.ID) {
		if !n.current.Load() || n.listed(m, s, index, stored) {
			return nil
		}
		n.log.Info("deleting replica data; the replica was moved to another node", "shard", system.Name(s.name, index), "replica", stored)
		if err := replica.Destroy(n.store, s.name, shardID); err != nil {
			return err
		}
		found = false
	}
	begin, founding := startModeOf(m, s, index, want)
	switch {
	case !placed, want.Stage == domain.StageLeaving && !found, founding && !n.current.Load():
		return nil
	case found, want.Stage == domain.StageAdding:
		if !found {
			n.log.Info("adding replica to this node", "shard", system.Name(s.name, index), "replica", want.ID)
		}
		_, err = n.open(running, s, index, want.ID, begin)
	case n.current.Load():
		n.opts.Fatal(fmt.Errorf("the data of %s (replica %s) is missing: part of the data directory was lost. Start "+
			"with an empty data directory to rejoin as a new node", system.Name(s.name, index), want.ID))
	}
	return err
}

// startModeOf returns the start mode of a placed replica. Until it is a learner or voter, a crash may have left it with
// nothing but its ID.
func startModeOf(m *domain.ClusterMap, s serviceSpec, index int,
	place domain.ReplicaPlace) (begin startMode, founding bool) {
	p := m.Placement(s.name, index)
	switch {
	case p != nil && p.Founding():
		return createWith(p), true
	case place.Stage == domain.StageAdding:
		return enter, false
	}
	return reopen, false
}

// hasAddingReplica reports whether a replica is being added to a shard.
func hasAddingReplica(m *domain.ClusterMap, key shardKey) bool {
	p := m.Placement(key.service, key.index)
	return p != nil && slices.ContainsFunc(p.Replicas, func(r domain.ReplicaPlace) bool { return r.Stage == domain.StageAdding })
}

// listed reports whether the map has a replica with this ID.
func (n *Node) listed(m *domain.ClusterMap, s serviceSpec, index int, id string) bool {
	p := m.Placement(s.name, index)
	return p != nil && p.Replica(id) != nil
}

// close stops a local replica and unregisters it.
//
// A replica that fails to stop stays registered. It may still write, so its data must not be deleted and the store must
// not be closed.
func (n *Node) close(g *group) error {
	n.groupsMu.Lock()
	delete(n.groups, g.key)
	before := n.retireCounters(g, nil)
	n.groupsMu.Unlock()
	err := g.stop()
	n.groupsMu.Lock()
	defer n.groupsMu.Unlock()
	n.retireCounters(g, before)
	if err != nil {
		n.groups[g.key] = g
	}
	return err
}

// openControl starts the local control replica.
func (n *Node) openControl(running context.Context) (*group, error) {
	s := n.services()[0]
	begin := startMode(reopen)
	switch {
	case n.record.Creating:
		begin = create
	case n.record.Joining:
		begin = enter
	}
	g, err := n.open(running, s, 0, n.record.control(), begin)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", system.Name(control.Name, 0), err)
	}
	return g, nil
}

// openOwn starts all shards of the given services on a cluster's first node. It skips services[0], the control service.
func (n *Node) openOwn(running context.Context, services []serviceSpec) (groups []*group, err error) {
	begin := startMode(reopen)
	if n.record.Creating {
		begin = create
	}
	for _, s := range services[1:] {
		for i := range s.shards {
			g, err := n.open(running, s, i, n.name, begin)
			if err != nil {
				return groups, fmt.Errorf("%s: %w", system.Name(s.name, i), err)
			}
			groups = append(groups, g)
		}
	}
	return groups, nil
}
