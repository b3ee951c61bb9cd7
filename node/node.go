// Package node is the composition root: it wires all components together, and starts and stops them in order. A [Node]
// is a complete server, which cmd/ticketing and the tests open in the same way.
package node

import (
	"context"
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
	"ticketing/actors/users"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway"
	"ticketing/gateway/certificate"
	"ticketing/gateway/edge"
	"ticketing/internal/imaging"
	"ticketing/internal/localmodel"
	"ticketing/internal/modelclient"
	"ticketing/internal/raid"
	"ticketing/internal/trace"
	"ticketing/internal/webhook"
	"ticketing/node/backpressure"
	"ticketing/node/credentials"
	"ticketing/node/hashlists"
	"ticketing/node/images"
	"ticketing/node/jobs"
	"ticketing/node/membership"
	"ticketing/node/models"
	"ticketing/node/rollout"
	"ticketing/plugins/compile"
	"ticketing/plugins/host"
	"ticketing/plugins/scorer"
	"ticketing/runtime/peer"
	"ticketing/runtime/replica"
	"ticketing/runtime/shard"
	"ticketing/runtime/store"
	"ticketing/runtime/system"
)

const (
	// startTimeout bounds how long a node without others may take until its services run.
	startTimeout = 60 * time.Second
	// catchUpTimeout is how long a node of a cluster waits for query before it serves what it has, and how often any node says how far query is.
	catchUpTimeout = 60 * time.Second
)

// Options are what a node needs besides its config.
type Options struct {
	FS      vfs.FS // default: the operating system's
	Log     *slog.Logger
	Fatal   func(error) // told about a storage error or an impossible state; must not return in production
	Now     func() time.Time
	Trace   *trace.Tracer // default: by the config
	Version string        // of the program, for people
	// Compile is the command that compiles a module in a process of its own, see package compile; without it, or on another
	// file system than the operating system's, modules are compiled in this process.
	Compile []string
	// CodeCache is a directory for the machine code of modules that are compiled in this process. It may be empty.
	CodeCache string
	// PasswordMemory lets tests make password hashes cheap. See gateway.Config.
	PasswordMemory uint32
	// Listener is what Serve will be called with. If it is given, health checks are answered while the node starts.
	Listener net.Listener
	Memory   Memory
	// Examples has a directory for each JavaScript plugin that the script editor offers as a template. It may be nil.
	Examples fs.FS

	compiler   *compile.Compiler  // of tests, whose nodes share one
	limits     domain.RuleLimits  // of tests: what rules get for which nobody sets any; default: the host's
	further    furtherServices    // of tests: what the program has besides its own
	formats    domain.Formats     // of tests: the cluster formats that the program knows; default: those of package wire
	localModel modelclient.Scorer // of tests: stands in for models.local

	rest     func(context.Context, time.Duration) // how a backtest rests; default: it waits
	patience time.Duration                        // with query; default: catchUpTimeout

	// deliverOnly runs only the shards and the rules. Background jobs send commands, whose events could be left behind
	// when a restore closes the node and drops its logs.
	deliverOnly bool

	wrapModeration func(shard.Spec) shard.Spec // of tests: makes the service behave like that of another release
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
	founder bool // this process has founded the cluster; others may have joined by now
	// incarnation is the record's; other nodes may ask for it while the record is completed.
	incarnation atomic.Uint64
	sys         *system.System

	imageDecoder *imaging.Decoder

	// With other nodes.
	peers      *peer.Peers   // nil: this node is alone
	network    *peer.Groups  // nil, too
	pace       *replica.Pace // of the copies that this node sends; nil: they are not held back
	copied     atomic.Uint64 // bytes of other nodes' states that query's copy was begun with
	copiedAt   atomic.Int64  // when the copy was taken over, in ns since 1970; 0: never
	members    membership.Map
	mapMu      sync.Mutex    // held while a newer map is taken over
	mapChanged chan struct{} // has room for one
	news       chan struct{} // something to report; has room for one
	toPlace    chan struct{} // a report has come in; has room for one
	extending  sync.Mutex    // held while a node without others opens its replicas
	current    atomic.Bool   // the map is no older than this node's start
	reports    *membership.Reports
	disk       measured
	full       atomic.Pointer[[]shardKey] // shards that can take nothing new in, on a node with others
	ahead      atomic.Int64               // how far this node's clock is ahead of most, in ns
	refused    onceAMinute                // nodes that wanted to join
	lag        lagMonitor

	groupsMu sync.Mutex
	groups   map[shardKey]*group  // held: groupsMu
	gone     map[string][]float64 // held: groupsMu; by service, what the replicas had counted that this node has no more

	host         *host.Host
	rules        *rollout.Controller
	moderation   moderation.Client
	users        users.Client
	query        *query.Projection
	lists        lists // what answers: query, or an older copy while that is built
	throttle     *backpressure.Throttle
	gateway      *gateway.Gateway
	startup      *edge.StartupListener // nil without Options.Listener
	certificate  certificate.Source    // nil with Dev
	keys         *credentials.SigningKeys
	apiKeys      *credentials.APIKeys
	hashLists    *hashlists.Service
	spaces       rollout.Spaces
	mail         gateway.Mailer // nil: there is no mail system
	setup        *setup
	backups      *backups
	jobs         *jobs.Guard
	background   *jobs.Runner
	backtests    *rollout.Backtests
	spamTraining *spamTraining
	previews     *rollout.Previews
	explanations *rollout.Explanations
	tuner        *rollout.Tuner
	searches     *rollout.Investigations
	searchIndex  *moderation.SearchIndex
	scripts      *rollout.Scripts
	scorer       *scorer.Scorer
	webhooks     *webhook.Sender
	models       *models.Dispatcher
	localModel   *localmodel.Model // nil without models.local
	modelLatency modelLatency
	control      control.Client
	site         *site
	raids        *raid.Detector
	images       *images.Service
	life         context.Context // ends when the node stops
	stop         context.CancelFunc
	running      sync.WaitGroup
	revoked      *credentials.Revocations
	caught       chan struct{} // closed when the node has caught up for the first time, see caughtUp
	closing      sync.Once
	closeErr     error
}

// Open starts a node. When it returns, Serve may be called: query and the gateway have caught up, and on a node that is alone every shard
// leads. A node of a cluster may find shards without a leader, and query may take longer; it answers what it can.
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
	n = &Node{cfg: cfg, opts: opts, log: opts.Log, started: opts.Now().UTC(), mapChanged: make(chan struct{}, 1),
		news: make(chan struct{}, 1), toPlace: make(chan struct{}, 1), caught: make(chan struct{}),
		groups: map[shardKey]*group{}, gone: map[string][]float64{}, imageDecoder: opts.Memory.imageDecoder()}
	n.reports = membership.NewReports(opts.Now, n.members.Names)
	if cfg.ClusterMoveRate > 0 {
		n.pace = replica.NewPace(int64(cfg.ClusterMoveRate) * 1e6)
	}
	n.backups = newBackups(n)
	n.life, n.stop = context.WithCancel(context.Background())
	defer func() {
		if err != nil {
			_ = n.Close(context.Background())
		}
	}()
	if n.cfg.Data, err = filepath.Abs(cfg.Data); err != nil {
		return n, err
	}
	// The data directory's lock comes before everything else: two processes must not even look at one.
	if n.store, err = store.Open(n.storeOptions(n.cfg)); err != nil {
		return n, err
	}
	if err := n.sweepCopies(); err != nil { // now, because what follows may wait for a majority
		return n, err
	}
	if err := n.openCertificate(); err != nil {
		return n, err
	}
	n.openStartupListener()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	soon := ctx
	if !n.cfg.Clustered() { // a node of a cluster waits for the others as long as it takes
		soon, cancel = context.WithTimeout(ctx, startTimeout)
		defer cancel()
	}
	if err := n.identify(soon); err != nil {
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
	if err := n.openTrace(soon); err != nil {
		return n, err
	}
	n.running.Go(func() { n.watchCertificates(n.life) })
	n.running.Go(func() { n.watchDisk(n.life) })
	n.running.Go(func() { n.manageMemory(n.life) })
	n.control = control.NewClient(n.sys)
	n.hashLists = hashlists.New(n.control, n.Format, n.log)
	if n.images, err = n.newImages(); err != nil {
		return n, err
	}
	n.jobs = n.newJobGuard()
	n.site = &site{control: n.control}
	n.raids = n.newRaidDetector()
	if err := n.openRules(); err != nil {
		return n, err
	}
	if n.models, err = n.newModelDispatcher(); err != nil {
		return n, err
	}
	if n.cfg.Clustered() {
		if err := n.connect(); err != nil { // before replicas: whoever opens one must reach the others
			return n, err
		}
		if err := n.probeRecovery(soon); err != nil { // before it votes
			return n, err
		}
		n.running.Go(func() { n.watchRecovery(n.life) })
		n.running.Go(func() { n.runReports(n.life) }) // before them, too: a node that nobody hears of gets no data
	}
	n.serveAdminSocket(n.life) // somebody may ask why the rest takes so long
	if err := n.openReplicas(soon, n.life); err != nil {
		return n, err
	}
	if err := n.startServices(soon, n.life); err != nil || n.opts.deliverOnly {
		return n, err
	}
	return n, n.serveable(ctx, n.life)
}

// identify finds out which cluster this node is of: by its data directory, or by founding or joining one.
func (n *Node) identify(ctx context.Context) error {
	cluster, err := certified(n.cfg)
	if err != nil {
		return err
	}
	if n.cfg.Clustered() {
		if err := n.openPeers(cluster); err != nil {
			return err
		}
	}
	r, found, err := readCluster(n.opts.FS, n.cfg.Data)
	if err != nil {
		return err
	}
	changed := false
	switch {
	case found:
		changed, err = r.complete(n.cfg, cluster)
	case len(n.cfg.ClusterJoin) > 0:
		var j domain.Joined
		if j, err = n.join(ctx); err == nil {
			n.members.Set(j.Map)
			r, changed = clusterRecord{Format: formatVersion, Shards: j.Map.Shards, Created: n.started, Cluster: j.Map.Cluster, Node: n.cfg.NodeID,
				Incarnation: j.Incarnation, Control: j.Control, Joining: true}, true
		}
	case foundsItself(n.cfg):
		r, changed = newCluster(n.cfg, cluster), true
	default:
		err = noCluster(n.cfg.Data)
	}
	if err != nil {
		return err
	}
	n.record, n.name, n.cfg.Shards = r, r.Node, r.Shards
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
	return store.Options{FS: n.opts.FS, Dir: cfg.Data, Services: names, Cache: int64(cfg.Cache) << 20,
		MemTable: uint64(cfg.MemTable) << 20, Patience: cfg.DiskTimeout, Fatal: n.opts.Fatal, Logger: n.log,
		MaxMemory: n.opts.Memory.maxStorage()}
}

// Serve answers HTTP on the listener until Close.
func (n *Node) Serve(ln net.Listener) error {
	if ln == n.opts.Listener {
		ln = n.startup
	}
	return n.gateway.Serve(ln)
}

// Ready implements gateway.Health: it says whether this node can serve: it has control, every replica that it votes
// with runs, it has caught up since its start, its disk answers, and its clock is right. A shard without a leader
// is another node's business, unless this one holds its only voter.
func (n *Node) Ready() (bool, any) {
	m, known := n.members.Current()
	leaderless, missing, own := []string{}, []string{}, 0
	for i := range m.Placements {
		p := &m.Placements[i]
		if n.lacks(p) {
			missing = append(missing, system.Name(p.Service, p.Shard))
		}
		sh := n.sys.Shard(p.Service, p.Shard)
		if sh == nil || p.Founding() || sh.Leader() != "" && (sh.Leader() != n.name || sh.Local() != nil && sh.Local().Leading()) {
			continue
		}
		leaderless = append(leaderless, system.Name(p.Service, p.Shard))
		if n.soleVoter(p) {
			own++
		}
	}
	parked, running := int64(0), n.replicas()
	for _, g := range running {
		parked += g.actor.Parked()
	}
	ahead := time.Duration(n.ahead.Load())
	complete := known && own == 0 && len(missing) == 0 && n.sys.Shard(control.Name, 0).Local() != nil
	ok := complete && !n.catchingUp() && !n.draining() && !n.store.Hangs() && ahead.Abs() < placement.ClockLimit
	return ok, map[string]any{"leaderless": leaderless, "missing": missing, "parkedEvents": parked,
		"replicas": len(running), "catchingUp": n.catchingUp(), "draining": n.draining(),
		"diskHangs": n.store.Hangs(), "diskFull": n.store.Full(), "clockAhead": ahead.Seconds()}
}

// lacks reports whether a replica with which this node votes does not run here. Until the map is known to be current it may be an old one.
func (n *Node) lacks(p *domain.Placement) bool {
	return n.current.Load() && n.replicaOf(shardKey{p.Service, p.Shard}) == nil &&
		slices.ContainsFunc(p.Replicas, func(r domain.ReplicaPlace) bool { return r.Node == n.name && r.Stage == domain.StageVoter })
}

// soleVoter reports whether a shard has no voter but this node's.
func (n *Node) soleVoter(p *domain.Placement) bool {
	for _, r := range p.Replicas {
		if r.Stage == domain.StageVoter && r.Node != n.name {
			return false
		}
	}
	return true
}

// Services returns the clients of the node's services, for the gateway and for whoever works on a data directory without HTTP.
func (n *Node) Services() gateway.Services {
	return gateway.Services{
		Posts: backpressure.Posts{PostService: posts.NewClient(n.sys), Throttle: n.throttle},
		Comments: backpressure.Comments{CommentService: comments.NewClient(n.sys), Throttle: n.throttle,
			SpaceOf: n.lists.SpaceOf},
		Users: n.users, Moderation: n.moderation, Profiles: n.lists, ProfileEdits: n.users, Bios: n.users,
		Pictures: n.users,
		Audit:    n.auditLog(), Images: n.images,
		Forum: n.lists, ReadMarkers: n.users, Factors: n.users, DeviceGrants: n.users,
		Pages: n.lists, PageLinks: posts.NewClient(n.sys),
		Passkeys: n.users, Logos: n.spaces, Sitemap: n.lists,
		Identities: n.users, MembershipMapper: n.spaces,
		Imports: n.control, ImportUndoer: n.background.ImportUndoer(), Jobs: n.jobs,
		Exports: exportSource{n.lists, n}, SpaceDeletion: n.spaces,
		AccountRestorer: n.users, SanctionRestorer: moderation.NewSanctions(n.sys, n.users),
		Sanctions: moderation.NewSanctions(n.sys, n.users), SanctionLists: n.lists,
		External: n.background.ExternalContent(),
		Follows:  n.lists, Notifications: n.users, NotificationQueue: n.users,
		Tickets: tickets.Triage{TicketService: tickets.NewClient(n.sys), History: n.lists}, Queue: n.lists,
		Plugins: n.rules, Query: n.lists,
		Mail: n.mail, Setup: n.setup, Cluster: n, Backups: n.backups, Backtests: n.backtests, Scorer: n.scorer,
		Suggestions: n.control, Spaces: n.spaces, Programs: n.apiKeys, Apps: n.control,
		Previews: n.previews, Explanations: n.explanations,
		Site: n.site, Webhooks: hooks.NewClient(n.sys), RuleEditor: rollout.NewEditor(n.spaces),
		HashLists: n.hashLists, ImageMatcher: n.hashLists,
		Policies: n.site, Strikes: n.moderation, Quality: n.moderation,
		CallerDecisions: n.moderation, Trials: n.moderation, Tuner: n.tuner, Investigations: n.searches,
		Raids: tickets.NewClient(n.sys), Models: n.models.Service, LocalModel: n.models.Service, Scripts: n.scripts,
		SpamTrainer: n.spamTraining, ThreadState: comments.NewClient(n.sys), Likes: n.lists,
		ImageDecoder: n.imageDecoder,
	}
}
