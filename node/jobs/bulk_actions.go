package jobs

import (
	"context"

	"ticketing/domain"
)

// BulkActions advances the bulk actions of investigations.
type BulkActions interface {
	StepBulkActions(ctx context.Context, run func(domain.Job, func() error) error) (busy bool, err error)
}

// BulkActions completes the bulk actions that their requests have not.
func (r *Runner) BulkActions(actions BulkActions) Job {
	return Job{
		Name:  "bulk action",
		Every: recallPoll,
		Step: func(ctx context.Context) (bool, error) {
			return actions.StepBulkActions(ctx, func(job domain.Job, step func() error) error {
				return r.Guard.RunJob(ctx, job, func(func(uint64)) error { return step() }, nil)
			})
		},
	}
}
