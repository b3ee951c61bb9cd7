package rollout

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/node/workers"
)

// firstSample has about 50 items of a change that stops a tenth of the period, where 20 are plainly harmful.
const firstSample = 500

// An impactPlan says how long a backtest may take, and when it has seen enough.
type impactPlan struct {
	limit time.Duration
	// overtime is how much longer the first sample may take, because a late result is better than none.
	overtime time.Duration
	// beforeSaving ends the backtest as soon as the change is plainly harmful.
	beforeSaving bool
	// onePass evaluates all items at once. Samples would use time that a complete result may need.
	onePass bool
}

// measure backtests a draft.
func (p impactPlan) measure(ctx context.Context, d *draft, pool *workers.Pool, r *domain.DryRun,
	began time.Time) (*domain.Impact, error) {
	run := impactRun{draft: d, pool: pool, deadline: began.Add(p.limit + p.overtime)}
	run.Excerpts = r.Excerpts
	defer run.closePair()

	var items period
	err := pool.Borrow(ctx, func(t *workers.Throttle) (err error) {
		halfTime := t.Time().Add(run.deadline.Sub(t.Time()) / 2)
		items, err = d.readPeriod(ctx, t, r.Items, halfTime)
		return err
	})
	if err != nil {
		return nil, err
	}

	impact, err := p.widen(ctx, &run, &items, began.Add(p.limit))
	if err != nil {
		return nil, err
	}
	impact.Truncated = impact.Truncated || items.cut
	return impact, nil
}

// widen evaluates ever larger samples of a period, and at last all of it. Each starts again, because rule state and
// labels depend on the items before. If the time runs out, the result is that of the last complete sample: an
// interrupted one lacks whole authors and spaces, so it counts only if it has found the change harmful.
func (p impactPlan) widen(ctx context.Context, run *impactRun, items *period,
	deadline time.Time) (best *domain.Impact, _ error) {
	all := len(items.cases)
	size := sampleUpTo(firstSample, all)
	if p.onePass {
		size = all
	}

	for {
		began := run.pool.Now()
		if err := run.evaluate(ctx, items.sample(size)); err != nil {
			return nil, err
		}
		run.Sampled = size < all
		if best == nil || !run.Truncated || (run.Settled() && !best.Harmful()) {
			best = new(run.Impact)
		}
		if !run.Truncated && (size == all || (p.beforeSaving && best.Settled())) {
			return best, nil
		}

		run.deadline = deadline
		if run.Truncated || run.expired() {
			best.Truncated = true
			return best, nil
		}

		now := run.pool.Now()
		forAll := now.Sub(began) * time.Duration(all/size)
		size = sampleUpTo(4*size, all)
		if now.Add(forAll).Before(deadline) {
			size = all
		}
	}
}

// sampleUpTo returns all items instead of a sample that would save less than half of the work.
func sampleUpTo(size, all int) int {
	if 2*size >= all {
		return all
	}
	return size
}
