// Package rollout takes a plugin version from upload to production. It validates and compiles the module, prepares it
// on every node, activates it on the moderation shards, watches canaries, quarantines versions that fail and upgrades
// the built-in rules. It also tries candidates before activation, in previews, backtests and script trials.
//
// The control service is the source of truth, and each change gives the server's rule set a new generation. A change
// has three phases: prepare the set on the live nodes, commit it in control, and distribute it to the moderation
// shards. A set that cannot be prepared is not committed. Distribution is idempotent, and the leader of control repeats
// it in a reconciliation loop, so a crash after the commit only delays the change.
package rollout

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/node/replay"
)

// reconcileEvery is how often the moderation shards' generations are compared with control's.
const reconcileEvery = 2 * time.Second

// Controller rolls out rule sets from the control service to the moderation shards. It validates and prepares a rule
// set before the commit, and then moves every shard to the new generation.
type Controller struct {
	control    control.Client
	registry   registry // control, except in a dry run
	moderation moderation.Client
	engine     domain.RuleEngine
	policy     control.Policy
	moduleSize int   // maximum size of an uploaded module, in bytes
	listMemory int64 // see Options.ListMemory
	shards     int
	log        *slog.Logger
	others     func(ctx context.Context, set domain.RuleSet) // see Options.PrepareOthers
	leads      func() bool                                   // whether this node leads control
	now        func() time.Time
	console    console // this node's rule console
	usage      func(ctx context.Context) []domain.RuleUsage
	logs       func(ctx context.Context, rule string, limit int) []domain.RuleLog
	accounts   replay.Accounts
	isPage     func(post domain.ID) bool
	mu         sync.Mutex // serializes this node's changes; control orders those of different nodes
	jobs       domain.JobGuard
	uploads    uploads
	trips      trips
	canaries   canaries
	seeded     atomic.Bool // the built-in rules are registered
	late       uint64      // the last generation for which reevaluateHeld has finished

	// listMu serializes this node's saves of lists, and its changes in spaces that use lists. Each is then checked
	// against the memory of the others, and does not evict their uploads. It is locked before mu.
	listMu    sync.Mutex
	listSizes atomic.Value // of the last measurement; a listSizes that is not modified

	readyMu    sync.Mutex
	generation uint64 // of the newest committed set that is prepared here
	failed     uint64 // a newer generation that could not be prepared, or 0
	failure    string // the error for that generation
}

var _ domain.PluginService = (*Controller)(nil)

// A console is the rule console of a plugin host.
type console interface {
	domain.RuleConsole
	PoolMemory() int64
	LacksDiskForImages() bool
	ScriptMemory(d domain.Digest) int64
}

// Options are what a [Controller] needs from its node.
type Options struct {
	Control    control.Client
	Moderation moderation.Client
	Engine     domain.RuleEngine
	Console    console
	Jobs       domain.JobGuard
	Accounts   replay.Accounts
	Policy     control.Policy
	ModuleSize int   // limit for an uploaded module, in bytes
	ListMemory int64 // limit for the stored lists of running rules, in bytes of memory; 0 is none
	Shards     int
	Log        *slog.Logger
	Now        func() time.Time
	Leads      func() bool // reports whether this node leads the control service
	// IsPage is as in [domain.PageLinkQuery].
	IsPage func(post domain.ID) bool

	// PrepareOthers asks the other nodes to prepare a rule set, and returns when they have or after a timeout.
	PrepareOthers func(ctx context.Context, set domain.RuleSet)
	// Usage and Logs collect from all nodes.
	Usage func(ctx context.Context) []domain.RuleUsage
	Logs  func(ctx context.Context, rule string, limit int) []domain.RuleLog
}

// New returns a controller. Its background work starts with [Controller.Run] and [Controller.RunQuarantine].
func New(o Options) *Controller {
	return &Controller{
		control:    o.Control,
		moderation: o.Moderation,
		engine:     o.Engine,
		console:    o.Console,
		policy:     o.Policy,
		moduleSize: o.ModuleSize,
		listMemory: o.ListMemory,
		isPage:     o.IsPage,
		shards:     o.Shards,
		log:        o.Log,
		now:        o.Now,
		leads:      o.Leads,
		others:     o.PrepareOthers,
		usage:      o.Usage,
		logs:       o.Logs,
		accounts:   o.Accounts,
		jobs:       o.Jobs,
		registry:   o.Control,
	}
}

// System is the principal of changes that the server makes on its own.
var System = domain.Principal{Name: "system", Roles: domain.RoleUser | domain.RoleOperator}

// distribute moves every moderation shard to a committed rule set.
func (m *Controller) distribute(ctx context.Context, set domain.RuleSet) error {
	var wg sync.WaitGroup
	errs := make([]error, m.shards)
	for i := range m.shards {
		wg.Go(func() { _, errs[i] = m.moderation.TakeGeneration(ctx, i, m.shards, set) })
	}
	wg.Wait()
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

// Reconcile updates shards that lag behind control, as after a crash between a change's commit and its distribution. It
// then commits the transitions that were waiting for those shards or for a deadline, such as the end of a suspension.
func (m *Controller) Reconcile(ctx context.Context) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	set, err := m.control.RuleSet(ctx)
	if err != nil {
		return err
	}
	if err := m.spread(ctx, set); err != nil {
		return err
	}
	versions, err := m.control.Versions(ctx)
	if err != nil {
		return err
	}
	now := m.now().UTC().Truncate(time.Millisecond)
	next, due := m.policy.Settled(versions, set, now)
	if !due {
		return nil
	}
	if err := m.prepareChanged(ctx, set, next); err != nil {
		m.log.Warn("failed to prepare suspended rule; it stays suspended", "error", err)
		return nil
	}
	settled, err := m.control.Settle(ctx, control.Settle{Meta: domain.Meta{At: now}, Generation: set.Generation})
	if err != nil || settled.Generation == set.Generation {
		return err
	}
	return m.spread(ctx, settled)
}

// prepareChanged validates the next rule set and prepares it on all live nodes, unless its generation is unchanged.
func (m *Controller) prepareChanged(ctx context.Context, set, next domain.RuleSet) error {
	if next.Generation == set.Generation {
		return nil
	}
	if err := m.checkChange(ctx, domain.FirstSpace, &set, &next); err != nil {
		return err
	}
	if err := m.checkListMemory(ctx, domain.FirstSpace, set.Rules, next.Rules); err != nil {
		return err
	}
	if err := m.runInlineTests(ctx, &set, &next); err != nil {
		return err
	}
	if err := m.engine.Prepare(ctx, next); err != nil {
		return err
	}
	m.others(ctx, next)
	return nil
}

// spread distributes a committed rule set if any shard has an older generation.
func (m *Controller) spread(ctx context.Context, set domain.RuleSet) error {
	behind := false
	for i := range m.shards {
		g, err := m.moderation.Generation(ctx, i, m.shards)
		if err != nil {
			return err
		}
		behind = behind || g < set.Generation
	}
	if !behind {
		return nil
	}

	// The control leader may lead no moderation shard, so the shards get the set even if it fails to load here.
	prepareErr := m.engine.Prepare(ctx, set)
	return errors.Join(prepareErr, m.distribute(ctx, set))
}

// Establish registers the built-in rules, and brings every shard to the current rule set.
func (m *Controller) Establish(ctx context.Context) error {
	if err := m.seed(ctx); err != nil {
		return err
	}
	if err := m.withdraw(ctx); err != nil {
		return fmt.Errorf("unsigned versions: %w", err)
	}
	if err := m.Reconcile(ctx); err != nil {
		return fmt.Errorf("rule set: %w", err)
	}
	return nil
}

// Run prepares newly committed rule sets until ctx ends. On the leader of control, it also runs the reconciliation loop
// and resumes interrupted uploads.
func (m *Controller) Run(ctx context.Context) {
	t := time.NewTicker(reconcileEvery)
	defer t.Stop()
	led := false
	all := false
	var side sync.WaitGroup
	defer side.Wait()
	var busy atomic.Bool // uploads are resumed in the background, because compiling would block the loop
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
			m.PrepareKnown(ctx)
			if !m.leads() {
				led = false
				m.canaries.forget()
				continue
			}
			m.lead(ctx)
			all = all || !led
			led = true
			if !busy.CompareAndSwap(false, true) {
				continue
			}
			every := all
			side.Go(func() {
				defer busy.Store(false)
				if err := m.ResumeUploads(ctx, every); err != nil && ctx.Err() == nil {
					m.log.Error("failed to finish interrupted uploads", "error", err)
				}
			})
			all = false
		}
	}
}

// lead runs one round of the leader's periodic tasks. A task that fails is retried in the next round.
func (m *Controller) lead(ctx context.Context) {
	for _, job := range []struct {
		what string
		do   func(context.Context) error
	}{
		{"failed to distribute the rule set to all shards", m.Reconcile},
		{"failed to register built-in rules", m.seed},
		{"failed to remove unsigned versions from rules", m.withdraw},
		{"failed to check canaries", m.watchCanaries},
		{"failed to re-evaluate content held by quarantined rules", m.reevaluateHeld},
		{"failed to clean up abandoned uploads", m.sweepUploads},
	} {
		err := job.do(ctx)
		switch {
		case err == nil || ctx.Err() != nil:
		case domain.KindOf(err) == domain.Unavailable: // a shard has no leader, which is logged elsewhere
			m.log.Debug(job.what, "error", err)
		default:
			m.log.Error(job.what, "error", err)
		}
	}
}

// PrepareKnown prepares the rule set in the local replica of control, unless that is already done. A failure is logged
// once per generation, and the next call retries.
func (m *Controller) PrepareKnown(ctx context.Context) {
	set, err := m.control.Known()
	news := true
	if have, _ := m.Prepared(); err == nil && have < set.Generation {
		err = m.engine.Prepare(ctx, set)
		news = m.note(set.Generation, err)
	}
	if err != nil && news && ctx.Err() == nil {
		m.log.Error("failed to prepare rules; retrying", "generation", set.Generation, "error", err)
	}
}

// note records the result of preparing a generation. It reports false for a repeated failure or an old generation.
func (m *Controller) note(generation uint64, err error) (news bool) {
	m.readyMu.Lock()
	defer m.readyMu.Unlock()
	switch {
	case err != nil:
		news = m.failed != generation
		m.failed, m.failure = generation, because(err)
	case generation > m.generation:
		m.generation = generation
		m.failed = 0
		m.failure = ""
		news = true
	}
	return news
}

// Prepared returns the generation that this node has prepared, and why it could not prepare a newer one.
func (m *Controller) Prepared() (generation uint64, failure string) {
	m.readyMu.Lock()
	defer m.readyMu.Unlock()
	return m.generation, m.failure
}
