package rollout

import (
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"runtime/debug"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/plugins/backtest"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
)

const (
	claimEvery  = time.Second // how often the queue is polled
	saveEvery   = time.Second // the minimum interval between checkpoints
	reportEvery = time.Second // how often a run reports progress, and learns whether it was canceled
)

// Backtests evaluates candidate rules on stored content. The leader of control runs one backtest at a time, and
// checkpoints at slot boundaries. Rule state starts empty in each slot, so resuming from a checkpoint, after a restart
// or on a new leader, gives the same result.
type Backtests struct {
	control    control.Client
	moderation moderation.Client
	host       *host.Host
	rules      *Controller
	policy     control.Policy
	leads      func() bool // whether this node leads control
	log        *slog.Logger
	now        func() time.Time
	pause      func(context.Context, time.Duration)
	name       string        // identifies this process in claims
	asked      chan struct{} // signals a new backtest; capacity 1
}

var _ domain.BacktestService = (*Backtests)(nil)

// NewBacktests returns the backtest runner of a node. A run calls pause to stay within its share of the CPU.
func NewBacktests(c *Controller, h *host.Host, node string, pause func(context.Context, time.Duration)) *Backtests {
	return &Backtests{
		control:    c.control,
		moderation: c.moderation,
		host:       h,
		rules:      c,
		policy:     c.policy,
		leads:      c.leads,
		log:        c.log,
		now:        c.now,
		pause:      pause,
		name:       node + " " + rand.Text(),
		asked:      make(chan struct{}, 1),
	}
}

// StartBacktest implements domain.BacktestService. The configuration defaults to the rule's current one, or else to
// that of the built-in rule. The kinds default to the rule's.
func (b *Backtests) StartBacktest(ctx context.Context, c domain.StartBacktest) (domain.Backtest, error) {
	const op = "node.StartBacktest"
	if !c.By.Operates(c.Space) {
		return domain.Backtest{}, domain.Errorf(domain.Forbidden, "Only an operator may backtest a rule.")
	}
	scope := ruleScope(b.rules)
	if c.Space != domain.FirstSpace {
		scope = spaceRules{Controller: b.rules, slug: c.Space}
	}
	set, err := scope.RuleSet(ctx)
	if err != nil {
		return domain.Backtest{}, domain.Wrap(op, err)
	}
	rule := ruleOf(&set, c.Rule)
	complete(&c, rule)
	if c.Config, err = b.rules.pinLists(ctx, c.Space, c.Rule, c.Config); err == nil {
		err = b.rules.checkConditions(ctx, c.Space, &rule, domain.Candidate{Digest: c.Digest, Config: c.Config})
	}
	if err != nil {
		return domain.Backtest{}, domain.Wrap(op, err)
	}
	candidate := domain.Backtest{Rule: c.Rule, Digest: c.Digest, Config: c.Config, Space: c.Space, Limits: c.Limits}
	j, err := b.OpenCandidate(ctx, &candidate)
	if err != nil {
		return domain.Backtest{}, domain.Wrap(op, err)
	}
	j.Close()
	t, err := b.control.StartBacktest(ctx, c)
	if err != nil {
		return t, domain.Wrap(op, err)
	}
	b.look()
	return t, nil
}

// complete fills in a backtest's default configuration and kinds, and records where the configuration came from. The
// rule need not exist yet.
func complete(c *domain.StartBacktest, r domain.Rule) {
	switch own := rules.ConfigOf(c.Digest); {
	case c.Config != nil:
		c.ConfigFrom = domain.ConfigGiven
	case !r.Active.IsZero() || len(r.Config) > 0:
		c.Config = r.Config
		c.ConfigFrom = domain.ConfigOfRule
	case own != nil:
		c.Config = own
		c.ConfigFrom = domain.ConfigBuiltin
	default:
		c.ConfigFrom = domain.ConfigNone
	}
	if c.Kinds == nil {
		c.Kinds = r.Scope
	}
}

// Backtests implements domain.BacktestService.
func (b *Backtests) Backtests(ctx context.Context, limit int) ([]domain.Backtest, error) {
	return b.control.Backtests(ctx, limit)
}

// Backtest implements domain.BacktestService.
func (b *Backtests) Backtest(ctx context.Context, id domain.ID) (domain.Backtest, error) {
	t, err := b.control.Backtest(ctx, id)
	if err != nil || t.Report == nil {
		return t, err
	}
	t.Report = new(backtest.Clone(t.Report))
	return t, b.moderation.LoadExcerpts(ctx, t.Space, moderation.BacktestSamples(t.Report), backtest.SampleBytes)
}

// CancelBacktest implements domain.BacktestService.
func (b *Backtests) CancelBacktest(ctx context.Context, by domain.Principal, id domain.ID) (domain.Backtest, error) {
	return b.control.CancelBacktest(ctx, by, id)
}

// OpenCandidate loads the candidate as a single rule that evaluates every item, with the default failure policy. It
// has the rule's limits, unless the backtest has its own.
func (b *Backtests) OpenCandidate(ctx context.Context, t *domain.Backtest) (domain.Judge, error) {
	rule := domain.Rule{Name: t.Rule, Active: t.Digest, Version: t.Version, Config: t.Config}
	versions, err := b.rules.Plugins(ctx)
	if err != nil {
		return nil, err
	}
	for i := range versions {
		if v := &versions[i]; v.Name == t.Rule && v.Digest == t.Digest {
			if err := b.policy.Testable(v); err != nil { // the signature policy or the keys may have changed
				return nil, err
			}
			rule.Trusted = v.Builtin
		}
	}
	if t.Space != domain.FirstSpace {
		rule.Name, rule.Limits = domain.SpaceRuleName(t.Space, t.Rule), spaceLimits(&rule)
		if err := (spaceRules{Controller: b.rules}).affords(ctx, rule); err != nil {
			return nil, err
		}
		return b.host.OpenUnlogged(ctx, rule)
	}
	set, err := b.rules.RuleSet(ctx)
	if err != nil {
		return nil, err
	}
	for i := range set.Rules {
		if r := &set.Rules[i]; r.Name == t.Rule {
			rule.Limits = r.Limits
		}
	}
	if t.Limits != nil {
		rule.Limits = *t.Limits
	}
	return b.host.OpenUnlogged(ctx, rule)
}

// Run runs the queued backtests while this node leads control, until ctx ends.
func (b *Backtests) Run(ctx context.Context) {
	look := time.NewTicker(claimEvery)
	defer look.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-look.C: // the backtest may have been queued through another node
		case <-b.asked:
		}
		if !b.leads() || !b.control.BacktestsWait() {
			continue
		}
		t, ok, err := b.control.ClaimBacktest(ctx, b.name)
		if err == nil && ok {
			err = b.guarded(ctx, &t)
		}
		if err != nil && ctx.Err() == nil {
			b.log.Warn("backtest interrupted", "backtest", t.ID, "error", err)
		} else if ok {
			b.look() // more may be queued
		}
	}
}

// look wakes Run, so that it checks the queue at once.
func (b *Backtests) look() {
	select {
	case b.asked <- struct{}{}:
	default:
	}
}

// errOver ends a run whose backtest was canceled, or claimed by another node.
var errOver = errors.New("the backtest is no longer running on this node")

// guarded runs a backtest, or fails it if it was interrupted too often.
func (b *Backtests) guarded(ctx context.Context, t *domain.Backtest) error {
	job := domain.Job{ID: "backtest-" + t.ID.String(), Name: "Backtest " + t.ID.String()}
	return b.rules.jobs.RunJob(ctx, job, func(progress func(uint64)) error { return b.work(ctx, t, progress) },
		func(cause string) error { return b.fail(ctx, t, cause+" Start a new backtest to try again.") })
}

// work runs one backtest to completion. After a transient error, such as a lost leadership, the backtest stays at its
// checkpoint to be claimed again. An error in the candidate or in the stored data fails it.
func (b *Backtests) work(ctx context.Context, t *domain.Backtest, progress func(uint64)) (err error) {
	defer func() {
		if p := recover(); p != nil { // a bug in a run must not crash the node
			b.log.Error("backtest panicked", "backtest", t.ID, "panic", p, "stack", string(debug.Stack()))
			err = b.fail(ctx, t, "It hit a fault of the server.")
		}
	}()
	judge, err := b.OpenCandidate(ctx, t)
	switch domain.KindOf(err) {
	case domain.OK:
	case domain.Unavailable:
		return err
	default:
		return b.fail(ctx, t, message(err))
	}
	defer judge.Close()
	r, err := b.resume(ctx, t, judge)
	if err != nil {
		return err
	}
	r.progress = progress
	err = r.all(ctx)
	if errors.Is(err, errOver) || domain.KindOf(err) == domain.Conflict {
		return nil
	}
	return err
}

// message returns an error's text for users.
func message(err error) string {
	if e := new(domain.Error); errors.As(err, &e) && e.Msg != "" {
		return e.Msg
	}
	return "It hit a fault of the server."
}

func (b *Backtests) fail(ctx context.Context, t *domain.Backtest, why string) error {
	_, err := b.control.SaveBacktest(ctx, control.BacktestSave{
		Backtest: t.ID,
		Runner:   b.name,
		State:    domain.BacktestFailed,
		Done:     t.Done,
		Total:    t.Total,
		Report:   t.Report,
		Why:      why,
	})
	return err
}
