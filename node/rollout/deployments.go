package rollout

import (
	"context"
	"sync"

	"ticketing/domain"
	"ticketing/node/workers"
	"ticketing/plugins/host"
)

// Deployments implements [domain.DeploymentService]. Dry runs use the node that received the request.
type Deployments struct {
	spaces Spaces
	host   *host.Host
	pool   *workers.Pool

	// A dry run holds one of these, because it keeps modules and content in memory. There are two, so that the
	// operators of a space cannot block those of the server.
	serverTurn, spaceTurn sync.Mutex
}

var _ domain.DeploymentService = (*Deployments)(nil)

// NewDeployments returns a node's deployment service. Proposed rules run in sandboxes of the given host.
func NewDeployments(s Spaces, h *host.Host, pool *workers.Pool) *Deployments {
	return &Deployments{spaces: s, host: h, pool: pool}
}

func (s *Deployments) needsFormat9() error {
	return domain.NeedsFormat(s.spaces.rules.format(), domain.Format9)
}

// Deployment implements domain.DeploymentService.
func (s *Deployments) Deployment(ctx context.Context, space string) (domain.Deployment, error) {
	if err := s.needsFormat9(); err != nil {
		return domain.Deployment{}, err
	}
	d, err := s.spaces.rules.control.Deployment(ctx, space)
	return d, domain.Wrap("rollout.Deployment", err)
}

// RecordApplied implements domain.DeploymentService.
func (s *Deployments) RecordApplied(ctx context.Context, c domain.RecordApplied) error {
	if err := s.needsFormat9(); err != nil {
		return err
	}
	return domain.Wrap("rollout.RecordApplied", s.spaces.rules.control.RecordApplied(ctx, c))
}

// DryRun implements domain.DeploymentService.
func (s *Deployments) DryRun(ctx context.Context, by domain.Principal, space string,
	r *domain.DryRun) (result domain.DryRunResult, _ error) {
	const op = "rollout.DryRun"
	if !by.Operates(space) {
		return result, domain.Errorf(domain.Forbidden, "Only an operator can deploy rules.")
	}
	if err := s.needsFormat9(); err != nil {
		return result, err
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

	deadline := s.pool.Now().Add(impactTimeout)
	d := newDraft(s.spaces, s.host, by, space)
	defer d.sandbox.Close()
	err := s.pool.Run(ctx, func(t *workers.Throttle) error {
		if err := t.Wait(ctx); err != nil {
			return err
		}
		return d.check(ctx, r)
	})
	result.Problems = d.problems
	if err != nil || len(d.problems) > 0 || r.Items == 0 {
		return result, domain.Wrap(op, err)
	}

	run := impactRun{draft: d, pool: s.pool, deadline: deadline}
	run.Excerpts = r.Excerpts
	result.Impact = &run.Impact
	return result, domain.Wrap(op, run.all(ctx, r.Items))
}
