package jobs

import (
	"context"
	"errors"
	"slices"
	"time"

	"ticketing/runtime/system"
)

const (
	backfillPoll        = time.Second
	backfillStepTimeout = 5 * time.Second
	// After each round, the job rests backfillRest times as long as the round took.
	backfillRest = 3
)

// IndexBackfill builds the stored indexes of services for their existing data, given their
// numbers of shards. The leader of the control service drives it, and the shards store the progress.
func (r *Runner) IndexBackfill(services map[string]int) Job {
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

	return Job{
		Name:  "index backfill",
		Every: backfillPoll,
		Ready: func() bool { return len(pending) > 0 && r.LeadsControl() },
		Step: func(ctx context.Context) (more bool, err error) {

			start := time.Now()
			pending = slices.DeleteFunc(pending, func(s shardName) (done bool) {
				step, cancel := context.WithTimeout(ctx, backfillStepTimeout)
				defer cancel()
				unfinished, failure := system.Backfill(step, r.System, s.service, s.index)
				err = errors.Join(err, failure)
				return !unfinished && failure == nil
			})
			if len(pending) > 0 && err == nil {
				pause(ctx, backfillRest*time.Since(start))
			}
			return len(pending) > 0, err
		},
	}
}
