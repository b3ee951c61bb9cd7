package host

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/plugins/compile"
)

// Options configures a host. Every field is optional.
type Options struct {
	// Log receives failures and, at debug level, the rules' log lines. If nil, nothing is logged.
	Log *slog.Logger
	// Now is the clock for logs and circuit breakers. Rules and deadlines never use it. The default is time.Now.
	Now func() time.Time
	// Node is this node's name in usage reports and logs.
	Node string
	// Usual holds the default limits of a rule. Zero fields take the built-in defaults.
	Usual domain.RuleLimits
	// Most holds the highest limits that a rule can be given. Zero fields take the built-in maximums.
	Most domain.RuleLimits
	// Compiler compiles modules in a child process. If nil, they are compiled in this process.
	Compiler *compile.Compiler
	// CodeCache is a directory in which hosts without a Compiler share machine code. It may be empty.
	CodeCache string
	// GoldenCache lets the hosts of a test process share golden test results. It is nil in a server.
	GoldenCache *GoldenCache
	// Tripped is called when a version's circuit breaker trips. It runs on the judge's goroutine, and must not block.
	Tripped func(domain.RuleTrip)
	// PoolMemory limits the idle instances of scripts and of spaces' rules, in bytes. It also sets how many calls can
	// grow their memory by megabytes at the same time. 0 is no limit.
	PoolMemory int64
	// ImageDir returns the directory for the files through which a large script's instances share their memory, or ""
	// while the disk is too full. If nil, each instance has a memory of its own.
	ImageDir func() string
}

func (o Options) withDefaults() Options {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Tripped == nil {
		o.Tripped = func(domain.RuleTrip) {}
	}
	o.Usual = fillLimits(o.Usual, defaultLimits())
	o.Most = fillLimits(o.Most, maxLimits())
	return o
}

// Host is the rule engine of a node. It is safe for concurrent use.
type Host struct {
	source domain.ModuleSource
	opts   Options
	began  time.Time
	logs   *ruleLogs
	usage  *usageTracker

	liveInstances atomic.Int64 // started and not yet closed
	instanceBytes atomic.Int64 // their memory in the Go heap after initialization
	nextImage     atomic.Int64 // the reading of clock before which no image is written
	loading       sync.Mutex   // held while a rule loads, so that a module is not compiled twice concurrently
	matching      sync.Mutex   // held while a sharedMatcher is looked up or built
	goldenResults goldenResults
	pool          *instancePool
	growthTurns   growthTurns
	largeTests    *sync.Mutex // see takeMemoryTurn

	mu            sync.Mutex
	closed        bool                        // held: mu
	versions      map[versionKey]*version     // held: mu
	rules         map[ruleKey]*loadedRule     // held: mu
	prepared      [2]map[*loadedRule]struct{} // held: mu; the rules of the latest prepared set and of the standby
	matcher       *sharedMatcher              // held: mu; keeps that of prepared[0] in memory
	pooled        []*poolEntry                // held: mu; keeps the pooled instances of prepared[0]
	latest        uint64                      // held: mu; the generation of prepared[0]
	currentJudges map[*judge]struct{}         // held: mu; the newest judge of each shard
	spares        spareInstances              // held: mu; idle instances for prepared[0]
}

var (
	_ domain.RuleEngine  = (*Host)(nil)
	_ domain.RuleConsole = (*Host)(nil)
	_ domain.Replayer    = (*Host)(nil)
)

// New returns a host that takes modules from source, which must verify what it reads from storage against its digest.
func New(source domain.ModuleSource, opts Options) *Host {
	h := &Host{
		source:        source,
		opts:          opts.withDefaults(),
		began:         time.Now(),
		versions:      map[versionKey]*version{},
		rules:         map[ruleKey]*loadedRule{},
		currentJudges: map[*judge]struct{}{},
		goldenResults: goldenResults{done: map[domain.Digest]goldenResult{}},
	}
	h.growthTurns = newGrowthTurns(&h.opts)
	h.pool = newInstancePool(opts.PoolMemory)
	h.largeTests = new(sync.Mutex)
	h.logs = newRuleLogs(h.opts.Log)
	h.usage = &usageTracker{host: h, accounts: map[accountKey]*account{}}
	return h
}

// clock returns the monotonic time since the host was created, in ns. It costs half as much as [time.Now].
func (h *Host) clock() int64 { return int64(time.Since(h.began)) }

// Prepare implements domain.RuleEngine. It tests and loads the set, and starts the instances that open judges need to
// switch to it. The previously prepared set stays loaded as a standby, unless it has the same generation. Older ones
// are freed once no judge uses them. After an error, the prepared sets are unchanged.
func (h *Host) Prepare(ctx context.Context, set domain.RuleSet) error {
	const op = "host.Prepare"
	if running := slices.DeleteFunc(slices.Clone(set.Rules), isIdle); len(running) > domain.MaxRules {
		return domain.Wrap(op, invalid("A rule set can have at most %d rules.", domain.MaxRules))
	}
	if err := h.Prove(ctx, set); err != nil {
		return domain.Wrap(op, err)
	}

	v := words.Newest
	versions, err := h.acquire(ctx, set, v)
	if err != nil {
		return domain.Wrap(op, err)
	}

	trial := set
	trial.Generation = 0
	j, err := newJudge(h, trial, versions, judgeOptions{words: v}) // checks that every guest accepts its configuration
	if err != nil {
		h.release(versions)
		return domain.Wrap(op, err)
	}

	spares := h.startSpares(ctx, j)
	pooled := j.retainPooled()
	j.closeRunners()
	h.installPrepared(set.Generation, versions, j, spares, pooled)
	return nil
}

func isIdle(r domain.Rule) bool { return r.Idle() }

// ruleError turns err into an Invalid error that names the rule. Domain errors other than Invalid and NotFound are not
// the rule's fault, and are returned unchanged.
func ruleError(rule *domain.Rule, err error) error {
	msg := err.Error()
	if e, ok := err.(*domain.Error); ok {
		if e.Kind != domain.Invalid && e.Kind != domain.NotFound {
			return err
		}
		msg = e.Msg
	}
	return &domain.Error{Kind: domain.Invalid, Msg: "The rule " + rule.Name + " cannot be used: " + msg, Err: err}
}

// Open implements domain.RuleEngine. It loads the set if it was not prepared, but runs no golden tests. Generation 0
// marks a trial, whose calls are not counted in the usage and cannot trip a circuit breaker.
func (h *Host) Open(ctx context.Context, set domain.RuleSet) (domain.Judge, error) {
	j, err := h.open(ctx, set, judgeOptions{words: words.Newest})
	if err != nil {
		return nil, domain.Wrap("host.Open", err)
	}
	return j, nil
}

// open loads a rule set and returns a judge for it. Unless the generation is 0, the new judge takes its predecessor's
// place in currentJudges. The predecessor stays open and usable, but may lose instances even if open fails.
func (h *Host) open(ctx context.Context, set domain.RuleSet, opts judgeOptions) (*judge, error) {
	versions, err := h.acquire(ctx, set, opts.words)
	if err != nil {
		return nil, err
	}
	j, err := newJudge(h, set, versions, opts)
	if err != nil {
		h.release(versions)
		return nil, err
	}
	if set.Generation != 0 {
		h.replaceCurrentJudge(opts.predecessor, j)
	}
	return j, nil
}

// InstanceMemory returns the bytes of guest memory in the Go heap that the live instances started with.
func (h *Host) InstanceMemory() int64 { return h.instanceBytes.Load() }

// Holds returns the numbers of loaded versions and of live instances.
func (h *Host) Holds() (versions, instances int) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return len(h.versions), int(h.liveInstances.Load())
}

// Close frees everything that no judge uses. The rest is freed when the judges are closed. The host must not be used
// afterward.
func (h *Host) Close() {
	h.mu.Lock()
	h.closed = true
	var unused []*version
	for i := range h.prepared {
		unused = append(unused, h.unrefAll(h.prepared[i])...)
		h.prepared[i] = nil
	}
	h.matcher = nil
	pooled := h.pooled
	h.pooled = nil
	surplus := h.restockSpares(nil, nil)
	h.mu.Unlock()
	h.pool.release(pooled...)
	closeInstances(surplus)
	closeVersions(unused)
}
