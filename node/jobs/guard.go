package jobs

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/actors/control"
	"ticketing/domain"
)

const (
	updateTimeout = 10 * time.Second
	leaveTimeout  = 2 * time.Second
	// quietPeriod is how long a first attempt reports no progress, which saves short jobs the writes.
	quietPeriod = time.Second
)

// Store keeps a [control.JobTable] durably. [control.Client] implements it.
type Store interface {
	UpdateJobs(ctx context.Context, cmd control.UpdateJobs) ([]control.JobRecord, error)
	Jobs() control.JobTable
}

// Guard keeps a stored background job from crashing nodes again and again.
//
// A node records an attempt before it works on a job, and removes it when the work returns or the node shuts down. An
// attempt that stays was therefore interrupted by a crash. Progress clears the earlier attempts, and a job that has
// collected [domain.MaxJobAttempts] is stopped.
//
// The attempts are in the control service, so they add up across nodes.
type Guard struct {
	store   Store
	self    control.JobAttempt
	log     *slog.Logger
	running atomic.Int32
	closed  atomic.Bool
}

var _ domain.JobGuard = (*Guard)(nil)

// New returns a guard.
func New(node string, store Store, log *slog.Logger) *Guard {
	return &Guard{store: store, self: control.JobAttempt{Runner: rand.Text(), Node: node}, log: log}
}

// RunJob implements [domain.JobGuard].
func (g *Guard) RunJob(ctx context.Context, job domain.Job, work domain.JobWork, fail func(string) error) error {
	err := g.RunBatch(ctx, []domain.Job{job}, func(_ []string, progress func(uint64)) error { return work(progress) })
	stopped, ok := errors.AsType[stoppedError](err)
	if !ok || fail == nil {
		return err
	}
	err = fail(stopped.cause)
	if kind := domain.KindOf(err); err != nil && kind != domain.Conflict && kind != domain.NotFound {
		return err // otherwise the job has ended, perhaps in another way
	}
	return g.attempt(ctx, job).update(control.UpdateJobs{Action: control.JobForget})
}

// stoppedError is [domain.ErrJobStopped] with the cause.
type stoppedError struct{ cause string }

func (e stoppedError) Error() string { return e.cause }
func (stoppedError) Unwrap() error   { return domain.ErrJobStopped }

// RunBatch is RunJob for jobs that share their work. It calls work with the IDs of those that may run now.
func (g *Guard) RunBatch(ctx context.Context, jobs []domain.Job,
	work func(ids []string, progress func(uint64)) error) error {
	g.running.Add(1)
	defer g.running.Add(-1)
	if g.closed.Load() {
		return domain.Errorf(domain.Unavailable, "The node is shutting down.")
	}
	a := g.attempt(ctx, jobs...)
	ids, err := a.begin()
	if err != nil {
		return err
	}
	err = a.protect(func() error { return work(ids, a.progress) })
	a.end(err)
	return err
}

// Close withdraws the running attempts, so that a graceful shutdown does not count as an interruption. Call it first,
// while the cluster still has its majority.
func (g *Guard) Close(ctx context.Context) {
	g.closed.Store(true)
	if g.running.Load() == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), leaveTimeout)
	defer cancel()
	if err := g.attempt(ctx).update(control.UpdateJobs{Action: control.JobLeave}); err != nil {
		g.log.Warn("failed to record the shutdown of background jobs", "error", err)
	}
}

// StoppedJobs implements [domain.JobGuard].
func (g *Guard) StoppedJobs() (stopped []domain.StoppedJob) {
	table := g.store.Jobs()
	for _, id := range slices.Sorted(maps.Keys(table)) {
		if r := table[id]; r.Stopped {
			stopped = append(stopped, domain.StoppedJob{
				Job:       r.Job,
				Cause:     cause(&r),
				StoppedAt: r.UpdatedAt.UTC().Truncate(time.Millisecond),
			})
		}
	}
	return stopped
}

// RetryJob implements [domain.JobGuard].
func (g *Guard) RetryJob(ctx context.Context, id string) error {
	if !g.store.Jobs()[id].Stopped {
		return domain.Errorf(domain.NotFound, "There is no stopped job with this ID.")
	}
	return g.attempt(ctx, domain.Job{ID: id}).update(control.UpdateJobs{Action: control.JobForget})
}

// cause explains why a job is stopped.
func cause(r *control.JobRecord) string {
	var nodes []string
	last := ""
	for _, a := range r.Attempts {
		nodes = append(nodes, a.Node)
		if a.Error != "" {
			last = a.Error
		}
	}
	slices.Sort(nodes)
	text := fmt.Sprintf("It was interrupted %d times without progress, on %s.", len(r.Attempts),
		strings.Join(slices.Compact(nodes), ", "))
	if last != "" {
		return text + " The last error was: " + last
	}
	return text + " Each time the server crashed or was killed, possibly because it ran out of memory."
}

// attempt is one run of some jobs.
type attempt struct {
	*Guard
	ctx  context.Context
	jobs []domain.Job

	mu         sync.Mutex
	position   uint64    // guarded by mu; the furthest position stored
	quietUntil time.Time // guarded by mu
}

func (g *Guard) attempt(ctx context.Context, jobs ...domain.Job) *attempt {
	return &attempt{Guard: g, ctx: ctx, jobs: jobs}
}

func (a *attempt) send(cmd control.UpdateJobs) ([]control.JobRecord, error) {
	ctx, cancel := context.WithTimeout(a.ctx, updateTimeout)
	defer cancel()
	cmd.Jobs = a.jobs
	cmd.Attempt.Runner = a.self.Runner
	cmd.Attempt.Node = a.self.Node
	return a.store.UpdateJobs(ctx, cmd)
}

func (a *attempt) update(cmd control.UpdateJobs) error {
	_, err := a.send(cmd)
	return err
}

// begin records the attempt, and narrows it to the jobs that may run. It fails if there is none.
func (a *attempt) begin() (ids []string, err error) {
	known := a.store.Jobs()
	refusal := domain.ErrJobStopped
	a.jobs = slices.DeleteFunc(slices.Clone(a.jobs), func(job domain.Job) bool { // polling a stopped job costs no write
		r := known[job.ID]
		if r.Stopped && r.Stage == job.Stage {
			refusal = stoppedError{cause(&r)}
		}
		return r.Stopped && r.Stage == job.Stage
	})
	var records []control.JobRecord
	if len(a.jobs) > 0 {
		if records, err = a.send(control.UpdateJobs{Action: control.JobBegin}); err != nil {
			return nil, err
		}
	}
	a.jobs, a.quietUntil = nil, time.Now().Add(quietPeriod)
	for _, r := range records {
		if r.Stopped {
			refusal = stoppedError{cause(&r)}
			a.log.Error("background job stopped", "job", r.Job.ID, "cause", refusal)
			continue
		}
		a.jobs, ids = append(a.jobs, r.Job), append(ids, r.Job.ID)
		if len(r.Attempts) > 1 {
			a.position = r.Position
			a.quietUntil = time.Time{}
			a.log.Warn("resuming an interrupted background job", "job", r.Job.ID, "attempt", len(r.Attempts))
		}
	}
	if len(ids) == 0 {
		return nil, refusal
	}
	return ids, nil
}

func (a *attempt) progress(position uint64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if position > a.position && time.Now().After(a.quietUntil) &&
		a.update(control.UpdateJobs{Action: control.JobAdvance, Position: position}) == nil {
		a.position = position // after an error, the next step tries again
	}
}

// protect turns a panic into an error.
func (a *attempt) protect(work func() error) (err error) {
	defer func() {
		if p := recover(); p != nil {
			a.log.Error("background job panicked", "job", a.jobs[0].ID, "panic", p, "stack", string(debug.Stack()))
			err = fmt.Errorf("panic: %v", p)
		}
	}()
	return work()
}

// end records the result. If that fails, this process's next attempt replaces the one that stays.
func (a *attempt) end(result error) {
	cmd := control.UpdateJobs{Action: control.JobEnd}
	switch {
	case result == nil:
		cmd.Action = control.JobForget
	case a.ctx.Err() == nil && !temporary(result):
		cmd.Attempt.Error = fmt.Sprintf("%.300s", result)
	}
	if err := a.update(cmd); err != nil && a.ctx.Err() == nil {
		a.log.Warn("failed to record the end of a background job", "job", a.jobs[0].ID, "error", err)
	}
}

func temporary(err error) bool {
	kind := domain.KindOf(err)
	return kind == domain.Unavailable || kind == domain.Conflict || errors.Is(err, context.DeadlineExceeded) ||
		errors.Is(err, context.Canceled)
}
