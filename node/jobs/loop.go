package jobs

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Job is work that a node repeats in the background.
type Job struct {
	Name  string
	Every time.Duration   // between runs; zero runs the job only at the start and on Wake
	Retry time.Duration   // optional: how long to wait after an error, instead of for Every or Wake
	Wake  <-chan struct{} // optional: runs the job before Every has passed
	Ready func() bool     // optional: for example, this node leads the control service

	Continuous bool // Step waits for work or limits its CPU time, so the job never counts as due; see [Runner.Due]

	// Step is called again at once while it reports more work.
	Step func(context.Context) (more bool, err error)

	resting chan time.Time // optional: offers the time of the next run while the job rests, or zero if it has none
}

// errNotYet says that a job waits for another node or a service. It is not logged.
var errNotYet = domain.Errorf(domain.Unavailable, "The job is waiting.")

// Run repeats a job until ctx ends.
func Run(ctx context.Context, log *slog.Logger, j Job) {
	failures := failureLog{log: log, job: j.Name}
	for ctx.Err() == nil {
		var err error
		for more := true; more && err == nil && ctx.Err() == nil && (j.Ready == nil || j.Ready()); {
			more, err = j.Step(ctx)
		}
		failures.record(ctx, err)
		if err != nil && j.Retry > 0 {
			j.rest(ctx, time.Now().Add(j.Retry), nil)
			continue
		}
		var next time.Time
		if j.Every > 0 {
			next = time.Now().Add(shard.UntilMultiple(j.Every)) // aligned timers wake an idle node less often
		}
		j.rest(ctx, next, j.Wake)
	}
}

// rest waits until a time, unless that is zero, or until the job is woken.
func (j *Job) rest(ctx context.Context, until time.Time, wake <-chan struct{}) {
	var due <-chan time.Time
	if !until.IsZero() {
		due = time.After(time.Until(until))
	}

	for {
		select {
		case j.resting <- until:
			continue
		case <-due:
		case <-wake:
		case <-ctx.Done():
		}
		return
	}
}

// failureLog logs a job's errors, and a repeated error only once.
type failureLog struct {
	log       *slog.Logger
	job, last string
}

// record skips the errors of a shutdown or failover, and of a stopped job, which the [Guard] has logged.
func (f *failureLog) record(ctx context.Context, err error) {
	switch {
	case err == nil:
		f.last = ""
	case ctx.Err() != nil, domain.KindOf(err) == domain.Unavailable, errors.Is(err, domain.ErrJobStopped):
	case err.Error() != f.last:
		f.last = err.Error()
		f.log.Warn("background job failed; retrying", "job", f.job, "error", err)
	}
}

func pause(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// wake signals a job's Wake channel, unless a signal is already waiting.
func wake(job chan<- struct{}) {
	select {
	case job <- struct{}{}:
	default:
	}
}
