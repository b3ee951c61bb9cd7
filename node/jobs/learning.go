package jobs

import (
	"context"
	"time"
)

// StartLearning runs the learner's background work on the leader of the control service.
func (r *Runner) StartLearning(ctx context.Context, step func(context.Context) error) {
	r.startOnLeader(ctx, Job{
		Name:  "learning",
		Every: 10 * time.Second,
		Step:  func(ctx context.Context) (bool, error) { return false, step(ctx) },
	})
}
