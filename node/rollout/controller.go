// Package rollout takes a plugin version from upload to production: it validates and compiles the module, prepares it on
// every node, activates it on the moderation shards, watches canaries, quarantines versions that fail, upgrades the
// built-in rules and runs backtests. The control service stores the state; this package drives the changes.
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
)

// reconcileEvery is how often the moderation shards' generations are compared with control's.
const reconcileEvery = 2 * time.Second

// Controller brings rule sets from the control service to the moderation shards. It validates and prepares a rule set
// before it is committed, and then moves every shard to the new generation.
type Controller struct {
	control    control.Client
	moderation moderation.Client
	engine     domain.RuleEngine
	policy     control.Policy
	moduleSize int // bytes of an uploaded module
	shards     int
	log        *slog.Logger
	others     func(ctx context.Context, set domain.RuleSet) // lets the other nodes prepare a set; returns when they have, or after a while
	leads      func() bool                                   // whether this node leads control
	format     func() int                                    // the cluster's, as far as this node knows
	now        func() time.Time
	console    domain.RuleConsole // of this node
	usage      func(ctx context.Context) []domain.RuleUsage
	logs       func(ctx context.Context, rule string, limit int) []domain.RuleLog
	user       func(ctx context.Context, id domain.ID) (domain.User, error)
	mu         sync.Mutex // one change at a time on this node; between nodes control decides
	jobs       domain.JobGuard
	uploads    uploads
	trips      trips
	canaries   canaries
	seeded     atomic.Bool  // the built-in rules are there
	seedAgain  atomic.Int64 // the cluster format that a postponed built-in rule waits for; 0: none
	late       uint64       // the generation in which what waited for rules in quarantine was judged

	requests     cancelable
	cancelOthers func(key string)

	readyMu    sync.Mutex
	generation uint64 // of the newest committed set that is prepared here
	failed     uint64 // a newer one that could not be; 0: none
	failure    string // why
}

var _ domain.PluginService = (*Controller)(nil)

// Options are what a [Controller] needs from its node.
type Options struct {
	Control    control.Client
	Moderation moderation.Client
	Engine     domain.RuleEngine
	Console    domain.RuleConsole
	Jobs       domain.JobGuard
	Policy     control.Policy
	ModuleSize int // limit for an uploaded module, in bytes
	Shards     int
	Log        *slog.Logger
	Now        func() time.Time
	Leads      func() bool // reports whether this node leads the control service
	Format     func() int  // returns the cluster format, as far as this node knows it

	// PrepareOthers asks the other nodes to prepare a rule set, and returns when they have or after a timeout.
	PrepareOthers func(ctx context.Context, set domain.RuleSet)
	// CancelOthers calls [Controller.CancelRequests] on the other nodes. It may be nil.
	CancelOthers func(key string)
	// Usage and Logs collect from all nodes.
	Usage func(ctx context.Context) []domain.RuleUsage
	Logs  func(ctx context.Context, rule string, limit int) []domain.RuleLog
	// User reads an account from the read model.
	User func(ctx context.Context, id domain.ID) (domain.User, error)
}

// New returns a controller. Its background work starts with [Controller.Run] and [Controller.RunQuarantine].
func New(o Options) *Controller {
	return &Controller{control: o.Control, moderation: o.Moderation, engine: o.Engine, console: o.Console,
		policy: o.Policy, moduleSize: o.ModuleSize, shards: o.Shards, log: o.Log, now: o.Now, leads: o.Leads,
		format: o.Format, others: o.PrepareOthers, usage: o.Usage, logs: o.Logs, user: o.User, jobs: o.Jobs,
		cancelOthers: o.CancelOthers}
}

// System is the principal of changes that the server makes on its own.
var System = domain.Principal{Name: "system", Roles: domain.RoleUser | domain.RoleOperator}

// distribute moves every moderation shard to a set that is committed.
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

// Reconcile moves shards that lag behind control, such as after a crash between a change's commit and its distribution, and ends what only
// waited for that, or for a time.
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
	if m.platform() != nil {
		return nil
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

// prepareChanged prepares the set that is going to replace another one here and on all nodes that are alive, unless it is the same.
func (m *Controller) prepareChanged(ctx context.Context, set, next domain.RuleSet) error {
	if next.Generation == set.Generation {
		return nil
	}
	if err := m.checkChange(ctx, domain.FirstSpace, &set, &next); err != nil {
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

// spread moves all shards to a committed set, if one is behind it.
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
	return errors.Join(m.engine.Prepare(ctx, set), m.distribute(ctx, set)) // this node may lead control, and no shard that judges
}

// Establish registers the built-in rules, and brings every shard to the present set.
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

// Run prepares what control has committed, and reconciles, until ctx ends.
func (m *Controller) Run(ctx context.Context) {
	t := time.NewTicker(reconcileEvery)
	defer t.Stop()
	led, all := false, false
	var side sync.WaitGroup
	defer side.Wait()
	var busy atomic.Bool // with uploads: compiling and probing take longer than anything else here may wait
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
			all, led = all || !led, true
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

// lead does what control's leader does about the rules, now and then. What fails is tried again.
func (m *Controller) lead(ctx context.Context) {
	for _, job := range []struct {
		what string
		do   func(context.Context) error
	}{
		{"failed to distribute the rule set to all shards", m.Reconcile},
		{"failed to register built-in rules", m.seed},
		{"failed to remove unsigned versions from rules", m.withdraw},
		{"failed to check canaries", m.watchCanaries},
		{"failed to re-evaluate content held by quarantined rules", m.judgeLate},
		{"failed to clean up abandoned uploads", m.sweepUploads},
	} {
		err := job.do(ctx)
		switch {
		case err == nil || ctx.Err() != nil:
		case domain.KindOf(err) == domain.Unavailable: // a shard has no leader, which others say
			m.log.Debug(job.what, "error", err)
		default:
			m.log.Error(job.what, "error", err)
		}
	}
}

// PrepareKnown prepares the rule set that this node knows of, if it has not. What fails is tried again, and reported.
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

// note keeps what became of preparing a generation, and reports whether it is not the failure that was noted before.
func (m *Controller) note(generation uint64, err error) (news bool) {
	m.readyMu.Lock()
	defer m.readyMu.Unlock()
	switch {
	case err != nil:
		news = m.failed != generation
		m.failed, m.failure = generation, because(err)
	case generation > m.generation:
		m.generation, m.failed, m.failure = generation, 0, ""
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

// platform returns why nothing can be done yet that programs of the first format do not know, nil if it can.
func (m *Controller) platform() error {
	return domain.NeedsFormat(m.format(), domain.PlatformFormat)
}
