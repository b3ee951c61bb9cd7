package rollout

import (
	"context"
	"slices"
	"sync"

	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/host"
)

// Deployments implements [domain.DeploymentService]. Dry runs use the node that received the request.
type Deployments struct {
	spaces   Spaces
	host     *host.Host
	pool     *workers.Pool
	requests *workers.Requests

	// A dry run holds one of these, because it keeps modules and content in memory. There are two, so that the
	// operators of a space cannot block those of the server.
	serverTurn, spaceTurn sync.Mutex
	// Pages have their own turns, for which they wait, so that a moderator who types cannot fail a deployment.
	serverPages, spacePages chan struct{}
	shown                   impactCache
}

var _ domain.DeploymentService = (*Deployments)(nil)

// NewDeployments returns a node's deployment service. Proposed rules run in sandboxes of the given host.
func NewDeployments(s Spaces, h *host.Host, pool *workers.Pool, requests *workers.Requests) *Deployments {
	return &Deployments{
		spaces:      s,
		host:        h,
		pool:        pool,
		requests:    requests,
		serverPages: make(chan struct{}, 1),
		spacePages:  make(chan struct{}, 1),
	}
}

// Deployment implements domain.DeploymentService.
func (s *Deployments) Deployment(ctx context.Context, space string) (domain.Deployment, error) {
	d, err := s.spaces.rules.control.Deployment(ctx, space)
	if err == nil && space != domain.FirstSpace {
		var own domain.Space
		own, err = s.spaces.Space(ctx, space)
		d.Without = append([]string{}, own.Without...)
	}
	return d, domain.Wrap("rollout.Deployment", err)
}

// RecordApplied implements domain.DeploymentService.
func (s *Deployments) RecordApplied(ctx context.Context, c domain.RecordApplied) error {
	return domain.Wrap("rollout.RecordApplied", s.spaces.rules.control.RecordApplied(ctx, c))
}

// DryRun implements domain.DeploymentService.
func (s *Deployments) DryRun(ctx context.Context, by domain.Principal, space string,
	r *domain.DryRun) (result domain.DryRunResult, _ error) {
	if !by.Operates(space) {
		return result, domain.Errorf(domain.Forbidden, "Only an operator can deploy rules.")
	}

	turn := &s.spaceTurn
	if by.Operates(domain.FirstSpace) {
		turn = &s.serverTurn
	}
	if !turn.TryLock() {
		return result, &domain.Error{
			Kind:       domain.Limited,
			RetryAfter: impactTimeout / 5,
			Msg:        "Another dry run is in progress. Try again in a moment.",
		}
	}
	defer turn.Unlock()

	result, err := s.run(ctx, by, space, r, impactPlan{limit: impactTimeout, onePass: true}, nil)
	return result, domain.Wrap("rollout.DryRun", err)
}

// Backtest is DryRun for a page that shows the result. A moderator may use it for conditions and lists. The user's next
// backtest cancels it with Conflict.
func (s *Deployments) Backtest(ctx context.Context, by domain.Principal, space string,
	r *domain.DryRun) (domain.DryRunResult, error) {
	ctx, release := s.requests.Supersede(ctx, backtestKey(by))
	defer release()
	return s.forPage(ctx, by, space, r, impactPlan{limit: pageTimeout})
}

// BacktestBeforeSaving is like Backtest, but has less time, and ends once its result is [domain.Impact.Settled]. No
// other backtest cancels it.
func (s *Deployments) BacktestBeforeSaving(ctx context.Context, by domain.Principal, space string,
	r *domain.DryRun) (domain.DryRunResult, error) {
	s.requests.CancelLocal(backtestKey(by))
	plan := impactPlan{limit: savingTimeout, overtime: savingTimeout * 3 / 4, beforeSaving: true}
	return s.forPage(ctx, by, space, r, plan)
}

func backtestKey(by domain.Principal) string { return workers.Key("backtest", by.ID.String()) }

// pageTurn returns the semaphore for which a user's backtests wait.
func (s *Deployments) pageTurn(by domain.Principal) chan struct{} {
	if by.Moderates(domain.FirstSpace) {
		return s.serverPages
	}
	return s.spacePages
}

// forPage returns a truncated result after the plan's limit. It fails after twice that time, which includes waiting for
// its turn.
func (s *Deployments) forPage(ctx context.Context, by domain.Principal, space string, r *domain.DryRun,
	plan impactPlan) (result domain.DryRunResult, err error) {
	forOperators := func(r domain.DraftRule) bool { return r.Name != domain.ConditionsRule || r.Module != nil }
	if !by.Moderates(space) || (!by.Operates(space) && slices.ContainsFunc(r.Rules, forOperators)) {
		return result, domain.Errorf(domain.Forbidden, "")
	}

	ctx, cancel := context.WithTimeout(ctx, 2*plan.limit)
	defer cancel()

	turn := s.pageTurn(by)
	select {
	case turn <- struct{}{}:
		defer func() { <-turn }()
		result, err = s.run(ctx, by, space, r, plan, &s.shown)
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil && workers.Canceled(ctx) {
		err = domain.Errorf(domain.Conflict, "You started another backtest, which replaced this one.")
	}
	return result, domain.Wrap("rollout.Backtest", workers.Interrupted(ctx, "backtest", err))
}

// run validates changes, and backtests them for a limited time. It takes the result from a cache, unless that is nil.
func (s *Deployments) run(ctx context.Context, by domain.Principal, space string, r *domain.DryRun,
	plan impactPlan, cache *impactCache) (result domain.DryRunResult, _ error) {
	began := s.pool.Now()
	d := newDraft(s.spaces, s.host, by, space)
	defer d.sandbox.Close()
	err := s.pool.Run(ctx, func(t *workers.Throttle) error {
		if err := t.Wait(ctx); err != nil {
			return err
		}
		return d.check(ctx, r)
	})
	if err == nil {
		result.Warning, err = d.scriptWarning(ctx)
	}
	result.Problems = d.problems
	if err != nil || len(d.problems) > 0 || r.Items == 0 {
		return result, err
	}

	if cache == nil {
		result.Impact, err = plan.measure(ctx, d, s.pool, r, began)
		return result, err
	}

	key := impactKey(d, r)
	if cached := cache.get(key, s.pool.Now()); cached != nil {
		result.Impact = cached
		return result, dropUnreadableSamples(ctx, d.rules.moderation, space, cached)
	}
	if result.Impact, err = plan.measure(ctx, d, s.pool, r, began); err != nil {
		return result, err
	}
	cache.put(key, result.Impact, s.pool.Now())
	return result, nil
}
