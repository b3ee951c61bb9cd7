package backup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"time"

	"filippo.io/age"

	"ticketing/actors/control"
	"ticketing/config"
	"ticketing/domain"
	"ticketing/node/ownership"
)

const (
	// pollInterval is how often a node checks whether it has become responsible for the backups.
	pollInterval = 5 * time.Second
	// An attempt that failed or was interrupted is repeated after firstRetry. The delay doubles up to lastRetry.
	firstRetry = time.Minute
	lastRetry  = 4 * time.Hour
	// stallTimeout ends an attempt that has moved no data for that long, which releases its snapshots.
	stallTimeout = 5 * time.Minute
	// recordTimeout limits an update of the record. It outlasts a failover.
	recordTimeout = 10 * time.Second
)

// errNotLeader ends the attempt of a node that is no longer responsible. It is not a failure of the backups.
var errNotLeader = errors.New("another node has taken over")

// A Record keeps the state of the schedule for the whole cluster.
type Record interface {
	Read() control.HealthRecord
	// Update returns [control.ErrHealthChanged] if another node has stored the same version first.
	Update(ctx context.Context, change control.HealthRecord) error
}

// ScheduleOptions are what a [Schedule] needs from its node.
type ScheduleOptions struct {
	Config     config.Config
	Cluster    string // the cluster's ID
	Record     Record
	Leads      func() bool // this node leads the control service
	OldCatalog []byte      // the file in which a release before format 10 kept the catalog; may be nil
	Ownership  *ownership.Guard
	// Write makes a backup, and closes the archive. It includes the cluster's keys if recipient is not empty.
	Write func(ctx context.Context, recipient string, to Archive) (Manifest, error)
	// Finished is called after an attempt's result is in the record.
	Finished func()
	Now      func() time.Time
	Log      *slog.Logger
}

// A Schedule makes the backups that the backup settings ask for. It runs on every node, and is active on the leader of
// the control service. A node claims an attempt in the cluster's record before it begins. A successor therefore knows
// when the next backup is due, and a backup that crashes its node is not repeated at once.
type Schedule struct {
	ScheduleOptions
	to        destination
	recipient age.Recipient // nil without encryption
	attempted bool          // this process has made an attempt
	unread    *transfer     // the last attempt, if it stored a file that it could not read back

	owner      *ownership.Destination
	presence   presence
	lookupLife time.Duration // how long the result of Find is reused
	replaced   int           // missing backups that this process has replaced since its last regular one
}

// NewSchedule validates the recipient, and returns a schedule. It does not access the destination.
func NewSchedule(o ScheduleOptions) (s *Schedule, err error) {
	s = &Schedule{ScheduleOptions: o}
	if o.Config.BackupRecipient != "" {
		if s.recipient, err = parseRecipient(o.Config.BackupRecipient); err != nil {
			return nil, errors.New("backup.recipient: this is not a valid age public key; check it for typing errors")
		}
	}
	if s.to, err = openDestination(o.Config, o.Config.BackupTo); err != nil {
		return nil, fmt.Errorf("backup.to: %w", err)
	}

	s.owner = o.Ownership.Add("backup.to", s.to)
	if _, inBucket := s.to.(bucketFolder); inBucket {
		s.lookupLife = bucketLookupLife
	}
	return s, nil
}

// Target identifies the destination and the recipient. Backups that were made for another target do not count.
func (s *Schedule) Target() string { return s.to.location("") + " " + s.Config.BackupRecipient }

// Run makes backups until ctx ends.
func (s *Schedule) Run(ctx context.Context) {
	defer s.to.close()
	for ctx.Err() == nil {
		select {
		case <-time.After(s.step(ctx)):
		case <-ctx.Done():
		}
	}
}

// step makes a backup if one is due, and returns the time until the next step.
func (s *Schedule) step(ctx context.Context) time.Duration {
	idle := min(pollInterval, s.Config.BackupEvery)
	if !s.Leads() {
		return idle
	}

	record := s.Record.Read().Backup
	c := s.readCatalog(&record)
	if record.Target != s.Target() {
		record = control.BackupRecord{Version: record.Version, Target: s.Target()}
	}
	wait := s.untilDue(&record, c)
	if wait > 0 && !s.needsReplacement(&record) {
		return min(wait, idle)
	}
	// A copy's backups would have the original's names, and a restore would take them for the newest. The attempt
	// reports any other error.
	if ownership.IsRefusal(s.owner.Permit(ctx)) {
		return idle
	}

	if wait > 0 {
		s.Log.Warn("the last backup is missing; making a new one", "location", record.Last.Location)
		s.replaced++
		c.distrust(filepath.Base(record.Last.Location))
	} else if record.Attempts == 0 {
		s.replaced = 0
	}

	now := s.Now().UTC().Truncate(time.Millisecond)
	t := s.nextTransfer(now, &record, c)
	c.Unverified = append(without(c.Unverified, t.name), t.name)
	record.AttemptedAt = now
	record.Attempts++
	record.Unfinished = true
	if s.save(ctx, &record, c) != nil {
		return idle
	}
	s.attempted = true

	reported := c.Missing
	stored, err := s.attempt(ctx, t, c, &record.Last)
	switch {
	case err == nil:
		s.Log.Info("scheduled backup verified", "location", stored.Location, "bytes", stored.Bytes)
		record.AttemptedAt = stored.At
		record.Attempts = 0
		record.Error = ""
		record.Last = stored
	case ctx.Err() != nil || !s.Leads() || ownership.IsRefusal(err):
		s.Log.Info("scheduled backup interrupted", "error", err)
		return idle
	default:
		s.Log.Warn("scheduled backup failed", "to", s.to.location(""), "error", err)
		record.Error = describe(err)
	}

	record.Unfinished = false
	s.mergeRequests(&record, c, reported)
	if err := s.save(ctx, &record, c); err != nil && ctx.Err() == nil {
		s.Log.Warn("failed to record the result of a scheduled backup", "error", err)
	}
	t.recordVersion = record.Version
	s.Finished()
	return 0
}

// nextTransfer continues the last attempt if only its verification is left and its backup is still current.
func (s *Schedule) nextTransfer(now time.Time, r *control.BackupRecord, c *catalog) *transfer {
	t := s.unread
	s.unread = nil
	if t != nil && t.recordVersion == r.Version && now.Sub(t.began).Abs() < s.Config.BackupEvery {
		return t
	}

	name := c.unusedName(now, s.Cluster, s.recipient != nil)
	return &transfer{to: s.to, name: name, began: now, recipient: s.recipient}
}

// untilDue returns the time until the next attempt, which is not positive if that is due.
func (s *Schedule) untilDue(r *control.BackupRecord, c *catalog) time.Duration {
	delay := s.Config.BackupEvery
	switch {
	case r.AttemptedAt.IsZero():
		return 0
	case r.Error != "" && !r.Unfinished && !s.attempted: // the owner may have restarted the server to fix the cause
		delay = time.Second
	case r.Attempts > 0:
		delay = min(delay, retryDelay(r.Attempts))
	case r.Last.MissingImages > 0 && len(c.Verified) == 0 && !s.attempted: // no backup is held for this loss yet
		return 0
	}

	if domain.FutureDated(r.AttemptedAt, s.Now()) {
		return 0
	}
	return delay - s.Now().Sub(r.AttemptedAt)
}

// retryDelay returns the wait after a number of attempts, which must be positive.
func retryDelay(attempts int) time.Duration { return min(lastRetry, firstRetry<<min(attempts-1, 10)) }

// save stores the next version of the record with its catalog.
func (s *Schedule) save(ctx context.Context, r *control.BackupRecord, c *catalog) error {
	r.Catalog = new(control.BackupCatalog(*c))
	return s.update(ctx, r)
}

// update stores the next version of the record.
func (s *Schedule) update(ctx context.Context, r *control.BackupRecord) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout)
	defer cancel()
	r.Version++
	return s.Record.Update(ctx, control.HealthRecord{Backup: *r})
}

// supervise cancels an attempt if this node stops leading, or if no data moves.
func (s *Schedule) supervise(ctx context.Context, cancel context.CancelCauseFunc, moved *byteCounter) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()

	seen := int64(0)
	seenAt := time.Now()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}

		switch now := moved.Load(); {
		case !s.Leads():
			cancel(errNotLeader)
		case now != seen:
			seen = now
			seenAt = time.Now()
		case time.Since(seenAt) > stallTimeout:
			cancel(fmt.Errorf("the destination has not responded for %v", stallTimeout))
		}
	}
}

// describe returns an error as a short text for operators.
func describe(err error) string {
	text := err.Error()
	if e, ok := errors.AsType[*domain.Error](err); ok && e.Msg != "" && e.Kind != domain.Internal {
		text = e.Msg
	}
	return fmt.Sprintf("%.500s", text)
}
