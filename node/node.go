// Package node is the composition root: it wires all components together, and starts and stops them in order. A [Node]
// is a complete server, which cmd/ticketing and the tests open in the same way.
//
// # Membership and placement
//
// Each shard of a service is a Raft group. The control service stores the cluster map, which lists the members and
// assigns replicas to them. Every node follows the map through its own control replica, and opens and closes replicas
// to match it. Nodes send heartbeat reports to the control leader, which plans replica moves and leadership transfers.
// A standalone node is the only voter of every group, and has no peer connections.
//
// # Invariants
//
//   - A starting node may have a stale map. It deletes a replica's data, or treats missing data as fatal, only after
//     its control replica has caught up with the leader.
//   - Incarnation and recovery numbers fence data directories. A node that was removed, replaced, or left out of a
//     recovery stops with an [Evicted] error.
//   - A binary that does not support the cluster format stops instead of reading the cluster's data.
//   - An interrupted restore or recovery leaves a marker in the data directory, and [Open] refuses the directory until
//     the operation has been repeated.
//   - The read model is local to each node, and can always be rebuilt from the shards or copied from another node.
package node

import (
	"context"
	"crypto/x509"
	"io/fs"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/comments"
	"ticketing/actors/control"
	"ticketing/actors/control/placement"
	"ticketing/actors/hooks"
	"ticketing/actors/moderation"
	"ticketing/actors/posts"
	"ticketing/actors/query"
	"ticketing/actors/tickets"
	"ticketing/actors/totals"
	"ticketing/actors/users"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/gateway/certificate"
	"ticketing/gateway/edge"
	"ticketing/internal/delivery/webhook"
	"ticketing/internal/images/imaging"
	"ticketing/internal/logredact"
	"ticketing/internal/models/localmodel"
	"ticketing/internal/models/modelclient"
	"ticketing/internal/raid"
	"ticketing/internal/trace"
	"ticketing/node/backpressure"
	"ticketing/node/backup"
	"ticketing/node/clusterconfig"
	"ticketing/node/credentials"
	"ticketing/node/expiry"
	"ticketing/node/explanations"
	"ticketing/node/hashlists"
	"ticketing/node/health"
	"ticketing/node/images"
	"ticketing/node/investigations"
	"ticketing/node/jobs"
	"ticketing/node/learner"
	"ticketing/node/membership"
	"ticketing/node/models"
	"ticketing/node/rollout"
	"ticketing/node/tuner"
	"ticketing/node/workers"
	"ticketing/plugins/compile"
	"ticketing/plugins/host"
	"ticketing/plugins/locator"
	"ticketing/plugins/scorer"
	"ticketing/runtime/peer"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
)

const (
	// catchUpTimeout is how long a clustered node waits for the read model before it serves anyway. It is also the
	// interval at which any node logs the read model's progress.
	catchUpTimeout = 60 * time.Second
)

// Options are what a node needs besides its config.
type Options struct {
	FS      vfs.FS // default: the operating system's
	Log     *slog.Logger
	Fatal   func(error) // called on a storage error or a broken invariant; must not return in production
	Now     func() time.Time
	Trace   *trace.Tracer // default: from the config
	Version string        // of the binary, for display
	// Compile is the command that compiles a module in a separate process; see package compile. If it is empty, or FS
	// is not the operating system's, modules are compiled in this process.
	Compile []string
	// CodeCache is a directory for the machine code of modules that are compiled in this process. It may be empty.
	CodeCache string
	// GoldenCache lets the nodes of a test process share golden test results. It is nil in a server.
	GoldenCache *host.GoldenCache
	// PasswordMemory lets tests make password hashes cheap. See gateway.Config.
	PasswordMemory uint32
	// ReplyEmailDelay replaces the default of five seconds, in which an open page can mark a reply as read.
	ReplyEmailDelay time.Duration
	// PurgeInterval lets tests replace the six hours between two purges of deleted data.
	PurgeInterval time.Duration
	// Uptime lets tests replace the monotonic clock of spam retention, and WakeSpamExpiry lets them run its job early.
	Uptime         func() time.Duration
	WakeSpamExpiry <-chan struct{}
	// Listener is the listener that will be passed to Serve. If it is set, health checks are served during startup.
	Listener net.Listener
	Memory   Memory
	// Examples has a directory for each JavaScript plugin that the script editor offers as a template. It may be nil.
	Examples fs.FS

	compiler   *compile.Compiler  // for tests, whose nodes share one
	limits     domain.RuleLimits  // for tests: replaces the host's default rule limits
	further    furtherServices    // for tests: additional services
	formats    domain.Formats     // for tests: replaces the supported cluster formats of package wire
	localModel modelclient.Scorer // for tests: replaces models.local

	rest     func(context.Context, time.Duration) // the pause between backtest steps; default: pause
	patience time.Duration                        // for the read model; default: catchUpTimeout

	// deliverOnly runs only the shards and the rules. Background jobs send commands, whose events could be left behind
	// when a restore closes the node and drops its logs.
	deliverOnly bool

	wrapModeration func(shard.Spec) shard.Spec // for tests: makes the service behave like another release's
	wrapComments   func(shard.Spec) shard.Spec // for tests: changes which events the service handles
	beforeProject  func(producer string)       // for tests: runs before the read model applies events
}

// Node is a running node.
type Node struct {
	cfg     config.Config
	opts    Options
	log     *slog.Logger
	store   *store.Node
	record  clusterRecord
	name    string
	started time.Time
	founder bool // this process created the cluster; others may have joined since
	// incarnation mirrors record.Incarnation for RPC handlers, which may run while the record is still being updated.
	incarnation atomic.Uint64
	sys         *system.System

	imageDecoder *imaging.Decoder

	// Cluster state.
	peers        *peer.Peers   // nil on a standalone node
	network      *peer.Groups  // nil on a standalone node
	pace         *replica.Pace // rate limit of outgoing snapshots; nil is unlimited
	copied       atomic.Uint64 // bytes received from other nodes to initialize the read model
	copiedAt     atomic.Int64  // when the read model was transferred, in Unix ns; 0 if never
	members      membership.Map
	mapMu        sync.Mutex    // serializes readMap
	mapChanged   chan struct{} // wakes runReplicas; capacity 1
	reportDue    chan struct{} // wakes runReports; capacity 1
	placementDue chan struct{} // wakes runPlacement; capacity 1
	extending    sync.Mutex    // serializes extendStandalone
	current      atomic.Bool   // the map is at least as new as this node's start
	reports      *membership.Reports
	disk         measured
	full         atomic.Pointer[[]shardKey] // shards that lack disk space for writes; only in a cluster
	clockOffset  atomic.Int64               // this node's clock offset from the majority, in ns
	refused      onceAMinute                // limits the log messages about failed joins
	lag          lagMonitor

	groupsMu sync.Mutex
	groups   map[shardKey]*group  // guarded by groupsMu
	gone     map[string][]float64 // guarded by groupsMu; counters of closed replicas, by service

	host          *host.Host
	rules         *rollout.Controller
	moderation    moderation.Client
	users         users.Client
	query         *query.Projection
	readModel     readModel   // serves reads: query, or an older read model while query is rebuilt
	readModelOpen atomic.Bool // readModel is set
	throttle      *backpressure.Throttle
	gateway       *gateway.Gateway
	startup       *edge.StartupListener // nil without Options.Listener
	certificate   certificate.Source    // nil with Dev
	keys          *credentials.SigningKeys
	apiKeys       *credentials.APIKeys
	hashLists     *hashlists.Service
	spaces        rollout.Spaces
	mail          gateway.Mailer // nil if email is not configured
	setup         *setup
	backups       *backups
	schedule      *backup.Schedule // nil without backup.to
	health        *health.Monitor
	jobs          *jobs.Guard
	background    *jobs.Runner
	spamExpiry    *expiry.Job
	backtests     *rollout.Backtests
	spamTraining  *spamTraining
	previews      *rollout.Previews
	deployments   *rollout.Deployments
	explanations  *explanations.Service
	tuner         *tuner.Tuner
	learner       *learner.Learner
	searches      *investigations.Service
	cancelable    workers.Requests
	searchIndex   *moderation.SearchIndex
	scripts       *rollout.Scripts
	scorer        *scorer.Scorer
	locator       *locator.Locator
	webhooks      *webhook.Sender
	models        *models.Dispatcher
	localModel    *localmodel.Model // nil without models.local
	modelLatency  modelLatency
	control       control.Client
	site          *site
	raids         *raid.Detector
	images        *images.Service
	life          context.Context // canceled when the node stops
	stop          context.CancelFunc
	running       sync.WaitGroup
	revoked       *credentials.Revocations
	caught        chan struct{} // closed when caughtUp first succeeds
	idleWaits     sync.RWMutex  // read-locked by WaitIdle, so that Close can wait for it
	closing       sync.Once
	closeErr      error

	announcingDamage context.Context // ends once known damage need not delay an exit; nil in a restore or recovery
	damageAnnounced  context.CancelFunc
	purgeFailures    atomic.Pointer[purgeFailures] // nil if the last purge succeeded

	healthStarted    atomic.Bool                      // health and gateway are set
	proxyCertificate atomic.Pointer[x509.Certificate] // nil while no reverse proxy is known to have one
}

// Open starts a node, after which Serve may be called. On a standalone node, every shard then has a leader, and the
// read model and the session revocations have caught up. A clustered node may return with leaderless shards or a
// lagging read model, and serves what it can.
func Open(ctx context.Context, cfg config.Config, opts Options) (n *Node, err error) {
	if opts.FS == nil {
		opts.FS = vfs.Default
	}
	if opts.Now == nil {
		opts.Now = time.Now
	}
	if opts.rest == nil {
		opts.rest = (*Node)(nil).pause
	}
	if opts.patience == 0 {
		opts.patience = catchUpTimeout
	}
	opts.Log = logredact.Logger(opts.Log)
	n = &Node{
		cfg:          cfg,
		opts:         opts,
		log:          opts.Log,
		started:      opts.Now().UTC(),
		mapChanged:   make(chan struct{}, 1),
		reportDue:    make(chan struct{}, 1),
		placementDue: make(chan struct{}, 1),
		caught:       make(chan struct{}),
		groups:       map[shardKey]*group{},
		gone:         map[string][]float64{},
		imageDecoder: opts.Memory.imageDecoder(),
	}
	n.reports = membership.NewReports(opts.Now, n.members.Names)
	if cfg.ClusterMoveRate > 0 {
		n.pace = replica.NewPace(int64(cfg.ClusterMoveRate) * 1e6)
	}
	n.backups = newBackups(n)
	n.life, n.stop = context.WithCancel(context.Background())
	n.announcingDamage, n.damageAnnounced = context.WithCancel(n.life)
	defer func() {
		if err != nil {
			_ = n.Close(context.Background())
			err = n.withRemedy(err)
		}
	}()
	if n.cfg.Data, err = filepath.Abs(cfg.Data); err != nil {
		return n, err
	}
	// Lock the data directory first: no two processes may even read the same one.
	if n.store, err = store.Open(n.storeOptions(n.cfg)); err != nil {
		return n, err
	}
	n.logDamage()
	n.loadPurgeFailures()
	if err := n.sweepCopies(); err != nil { // early, because later steps may wait for a quorum
		return n, err
	}
	if err := n.openCertificate(); err != nil {
		return n, err
	}
	n.openStartupListener()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if err := n.identify(ctx); err != nil {
		return n, err
	}
	n.sys = system.New(n.log)
	if n.webhooks, err = newWebhooks(n); err != nil {
		return n, err
	}
	for _, s := range n.services() {
		n.sys.Define(s.name, s.shards)
	}
	n.throttle = backpressure.New(n.cfg.Shards, n.catchingUp)
	n.revoked = credentials.NewRevocations(n.cfg.Shards)
	if err := n.openTrace(ctx); err != nil {
		return n, err
	}
	n.running.Go(func() { n.watchCertificates(n.life) })
	n.running.Go(func() { n.watchDisk(n.life) })
	n.control = control.NewClient(n.sys)
	n.hashLists = hashlists.New(n.control, n.Format, n.opts.Memory.maxHashLists(), n.log)
	if n.images, err = n.newImages(); err != nil {
		return n, err
	}
	n.jobs = n.newJobGuard()
	n.site = &site{control: n.control, isolated: n.isolated}
	n.raids = n.newRaidDetector()
	if err := n.openRules(); err != nil {
		return n, err
	}
	n.startMemoryControl()
	if n.models, err = n.newModelDispatcher(); err != nil {
		return n, err
	}
	if n.cfg.Clustered() {
		if err := n.connect(); err != nil { // before the replicas, which need the transport
			return n, err
		}
		if err := n.probeRecovery(ctx); err != nil { // before any replica can vote
			return n, err
		}
		n.running.Go(func() { n.watchRecovery(n.life) })
		n.running.Go(func() { n.runReports(n.life) }) // before the replicas: an unreported node gets no data
	}
	n.serveAdminSocket(n.life) // early, so that operators can diagnose a slow start
	err = n.awaitStep(ctx, "shards", func(ctx context.Context) error { return n.openReplicas(ctx, n.life) })
	if err != nil {
		return n, err
	}
	if err := n.startServices(ctx, n.life); err != nil || n.opts.deliverOnly {
		return n, err
	}
	if err := n.awaitServing(ctx, n.life); err != nil {
		return n, err
	}
	n.startHealth(n.life)
	n.running.Go(func() { n.announceDamage(n.life) })
	return n, nil
}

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

// Serve serves HTTP on the listener until Close.
func (n *Node) Serve(ln net.Listener) error {
	if ln == n.opts.Listener {
		ln = n.startup
	}
	return n.gateway.Serve(ln)
}

// Ready implements gateway.Health. A node is ready if it has a map and a control replica, all its voting replicas are
// running, it has caught up since its start, it is not draining, its disk is not stalled, and its clock is within the
// limit. A leaderless shard counts against it only if it is the shard's only voter.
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
	complete := known && own == 0 && len(missing) == 0 && n.sys.Shard(control.Name, 0).Local() != nil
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
		slices.ContainsFunc(p.Replicas, func(r domain.ReplicaPlace) bool { return r.Node == n.name && r.Stage == domain.StageVoter })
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

// Services returns the clients of the node's services, for the gateway and for commands that work on a data directory
// without HTTP.
func (n *Node) Services() gateway.Services {
	return gateway.Services{
		Posts: backpressure.Posts{PostService: posts.NewClient(n.sys), Throttle: n.throttle},
		Comments: backpressure.Comments{
			CommentService: comments.NewClient(n.sys),
			Throttle:       n.throttle,
			SpaceOf:        n.readModel.SpaceOf,
		},
		Users:             n.users,
		Moderation:        n.moderation,
		Profiles:          n.readModel,
		ProfileEdits:      n.users,
		Bios:              n.users,
		Promotions:        n.users,
		SignUps:           n.users,
		Notices:           tickets.NewClient(n.sys),
		Totals:            totals.Source{System: n.sys, Services: []string{tickets.Name, moderation.Name}},
		AuthorNotes:       tickets.NewClient(n.sys),
		AuthorLinks:       tickets.NewClient(n.sys),
		LinkLists:         n.readModel,
		NetworkKeys:       &control.NetworkKeyCache{Control: n.control, Now: n.opts.Now},
		Pictures:          n.users,
		AuthorLabels:      n.moderation,
		Audit:             n.auditLog(),
		Images:            n.images,
		Forum:             n.readModel,
		TopicCounts:       n.readModel,
		ReadMarkers:       n.users,
		Factors:           n.users,
		DeviceGrants:      n.users,
		Pages:             n.readModel,
		PageLinks:         posts.NewClient(n.sys),
		Quotes:            n.readModel,
		ExportQuotes:      n.readModel,
		Passkeys:          n.users,
		Logos:             n.spaces,
		Sitemap:           n.readModel,
		Identities:        n.users,
		MembershipMapper:  n.spaces,
		Imports:           n.control,
		ImportUndoer:      n.background.ImportUndoer(),
		Jobs:              n.jobs,
		Checks:            n.health,
		Exports:           exportSource{n.readModel, n},
		SpaceDeletion:     n.spaces,
		SignUpRestorer:    tickets.NewClient(n.sys),
		AccountDeleter:    n.users,
		AccountRestorer:   n.users,
		SanctionRestorer:  moderation.NewSanctions(n.sys, n.users),
		Sanctions:         moderation.NewSanctions(n.sys, n.users),
		SanctionLists:     n.readModel,
		External:          n.background.ExternalContent(),
		Follows:           n.readModel,
		Notifications:     n.users,
		NotificationQueue: n.users,
		Tickets:           tickets.Triage{TicketService: tickets.NewClient(n.sys), History: n.readModel},
		Queue:             n.readModel,
		Plugins:           n.rules,
		Query:             n.readModel,
		Mail:              n.mail,
		Setup:             n.setup,
		Cluster:           n,
		Backups:           n.backups,
		Backtests:         n.backtests,
		Scorer:            n.scorer,
		Suggestions:       n.control,
		Spaces:            n.spaces,
		Programs:          n.apiKeys,
		Apps:              n.control,
		Previews:          n.previews,
		RuleTester:        n.previews,
		Explanations:      n.explanations,
		Locator:           n.locator,
		Deployments:       n.deployments,
		RuleDebugger:      rollout.NewDebugger(n.rules, n.host),
		Site:              n.site,
		Webhooks:          hooks.NewClient(n.sys),
		RuleEditor:        rollout.NewEditor(n.spaces),
		HashLists:         n.hashLists,
		ImageMatcher:      n.hashLists,
		Policies:          n.site,
		Strikes:           n.moderation,
		Quality:           n.moderation,
		CallerDecisions:   n.moderation,
		Trials:            n.moderation,
		Tuner:             n.tuner,
		Investigations:    n.searches,
		Learning:          n.learner,
		Raids:             tickets.NewClient(n.sys),
		Models:            n.models.Service,
		LocalModel:        n.models.Service,
		Scripts:           n.scripts,
		SpamTrainer:       n.spamTraining,
		ThreadState:       comments.NewClient(n.sys),
		Likes:             n.readModel,
		ImageDecoder:      n.imageDecoder,
		Positions:         newPositionWaiter(n),
	}
}
