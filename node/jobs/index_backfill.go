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
// numbers of shards. The leader of the control service drives it, and the shards store the progress. A higher
// cluster format can add indexes, so the job then visits all shards again.
func (r *Runner) IndexBackfill(services map[string]int) Job {
	type shardName struct {
		service string
		index   int
	}
	var all, pending []shardName
	for service, shards := range services {
		for i := range shards {
			all = append(all, shardName{service, i})
		}
	}

	format := 0 // that pending is for
	return Job{
		Name:  "index backfill",
		Every: backfillPoll,
		Ready: func() bool {
			return (len(pending) > 0 || r.Format() > format) && r.LeadsControl()
		},
		Step: func(ctx context.Context) (more bool, err error) {
			if current := r.Format(); current > format {
				format = current
				pending = slices.Clone(all)
			}

			start := time.Now()
			pending = slices.DeleteFunc(pending, func(s shardName) (done bool) {
				step, cancel := context.WithTimeout(ctx, backfillStepTimeout)
				defer cancel()
				unfinished, failure := system.BackfillAt(step, r.System, s.service, s.index, format)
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
