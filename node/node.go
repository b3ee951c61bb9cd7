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
//   - Data below [domain.FloorFormat] is raised before any replica but control's opens; see package migrate.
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
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/actors/query"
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
	"ticketing/node/migrate"
	"ticketing/node/models"
	"ticketing/node/ownership"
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
	links        membership.Links
	settings     domain.SettingsReport // without LocalImages
	disk         measured
	full         atomic.Pointer[[]shardKey] // shards that lack disk space for writes; only in a cluster
	clockOffset  atomic.Int64               // this node's clock offset from the majority, in ns
	refused      onceAMinute                // limits the log messages about failed joins and raises
	lag          lagMonitor

	groupsMu sync.Mutex
	groups   map[shardKey]*group  // guarded by groupsMu
	gone     map[string][]float64 // guarded by groupsMu; counters of closed replicas, by service

	host          *host.Host
	rules         *rollout.Controller
	moderation    moderation.Client
	users         users.Client
	query         *query.Projection // replaced by installQuery; see withQuery
	readModel     *servedModel      // serves reads from query
	readModelOpen atomic.Bool       // readModel is set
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
	ownership     *ownership.Guard
	ownershipOpen atomic.Bool // ownership has all its destinations
	health        *health.Monitor
	jobs          *jobs.Guard
	background    *jobs.Runner
	migrations    *migrate.Jobs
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
	siteProfiles  *moderation.SiteProfiles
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

func (o Options) withDefaults() Options {
	if o.FS == nil {
		o.FS = vfs.Default
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.rest == nil {
		o.rest = (*Node)(nil).pause
	}
	if o.patience == 0 {
		o.patience = catchUpTimeout
	}
	o.Log = logredact.Logger(o.Log)
	return o
}

// newNode returns a node that has opened nothing yet.
func newNode(cfg config.Config, opts Options) *Node {
	n := &Node{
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
	return n
}

// Serve serves HTTP on the listener until Close.
func (n *Node) Serve(ln net.Listener) error {
	if ln == n.opts.Listener {
		ln = n.startup
	}
	return n.gateway.Serve(ln)
}
