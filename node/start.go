package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/users"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/node/credentials"
	"ticketing/node/rollout"
)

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
	n.running.Go(func() { n.followControl(running, domain.EvSiteChanged, n.readSite) })
	n.readMap()
	m, ok := n.members.Current()
	if ok {
		n.useMap(&m) // it may have come from mapFile
	}
	switch {
	case !ok && n.record.Incarnation == 0: // the data predates cluster maps
		if err := n.lead(ctx, []*group{ctl}); err != nil {
			return err
		}
		if err := n.bootstrap(ctx, running, ctl); err != nil {
			return err
		}
		n.readMap()
		m, _ = n.members.Current()
	case !ok:
		return errors.New("this node has no cluster map and no peer to fetch it from")
	}
	if n.record.Incarnation == 0 {
		if self := m.Member(n.name); self != nil {
			n.record.Incarnation = self.Incarnation
			n.incarnation.Store(self.Incarnation)
			if err := writeCluster(n.opts.FS, n.cfg.Data, n.record); err != nil {
				return err
			}
		}
	}
	if !n.cfg.Clustered() {
		return n.openStandalone(ctx, running, &m)
	}
	n.matchReplicas(running, &m)
	n.running.Go(func() { n.followMap(running) })
	n.running.Go(func() { n.announce(running) })
	n.running.Go(func() { n.runReplicas(running) })
	n.running.Go(func() { n.runPlacement(running) })
	return nil
}

// openStandalone opens the replicas of a standalone node, and waits until they all lead.
func (n *Node) openStandalone(ctx, running context.Context, m *domain.ClusterMap) error {
	if len(m.Members) > 1 {
		return fmt.Errorf("this node is one of %d members of cluster %s; set cluster.listen so that it can reach the others", len(m.Members), m.Cluster)
	}
	n.current.Store(true)
	return n.extendStandalone(ctx, running)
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
			return errors.New("this node joined the cluster but is not receiving data; check that the other nodes can connect to " + n.cfg.Advertised())
		}
	}
}

// startServices starts everything that depends on the shards: credentials, rules, the read model, the gateway and
// background jobs.
func (n *Node) startServices(ctx, running context.Context) error {
	secrets, err := n.secrets(ctx)
	if err != nil {
		return fmt.Errorf("cluster keys: %w", err)
	}
	if n.keys, err = credentials.NewSigningKeys(n.control, secrets, n.opts.Now, n.log); err != nil {
		return err
	}
	n.running.Go(func() { n.keys.Run(running) })
	n.apiKeys = credentials.NewAPIKeys(n.control, n.members.Format, n.opts.Now, n.log,
		func(key domain.ID) { n.gateway.RoleChanged(key) })
	n.spaces = rollout.NewSpaces(n.rules)
	n.users = users.NewClient(n.sys, secrets.Slot, n.opts.Now, n.Format)
	n.startAnalysis()
	// Install the built-in rules before the first item can arrive, because an empty rule set holds everything for
	// review. A cluster with other members already has them.
	if err := n.runStartupStep(ctx, running, "built-in rules", n.rules.Establish); err != nil || n.opts.deliverOnly {
		return err
	}
	copied := make(chan error, 1)
	go func() { copied <- n.beginQuery(ctx) }()
	prepared := n.logWhileSlow("compiling rules")
	n.rules.PrepareKnown(ctx)
	prepared()
	n.running.Go(func() { n.rules.Run(running) })
	n.running.Go(func() { n.rules.RunQuarantine(running) })
	n.running.Go(func() { n.spaces.Run(running) })
	n.running.Go(func() { n.backtests.Run(running) })
	n.running.Go(func() { n.hashLists.Run(running) })
	n.background = n.newJobRunner()
	n.background.StartRuleSafeguards(running)
	n.background.StartBulkActions(running, n.searches)
	n.background.StartSearchIndex(running, n.searchIndex.Step)
	n.background.StartIndexBackfill(running, n.indexedServices())
	if err := <-copied; err != nil {
		return err
	}
	if err := n.openQuery(running); err != nil {
		return err
	}
	n.running.Go(func() { n.runPurge(running) })
	if n.peers != nil {
		n.peers.Handle(copyPurpose, n.sendCopy)
	}
	if n.mail, err = newMailer(n.cfg); err != nil {
		return err
	}
	if err := n.openHealth(); err != nil {
		return err
	}
	n.readSite()
	n.setup = &setup{control: n.control, users: n.users, known: make(chan struct{})}
	front, err := n.gatewayConfig()
	if err != nil {
		return err
	}
	if n.gateway, err = gateway.New(front, n.Services(), n.keys, n, n.log); err != nil {
		return err
	}
	n.background.Query, n.background.ReadModel, n.background.Gateway = n.query, n.readModel, n.gateway
	n.running.Go(func() { n.webhooks.Run(running) })
	n.running.Go(func() { n.models.Run(running) })
	n.follow(running)
	if n.mail != nil {
		n.background.StartEmails(running)
	}
	n.background.StartImports(running)
	n.startSpamExpiry(running)
	n.background.StartLearning(running, func(ctx context.Context) error {
		n.readSite() // outdated policies would cost a new policy its model
		return n.learner.Step(ctx)
	})
	n.running.Go(func() { n.apiKeys.Run(running) })
	if n.cfg.Clustered() {
		n.running.Go(func() { n.dismissListeners(running) })
	}
	n.running.Go(func() { n.awaitQuery(running) })
	return nil
}

// migrationPatience is how long a starting node waits for each data migration before it serves.
const migrationPatience = 2 * time.Second

// awaitServing waits for the read model and the data migrations, and then sets up the first operator.
func (n *Node) awaitServing(ctx, running context.Context) error {
	var late <-chan time.Time
	if n.cfg.Clustered() { // a standalone node waits indefinitely, since no other node can serve in its place
		late = time.After(n.opts.patience)
	}
	select {
	case <-n.caught:
	case <-late:
		n.log.Warn("serving before catching up; the node is not ready yet")
	case <-ctx.Done():
		return fmt.Errorf("the read model has not caught up: %w", ctx.Err())
	}
	n.awaitSite(ctx)
	select {
	case <-n.background.StartHandleSweep(running):
	case <-time.After(migrationPatience):
	}
	select { // so that pages are complete from the first request if nothing is left to re-evaluate
	case <-n.background.StartReevaluation(running):
	case <-time.After(migrationPatience):
	}
	return n.runStartupStep(ctx, running, "first operator", func(ctx context.Context) error {
		if err := n.firstOperator(ctx); err != nil {
			return err
		}
		return n.setup.prepare(ctx)
	})
}

// secrets returns the cluster's keys. After a restart of the whole cluster, it waits for a quorum.
func (n *Node) secrets(ctx context.Context) (k control.Keys, err error) {
	if !n.cfg.Clustered() {
		err = n.retryStep(ctx, "cluster keys", func(ctx context.Context) (err error) {
			k, err = n.control.Keys(ctx)
			return err
		})
		return k, err
	}

	for first := true; ; first = false {
		if k, err = n.control.Keys(ctx); err == nil || domain.KindOf(err) != domain.Unavailable {
			return k, err
		}
		if first { // quorumMonitor logs the unreachable nodes every minute
			n.log.Warn("waiting for a majority of the cluster", "error", err)
		}
		n.pause(ctx, time.Second)
		if ctx.Err() != nil {
			return k, err
		}
	}
}

// establishEvery is the retry interval of runStartupStep.
const establishEvery = 2 * time.Second

// runStartupStep runs a step that needs shard leaders. On a node that is the only member or has just created the
// cluster, it waits for the step. Otherwise there may be no quorum, so it retries the step in the background
// until it succeeds.
func (n *Node) runStartupStep(ctx, running context.Context, what string, do func(context.Context) error) error {
	m, _ := n.members.Current()
	if n.founder || len(m.Members) <= 1 {
		return n.retryStep(ctx, what, do)
	}
	n.running.Go(func() {
		for running.Err() == nil {
			err := do(running)
			if err == nil {
				return
			}
			n.log.Debug("startup step not complete yet", "what", what, "error", err)
			n.pause(running, establishEvery)
		}
	})
	return nil
}

func (n *Node) pause(running context.Context, d time.Duration) {
	select {
	case <-running.Done():
	case <-time.After(d):
	}
}
