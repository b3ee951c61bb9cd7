package jobs

import (
	"context"
	"errors"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

const (
	backfillPoll        = time.Second
	backfillStepTimeout = 5 * time.Second
	// After each round, the job rests backfillRest times as long as the round took.
	backfillRest = 3
)

// StartIndexBackfill starts the job that builds the stored indexes of services for their existing data, given their
// numbers of shards. The leader of the control service drives it, and the shards store the progress.
func (r *Runner) StartIndexBackfill(ctx context.Context, services map[string]int) {
	type shardName struct {
		service string
		index   int
	}
	var pending []shardName
	for service, shards := range services {
		for i := range shards {
			pending = append(pending, shardName{service, i})
		}
	}
	ctx, finish := context.WithCancel(ctx)
	r.start(ctx, Job{Name: "index backfill", Every: backfillPoll,
		Ready: func() bool { return r.LeadsControl() && r.Format() >= domain.Format7 },
		Step: func(ctx context.Context) (more bool, err error) {
			start := time.Now()
			pending = slices.DeleteFunc(pending, func(s shardName) (done bool) {
				step, cancel := context.WithTimeout(ctx, backfillStepTimeout)
				defer cancel()
				unfinished, failure := system.Backfill(step, r.System, s.service, s.index)
				err = errors.Join(err, failure)
				return !unfinished && failure == nil
			})
			if len(pending) == 0 {
				finish()
			} else if err == nil {
				pause(ctx, backfillRest*time.Since(start))
			}
			return true, err
		}})
}
