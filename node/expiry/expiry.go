// Package expiry deletes never-published spam that a moderator has rejected, and guests and unconfirmed accounts that
// have nothing else, after [domain.Site.SpamRetentionDays]. Unreviewed spam only leaves the queue, unless
// [domain.Site.DeleteUnreviewedSpam] is set.
//
// The read model lists arrivals, and the leader of the control service moves them into a replicated schedule. An entry
// is examined when its notice period begins, and again when it ends. It then leaves the schedule, or
// moves to a part that is read only while unreviewed spam is deleted. The work therefore depends on the traffic, and
// not on the size of the history.
//
// The schedule has its own clock, to which the leader adds the time that its monotonic clock has measured. Downtime, a
// crash or a failover can only delay an expiry, and the wall clock cannot hasten one.
package expiry

import (
	"cmp"
	"context"
	"log/slog"
	"time"

	"ticketing/actors/comments"
	"ticketing/actors/control"
	"ticketing/actors/moderation"
	"ticketing/actors/posts"
	"ticketing/actors/query"
	"ticketing/actors/tickets"
	"ticketing/actors/users"
	"ticketing/domain"
)

// Interval is the time between two runs of the job.
const Interval = time.Hour

const (
	stepTimeout  = 10 * time.Minute
	closeTimeout = 2 * time.Second
)

// Options has what the job needs from its node.
type Options struct {
	Log    *slog.Logger
	Now    func() time.Time
	Uptime func() time.Duration // reads a monotonic clock
	Site   func() *domain.Site
	Format func() int // returns the cluster format
	Email  func() domain.HealthCheck
	// AwaitCurrent waits until Query has the events of all logs.
	AwaitCurrent func(context.Context) error
	// Warn tells the staff of a space that unreviewed spam will be deleted. Repeating an edition has no effect.
	Warn func(ctx context.Context, space string, edition int64) error

	Query      *query.Projection
	Control    control.Client
	Posts      posts.Client
	Comments   comments.Client
	Moderation moderation.Client
	Sanctions  moderation.Sanctions
	Tickets    tickets.Client
	Users      users.Client
	Spaces     domain.SpaceService
	Learning   domain.LearningService
}

// A Job enforces the retention period.
type Job struct {
	Options
	busy   chan struct{} // a lock that Close can stop waiting for
	sample *sample       // guarded by busy; nil before the first step, and while retention is off
	resume domain.ID     // guarded by busy; the last arrival of a full batch, where the next batch starts
}

// New returns a job, whose Step the caller runs every [Interval].
func New(opts Options) *Job { return &Job{Options: opts, busy: make(chan struct{}, 1)} }

// A sample says up to which uptime a version of the schedule's clock has counted.
type sample struct {
	version uint64
	uptime  time.Duration
}

// Step advances the clock, schedules a batch of arrivals, and handles a batch of due entries.
func (j *Job) Step(ctx context.Context) (more bool, err error) {
	j.busy <- struct{}{}
	defer func() { <-j.busy }()
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()

	more, err = j.scheduleArrivals(ctx)
	if more || err != nil {
		return more, err
	}
	return j.handleDue(ctx)
}

// Close adds the time since the last step to the clock, so that frequent restarts do not stop it.
func (j *Job) Close(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), closeTimeout)
	defer cancel()
	select {
	case j.busy <- struct{}{}:
		defer func() { <-j.busy }()
	case <-ctx.Done(): // the running step has advanced the clock
		return
	}
	if j.sample == nil {
		return
	}

	if elapsed := j.elapsed(j.Uptime()); elapsed >= time.Minute {
		// A failure only delays the expiry.
		_, _ = j.Control.ChangeExpiry(ctx, control.ChangeExpiry{Version: j.sample.version, Elapsed: elapsed})
	}
}

// elapsed returns the time that the clock has yet to count. It stands still while warnings cannot be delivered.
func (j *Job) elapsed(uptime time.Duration) time.Duration {
	if j.Email().State == domain.HealthFailing {
		return 0
	}
	return uptime - j.sample.uptime
}

func (j *Job) scheduleArrivals(ctx context.Context) (more bool, _ error) {
	s, err := j.Control.ExpirySchedule(ctx)
	if err != nil {
		return false, err
	}
	if s.Period == 0 {
		j.sample = nil
		return false, nil
	}
	if j.sample == nil || j.sample.version != s.Clock.Version {
		j.sample = &sample{s.Clock.Version, j.Uptime()}
	}

	from := j.resume
	j.resume = domain.ID{} // unless this step schedules a full batch, the next one starts over
	arrivals, err := j.Query.Arrivals(ctx, from, control.ExpiryBatch)
	if err != nil {
		return false, err
	}
	if s.Empty && len(arrivals) == 0 && s.Clock.EnabledAt.IsZero() { // an idle server writes nothing
		return false, nil
	}

	uptime := j.Uptime() // after the arrivals, so that none counts as older than it is
	more = len(arrivals) == control.ExpiryBatch
	change := control.ChangeExpiry{Version: s.Clock.Version, Elapsed: j.elapsed(uptime), BacklogDone: !more}
	s.Clock.Reading += change.Elapsed
	for _, a := range arrivals {
		e, err := j.newEntry(ctx, a, s.Clock)
		if err != nil && domain.KindOf(err) != domain.NotFound {
			return false, err
		}
		change.Add = append(change.Add, e)
	}

	clock, err := j.Control.ChangeExpiry(ctx, change)
	if domain.KindOf(err) == domain.Precondition { // the period or the leader has changed
		return true, nil
	}
	if err != nil {
		return false, err
	}
	j.sample = &sample{clock.Version, uptime}
	if err := j.Query.ArrivalsScheduled(arrivals); err != nil {
		return false, err
	}
	if more {
		j.resume = arrivals[len(arrivals)-1].ID
	}
	return more, nil
}

// newEntry starts the period of an arrival. Only the wall clock knows the age of an item from before retention was
// turned on, so such an entry remembers its date for a second check. Content that was imported with its status is never
// deleted, and counts from its date too, so that old spam does not fill the queue for a second period.
func (j *Job) newEntry(ctx context.Context, a query.Arrival, clock control.ExpiryClock) (control.ExpiryEntry, error) {
	e := control.ExpiryEntry{ID: a.ID, Kind: a.Kind, Rev: a.Rev, Since: clock.Reading}
	if a.Kind == 0 {
		return e, nil
	}

	it, err := j.readItem(ctx, e) // the read model does not store the roles that tell local from imported comments
	if err != nil {
		return e, err
	}
	start := clock.EnabledAt
	if it.FromImport() {
		start = j.Now()
	} else if it.Roles == 0 || a.ID.Timeless() { // imported for the rules to evaluate
		return e, nil
	}

	if written := cmp.Or(it.EditedAt, it.CreatedAt); written.Before(start) {
		e.Since -= min(start.Sub(written), domain.MaxSpamRetentionDays*24*time.Hour)
		e.WrittenAt = written
	}
	return e, nil
}

func (j *Job) handleDue(ctx context.Context) (more bool, _ error) {
	s, err := j.Control.ExpirySchedule(ctx)
	if err != nil || len(s.Due) == 0 {
		return false, err
	}
	if j.sample == nil || j.sample.version != s.Clock.Version {
		return true, nil
	}
	if err := j.AwaitCurrent(ctx); err != nil {
		return false, err
	}

	b := newBatch(j, s)
	if err := b.run(ctx); err != nil {
		return false, err
	}

	clock, err := j.Control.ChangeExpiry(ctx, b.change)
	if domain.KindOf(err) == domain.Precondition {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	j.sample.version = clock.Version
	return true, nil
}
