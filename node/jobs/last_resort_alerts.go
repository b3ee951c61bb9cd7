package jobs

import (
	"context"
	"time"
)

// lastResortEvery is how long an operator may wait to hear that a complaint has lost its other reviewers.
const lastResortEvery = 5 * time.Minute

// LastResortAlerts looks for such complaints while this node leads the email queue.
func (r *Runner) LastResortAlerts() Job {
	last := r.Now()
	due := func() bool { return r.Now().Sub(last) >= lastResortEvery && r.leadsEmailQueue() }
	step := func(ctx context.Context) (more bool, err error) {
		last = r.Now()
		return false, r.Gateway.AlertLastResort(ctx)
	}

	return Job{Name: "alerts about tickets without a reviewer", Every: emailRetry, Ready: due, Step: step}
}
