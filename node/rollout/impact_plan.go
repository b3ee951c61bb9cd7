package rollout

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/node/workers"
)

// firstWindow is enough items to show that a change which stops none of them is harmless; see [domain.Impact.Settled].
const firstWindow = 500

// An impactPlan says how long a backtest may take, and when it has seen enough.
type impactPlan struct {
	limit time.Duration
	// overtime is how much longer the first window may take, because a late result is better than none.
	overtime time.Duration
	// beforeSaving ends the backtest as soon as the change is plainly harmful or plainly harmless.
	beforeSaving bool
	// onePass asks for all items at once. Smaller windows would use time that a complete result may need.
	onePass bool
}

// measure backtests a draft on ever larger windows of the newest items, and returns the result that covers the most.
// Each window starts again, because rule state and labels depend on the items before. A complete result therefore
// equals that of a backtest which asks for just as many items.
func (p impactPlan) measure(ctx context.Context, d *draft, pool *workers.Pool, r *domain.DryRun,
	began time.Time) (best *domain.Impact, _ error) {
	run := impactRun{draft: d, pool: pool, deadline: began.Add(p.limit + p.overtime)}
	run.Excerpts = r.Excerpts
	defer run.closePair()

	window := windowUpTo(firstWindow, r.Items)
	if p.onePass {
		window = r.Items
	}

	for {
		windowBegan := pool.Now()
		run.Impact = domain.Impact{}
		more, err := run.newest(ctx, window)
		if err != nil {
			return nil, err
		}

		if best == nil || !run.Truncated || run.Evaluated > best.Evaluated {
			best = new(run.Impact)
		}
		if !run.Truncated && (!more || window == r.Items || (p.beforeSaving && best.Settled())) {
			return best, nil
		}

		run.deadline = began.Add(p.limit)
		if run.Truncated || run.expired() {
			best.Truncated = true
			return best, nil
		}

		now := pool.Now()
		forAll := now.Sub(windowBegan) * time.Duration(r.Items/window)
		window = windowUpTo(4*window, r.Items)
		if !p.beforeSaving && now.Add(2*forAll).Before(run.deadline) {
			window = r.Items
		}
	}
}

// windowUpTo returns all items instead of a window that would save less than half of the work.
func windowUpTo(window, all int) int {
	if 2*window >= all {
		return all
	}
	return window
}
