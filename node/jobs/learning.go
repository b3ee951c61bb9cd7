package jobs

import (
	"context"
	"time"
)

// Learning runs the learner's background work on the leader of the control service.
func (r *Runner) Learning(step func(context.Context) error) Job {
	return Job{
		Name:  "learning",
		Every: 10 * time.Second,
		Step:  func(ctx context.Context) (bool, error) { return false, step(ctx) },
	}
}
