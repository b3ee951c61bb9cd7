package jobs

import (
	"context"
	"time"

	"ticketing/domain"
)

const (
	recallPoll = 500 * time.Millisecond
	surgePoll  = 2 * time.Second
)

// Recalls runs the recalls that staff have started.
func (r *Runner) Recalls() Job { return Job{Name: "recall", Every: recallPoll, Step: r.stepRecalls} }

// SurgeDetection looks for surges of rejections.
func (r *Runner) SurgeDetection() Job {
	return Job{
		Name:  "surge detection",
		Every: surgePoll,
		Step: func(ctx context.Context) (bool, error) {
			return false, r.Moderation.CheckSurges(ctx)
		},
	}
}

func (r *Runner) stepRecalls(ctx context.Context) (more bool, err error) {
	return r.Moderation.StepRecallsWith(ctx, func(job domain.Job, step func() error) error {
		return r.Guard.RunJob(ctx, job, func(func(uint64)) error { return step() }, nil)
	})
}
