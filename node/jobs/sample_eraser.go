package jobs

import (
	"context"
	"math"
	"time"

	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// sampleErasureEvery is short enough for the database logs to be purged within a day of the deletion.
const sampleErasureEvery = time.Hour

// SampleErasure drops the samples of deleted content from shadows and backtests. There are few samples, so it checks
// them all. That costs a deletion nothing, and also covers what was deleted under an earlier release.
func (r *Runner) SampleErasure() Job {
	last := r.Now()
	step := func(ctx context.Context) (more bool, err error) {
		now := r.Now()
		if now.Sub(last).Abs() < sampleErasureEvery {
			return false, nil
		}
		if err = r.Moderation.DropDeletedSamples(ctx); err == nil {
			err = r.dropBacktestSamples(ctx)
		}
		if err == nil {
			last = now
		}
		return false, err
	}
	return Job{Name: "sample erasure", Every: deletionPoll, Retry: eraseRetry, Step: step}
}

func (r *Runner) dropBacktestSamples(ctx context.Context) error {
	all, err := r.Control.Backtests(ctx, math.MaxInt32)
	if err != nil {
		return err
	}
	for i := range all {
		var es domain.Erasures
		b, err := r.Control.Backtest(ctx, all[i].ID)
		if err == nil && b.Report != nil {
			es, err = r.Moderation.DeletedContent(ctx, moderation.BacktestSamples(b.Report))
		}
		if err == nil && len(es) > 0 {
			err = system.Erase(ctx, r.System, control.Name, shard.StateScan(es))
		}
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return err
		}
	}
	return nil
}
