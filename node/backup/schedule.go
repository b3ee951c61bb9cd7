package backup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"filippo.io/age"

	"ticketing/actors/control"
	"ticketing/config"
	"ticketing/domain"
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
	Config  config.Config
	Cluster string // the cluster's ID
	Record  Record
	Leads   func() bool // this node leads the control service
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
	if record.Target != s.Target() {
		record = control.BackupRecord{Version: record.Version, Target: s.Target()}
	}
	if wait := s.untilDue(&record); wait > 0 {
		return min(wait, idle)
	}

	record.AttemptedAt = s.Now().UTC().Truncate(time.Millisecond)
	record.Attempts++
	record.Unfinished = true
	if s.save(ctx, &record) != nil {
		return idle
	}
	s.attempted = true

	stored, err := s.attempt(ctx, record.AttemptedAt, &record.Last)
	switch {
	case err == nil:
		s.Log.Info("scheduled backup verified", "location", stored.Location, "bytes", stored.Bytes)
		record.Attempts = 0
		record.Error = ""
		record.Last = stored
	case ctx.Err() != nil || !s.Leads():
		s.Log.Info("scheduled backup interrupted", "error", err)
		return idle
	default:
		s.Log.Warn("scheduled backup failed", "to", s.to.location(""), "error", err)
		record.Error = describe(err)
	}

	record.Unfinished = false
	if err := s.save(ctx, &record); err != nil && ctx.Err() == nil {
		s.Log.Warn("failed to record the result of a scheduled backup", "error", err)
	}
	s.Finished()
	return 0
}

// untilDue returns the time until the next attempt, which is not positive if that is due.
func (s *Schedule) untilDue(r *control.BackupRecord) time.Duration {
	delay := s.Config.BackupEvery
	switch {
	case r.AttemptedAt.IsZero():
		return 0
	case r.Error != "" && !r.Unfinished && !s.attempted: // the owner may have restarted the server to fix the cause
		delay = time.Second
	case r.Attempts > 0:
		delay = min(delay, lastRetry, firstRetry<<min(r.Attempts-1, 10))
	}

	elapsed := s.Now().Sub(r.AttemptedAt)
	if elapsed < -delay { // the clock was ahead at the last attempt
		return 0
	}
	return delay - elapsed
}

// save stores the next version of the record.
func (s *Schedule) save(ctx context.Context, r *control.BackupRecord) error {
	ctx, cancel := context.WithTimeout(ctx, recordTimeout)
	defer cancel()
	r.Version++
	return s.Record.Update(ctx, control.HealthRecord{Backup: *r})
}

// attempt stores and verifies one backup, and then deletes the oldest ones.
func (s *Schedule) attempt(ctx context.Context, at time.Time, previous *control.StoredBackup) (
	control.StoredBackup, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	t := &transfer{to: s.to, name: scheduledName(at, s.Cluster, s.recipient != nil), recipient: s.recipient}
	t.write = func(to Archive) (Manifest, error) { return s.Write(ctx, s.Config.BackupRecipient, to) }
	go s.supervise(ctx, cancel, &t.moved)

	// A destination that cannot be used fails here, before the shards are frozen.
	if err := s.to.prepare(ctx, func(name string) bool { return clusterOf(name) == s.Cluster }); err != nil {
		return control.StoredBackup{}, err
	}
	existing, err := listScheduled(ctx, s.to)
	if err != nil {
		return control.StoredBackup{}, err
	}

	m, size, err := t.run(ctx)
	if err != nil {
		return control.StoredBackup{}, err
	}

	stored := control.StoredBackup{At: at, Location: s.to.location(t.name), Bytes: size, MissingImages: m.Images.Missing}
	for cluster, names := range existing {
		if cluster != s.Cluster {
			stored.Foreign += len(names)
		}
	}

	older := slices.DeleteFunc(existing[s.Cluster], func(name string) bool { return name == t.name })
	switch {
	case m.Images.Missing > previous.MissingImages:
		stored.Warning = fmt.Sprintf("The server has lost %d image files; its log has their names. Older backups "+
			"may still have them.", m.Images.Missing)
	case len(older) == 0 && !previous.At.IsZero():
		stored.Warning = "All earlier backups have disappeared from the destination. Check that its disk is mounted."
	default:
		if err := s.rotate(ctx, older, t.name); err != nil {
			s.Log.Warn("failed to delete an old backup", "error", err)
			stored.Warning = "An old backup could not be deleted: " + describe(err)
		}
	}
	return stored, nil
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

// rotate deletes the backups that exceed the number to keep. others has this cluster's backups apart from the newest,
// sorted by name. Names that sort after the newest come from a clock that was ahead, so those backups count as oldest.
func (s *Schedule) rotate(ctx context.Context, others []string, newest string) error {
	future, _ := slices.BinarySearch(others, newest)
	oldestFirst := slices.Concat(others[future:], others[:future])

	excess := max(len(others)+1-s.Config.BackupKeep, 0)
	for _, name := range oldestFirst[:excess] {
		if err := s.to.remove(ctx, name); err != nil {
			return err
		}
	}
	return nil
}

// describe returns an error as a short text for operators.
func describe(err error) string {
	text := err.Error()
	if e, ok := errors.AsType[*domain.Error](err); ok && e.Msg != "" && e.Kind != domain.Internal {
		text = e.Msg
	}
	return fmt.Sprintf("%.500s", text)
}
