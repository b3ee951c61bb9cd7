package node

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/actors/users"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/internal/models/localmodel"
	"ticketing/node/backpressure"
	"ticketing/node/credentials"
	"ticketing/node/hashlists"
	"ticketing/node/jobs"
	"ticketing/node/migrate"
	"ticketing/node/rollout"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
)

// Open starts a node, after which Serve may be called. On a standalone node, every shard then has a leader, and the
// read model and the session revocations have caught up. A clustered node may return with leaderless shards or a
// lagging read model, and serves what it can.
func Open(ctx context.Context, cfg config.Config, opts Options) (*Node, error) {
	n := newNode(cfg, opts.withDefaults())
	if err := n.start(ctx); err != nil {
		_ = n.Close(context.Background())
		return n, n.withRemedy(err)
	}
	return n, nil
}

// start runs the steps of the startup. [Node.startJobs] lists what each leaves running.
func (n *Node) start(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	if err := n.openStorage(); err != nil {
		return err
	}
	if err := n.openCertificate(); err != nil {
		return err
	}
	n.openStartupListener()

	if err := n.identify(ctx); err != nil {
		return err
	}
	n.summarizeSettings()
	if err := n.createActorSystem(ctx); err != nil {
		return err
	}
	if err := n.createModeration(); err != nil {
		return err
	}
	if err := n.connectToCluster(ctx); err != nil {
		return err
	}
	n.serveAdminSocket(n.life) // early, so that operators can diagnose a slow start
	if err := n.prepareRaise(ctx); err != nil {
		return err
	}

	err := n.awaitStep(ctx, "shards", func(ctx context.Context) error { return n.openReplicas(ctx, n.life) })
	if err != nil {
		return err
	}
	if err := n.loadCredentials(ctx); err != nil {
		return err
	}
	if err := n.installRules(ctx); err != nil {
		return err
	}
	if n.opts.deliverOnly {
		return nil
	}

	if err := n.prepareRulesAndReadModel(ctx); err != nil {
		return err
	}
	if err := n.createGateway(); err != nil {
		return err
	}
	if err := n.awaitServing(ctx, n.life); err != nil {
		return err
	}

	n.healthStarted.Store(true)
	n.startJobs(readyToServe)
	return nil
}

// openStorage locks the data directory. That is the first step, because no two processes may even read the same one.
func (n *Node) openStorage() (err error) {
	if n.cfg.Data, err = filepath.Abs(n.cfg.Data); err != nil {
		return err
	}
	if n.store, err = store.Open(n.storeOptions(n.cfg)); err != nil {
		return err
	}

	n.logDamage()
	n.loadPurgeFailures()
	return n.sweepCopies() // early, because later steps may wait for a quorum
}

func (n *Node) storeOptions(cfg config.Config) store.Options {
	names := []string{queryFolder()}
	for _, s := range n.services() {
		names = append(names, s.name)
	}
	options := store.Options{
		FS:            n.opts.FS,
		Dir:           cfg.Data,
		Services:      names,
		Cache:         int64(cfg.Cache) << 20,
		MemTable:      uint64(cfg.MemTable) << 20,
		Patience:      cfg.DiskTimeout,
		Logger:        n.log,
		RarelyWritten: []string{control.Name},
		Ignore:        localmodel.Installed,
		Rebuildable:   isQueryFolder,
	}
	if n.opts.Fatal != nil {
		options.Fatal = n.storageFailed
	}
	return n.opts.Memory.fitStorage(options)
}

// createActorSystem defines the services, whose shards do not run yet.
func (n *Node) createActorSystem(ctx context.Context) (err error) {
	n.sys = system.New(n.log)
	if n.webhooks, err = newWebhooks(n); err != nil {
		return err
	}
	for _, s := range n.services() {
		n.sys.Define(s.name, s.shards)
	}

	n.throttle = backpressure.New(n.cfg.Shards, n.catchingUp)
	n.revoked = credentials.NewRevocations(n.cfg.Shards)
	if err := n.openTrace(ctx); err != nil {
		return err
	}

	n.startJobs(systemCreated)
	n.control = control.NewClient(n.sys)
	return nil
}

// createModeration creates what the moderation shards use as soon as they run.
func (n *Node) createModeration() (err error) {
	n.hashLists = hashlists.New(n.control, n.opts.Memory.maxHashLists(), n.log)
	n.ownership = n.newOwnershipGuard()
	if n.images, err = n.newImages(); err != nil {
		return err
	}

	n.jobs = jobs.New(n.name, n.control, n.log)
	n.site = &site{control: n.control}
	n.openLease()
	n.raids = n.newRaidDetector()
	n.siteProfiles = moderation.NewSiteProfiles(func() moderation.Client { return n.moderation })
	if err := n.openRules(); err != nil {
		return err
	}
	n.startJobs(pluginHostOpen)

	n.models, err = n.newModelDispatcher()
	return err
}

// connectToCluster must precede the replicas: they need the transport, must not vote if a recovery has left this node
// out, and receive no data until the node has reported to the leader.
func (n *Node) connectToCluster(ctx context.Context) error {
	if !n.cfg.Clustered() {
		return nil
	}

	if err := n.connect(); err != nil {
		return err
	}
	if err := n.probeRecovery(ctx); err != nil {
		return err
	}
	n.startJobs(clusterConnected)
	return nil
}

// loadCredentials reads the cluster's keys, and creates what depends on them.
func (n *Node) loadCredentials(ctx context.Context) error {
	secrets, err := n.secrets(ctx)
	if err != nil {
		return fmt.Errorf("cluster keys: %w", err)
	}
	if n.keys, err = credentials.NewSigningKeys(n.control, secrets, n.opts.Now, n.log); err != nil {
		return err
	}
	n.startJobs(keysLoaded)

	n.apiKeys = credentials.NewAPIKeys(n.control, n.opts.Now, n.log,
		func(key domain.ID) { n.gateway.RoleChanged(key) })
	n.users = users.NewClient(n.sys, secrets.Slot, n.opts.Now)
	return nil
}

// installRules stores the built-in rules before the first item can arrive, because an empty rule set holds everything
// for review. A cluster with other members already has them.
func (n *Node) installRules(ctx context.Context) error {
	n.spaces = rollout.NewSpaces(n.rules)
	if n.cfg.Clustered() {
		n.spaces.UseLease(n.site)
	}
	n.createAnalysis()
	return n.runStartupStep(ctx, n.life, "built-in rules", n.rules.Establish)
}

// prepareRulesAndReadModel compiles the rules while a node without a read model copies one.
func (n *Node) prepareRulesAndReadModel(ctx context.Context) error {
	copied := make(chan error, 1)
	go func() { copied <- n.beginQuery(ctx) }()

	prepared := n.logWhileSlow("compiling rules")
	n.rules.PrepareKnown(ctx)
	prepared()
	n.background = n.newJobRunner()
	n.migrations = &migrate.Jobs{Runner: n.background}
	n.startJobs(rulesPrepared)

	if err := <-copied; err != nil {
		return err
	}
	if err := n.openQuery(); err != nil {
		return err
	}
	n.startJobs(readModelOpen)
	if n.peers != nil {
		n.peers.Handle(copyPurpose, n.sendCopy)
	}
	return nil
}

// createGateway creates the last services and the gateway, which accepts no requests before [Node.Serve].
func (n *Node) createGateway() (err error) {
	siteName := func() string { return n.site.Site().Name }
	if n.mail, err = newMailer(n.cfg, siteName); err != nil {
		return err
	}
	if err := n.openHealth(); err != nil {
		return err
	}
	n.ownershipOpen.Store(true)
	n.readSite()
	n.setup = &setup{control: n.control, users: n.users, known: make(chan struct{})}

	cfg, err := n.gatewayConfig()
	if err != nil {
		return err
	}
	if n.gateway, err = gateway.New(cfg, n.Services(), n.keys, n, n.log); err != nil {
		return err
	}

	n.background.Query = n.query
	n.background.ReadModel = n.readModel
	n.background.Gateway = n.gateway
	n.startJobs(gatewayCreated)
	return nil
}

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
	n.awaitMigrations()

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
