package control

import (
	"context"
	"encoding/binary"
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableExpiry has the schedule of the spam retention job; see package node/expiry.
//
//	c                          → ExpiryClock
//	e id                       → ExpiryEntry
//	q queue(1) reading(8) id   → id
const tableExpiry = 'Z'

// The queues of the schedule.
const (
	queueWaiting = 0 // by ExpiryEntry.Since
	queueNoticed = 1 // by ExpiryNotice.Since
	queueKept    = 2 // by ExpiryEntry.Since; read only while unreviewed spam is deleted
)

const (
	// ExpiryNoticePeriod is the last part of the retention period. Nothing is deleted with a shorter notice.
	ExpiryNoticePeriod = 14 * 24 * time.Hour
	// ExpiryWarningInterval is the minimum time between two warnings to the staff of a space.
	ExpiryWarningInterval = 7 * 24 * time.Hour
	// ExpiryBatch limits the entries that one step takes from a queue.
	ExpiryBatch = 100
)

// ExpiryClock counts the time for which the cluster has run with spam retention turned on.
type ExpiryClock struct {
	Reading time.Duration `cbor:"1,keyasint,omitempty"`
	Version uint64        `cbor:"2,keyasint,omitempty"` // increases with each change of the schedule or the period
	// Setting counts the changes of the retention settings. A change voids the notices that were given before it.
	Setting uint64 `cbor:"3,keyasint,omitempty"`
	// EnabledAt is when an operator turned retention on. It is zero once the backlog is in the schedule.
	EnabledAt time.Time `cbor:"4,keyasint,omitzero"`
	// Warnings has the warnings of the last [ExpiryWarningInterval]. A change of Setting clears it.
	Warnings []ExpiryWarning `cbor:"5,keyasint,omitempty"`
}

// An ExpiryWarning records that the staff of a space were warned.
type ExpiryWarning struct {
	Space   string        `cbor:"1,keyasint,omitempty"`
	Reading time.Duration `cbor:"2,keyasint,omitempty"`
}

// An ExpiryEntry is a post, a comment or an account that may expire.
type ExpiryEntry struct {
	ID    domain.ID       `cbor:"1,keyasint"`
	Kind  domain.ItemKind `cbor:"2,keyasint,omitempty"` // 0 for an account
	Rev   uint32          `cbor:"3,keyasint,omitempty"`
	Since time.Duration   `cbor:"4,keyasint,omitempty"` // the clock's reading at its arrival; may be negative
	// WrittenAt is set if Since was derived from this wall clock time.
	WrittenAt time.Time     `cbor:"5,keyasint,omitzero"`
	Notice    *ExpiryNotice `cbor:"6,keyasint,omitempty"` // nil until the notice period begins
	// Kept marks unreviewed spam that has outlasted the period. It is due again only if an operator chooses to delete
	// such spam. It needs [domain.Format12].
	Kept bool `cbor:"1240,keyasint,omitempty"`
}

// An ExpiryNotice records the start of an entry's notice period.
type ExpiryNotice struct {
	Since   time.Duration `cbor:"1,keyasint,omitempty"`
	Setting uint64        `cbor:"2,keyasint,omitempty"` // as in [ExpiryClock]
	Moved   uint64        `cbor:"3,keyasint,omitempty"` // the item's [domain.Content.Moved]
}

// ExpirySchedule is the part of the schedule that needs work.
type ExpirySchedule struct {
	Clock  ExpiryClock   `cbor:"1,keyasint"`
	Period time.Duration `cbor:"2,keyasint,omitempty"` // 0 if retention is off
	Empty  bool          `cbor:"3,keyasint,omitempty"` // no entry can become due
	Due    []ExpiryEntry `cbor:"4,keyasint,omitempty"` // for a notice or, if they have one, for deletion

	DeleteUnreviewed bool `cbor:"1240,keyasint,omitempty"` // see [domain.Site.DeleteUnreviewedSpam]
}

// ChangeExpiry changes the schedule, in the order of its fields.
type ChangeExpiry struct {
	domain.Meta `cbor:"1,keyasint"`
	Version     uint64          `cbor:"2,keyasint,omitempty"` // the clock's, as the caller has read it
	Elapsed     time.Duration   `cbor:"3,keyasint,omitempty"`
	Remove      []domain.ID     `cbor:"4,keyasint,omitempty"`
	Put         []ExpiryEntry   `cbor:"5,keyasint,omitempty"`
	Add         []ExpiryEntry   `cbor:"6,keyasint,omitempty"` // unless the revision is scheduled, and not Kept
	BacklogDone bool            `cbor:"7,keyasint,omitempty"`
	Warnings    []ExpiryWarning `cbor:"8,keyasint,omitempty"`
}

func expiryClockKey() shard.Key { return at(tableExpiry, []byte{'c'}) }

func expiryEntryKey(id domain.ID) shard.Key { return at(tableExpiry, []byte{'e'}, id[:]) }

// place returns the entry's queue, and the reading by which that queue is sorted.
func (e *ExpiryEntry) place() (queue byte, since time.Duration) {
	if e.Kept {
		return queueKept, e.Since
	}
	if e.Notice != nil {
		return queueNoticed, e.Notice.Since
	}
	return queueWaiting, e.Since
}

func (e *ExpiryEntry) queueKey() shard.Key {
	queue, since := e.place()
	return at(tableExpiry, binary.BigEndian.AppendUint64([]byte{'q', queue}, uint64(since)^1<<63), e.ID[:])
}

// IsExpirySchedule reports whether a key belongs to the schedule. A restored cluster does not inherit it, so that the
// period starts again for everything that the backup brings back.
func IsExpirySchedule(k shard.Key) bool { return k.Table() == tableExpiry }

func expirySchedule(v *shard.View, _ *nothing) (ExpirySchedule, error) {
	site := ReadSite(v)
	s := ExpirySchedule{
		Period:           time.Duration(site.SpamRetentionDays) * 24 * time.Hour,
		Empty:            true,
		DeleteUnreviewed: site.DeletesUnreviewedSpam(),
	}
	v.Get(expiryClockKey(), &s.Clock)
	if s.Period != 0 {
		s.collect(v, queueWaiting, s.Period-ExpiryNoticePeriod)
		s.collect(v, queueNoticed, ExpiryNoticePeriod)
	}
	if s.DeleteUnreviewed {
		s.collect(v, queueKept, s.Period-ExpiryNoticePeriod)
	}
	return s, nil
}

// collect adds a batch of the entries that have been in a queue for the given time.
func (s *ExpirySchedule) collect(v *shard.View, queue byte, wait time.Duration) {
	limit := len(s.Due) + ExpiryBatch
	v.Scan(at(tableExpiry, []byte{'q', queue}), func(_ shard.Key, decode func(any)) bool {
		var id domain.ID
		var e ExpiryEntry
		decode(&id)
		v.Get(expiryEntryKey(id), &e)
		s.Empty = false

		if _, since := e.place(); s.Clock.Reading-since < wait {
			return false
		}
		s.Due = append(s.Due, e)
		return len(s.Due) < limit
	})
}

func changeExpiry(tx *shard.Tx, c *ChangeExpiry) (clock ExpiryClock, _ error) {
	tx.Get(expiryClockKey(), &clock)
	if clock.Version != c.Version {
		return clock, domain.Errorf(domain.Precondition, "The schedule or the retention period has changed.")
	}

	for _, id := range c.Remove {
		removeExpiryEntry(tx, id)
	}
	for _, e := range c.Put {
		putExpiryEntry(tx, &e)
	}
	for _, e := range c.Add {
		var known ExpiryEntry
		if !tx.Get(expiryEntryKey(e.ID), &known) || known.Rev < e.Rev || known.Kept {
			putExpiryEntry(tx, &e)
		}
	}

	clock.Version++
	clock.Reading += c.Elapsed
	if c.BacklogDone {
		clock.EnabledAt = time.Time{}
	}
	clock.Warnings = slices.DeleteFunc(append(clock.Warnings, c.Warnings...),
		func(w ExpiryWarning) bool { return clock.Reading-w.Reading >= ExpiryWarningInterval })
	tx.Put(expiryClockKey(), clock)
	return clock, nil
}

func putExpiryEntry(tx *shard.Tx, e *ExpiryEntry) {
	removeExpiryEntry(tx, e.ID)
	tx.Put(expiryEntryKey(e.ID), e)
	tx.Put(e.queueKey(), e.ID)
}

func removeExpiryEntry(tx *shard.Tx, id domain.ID) {
	var e ExpiryEntry
	if tx.Get(expiryEntryKey(id), &e) {
		tx.Delete(expiryEntryKey(id))
		tx.Delete(e.queueKey())
	}
}

// recordRetentionChange updates the clock if the retention settings have changed.
func recordRetentionChange(tx *shard.Tx, before, after *domain.Site) {
	if before.SpamRetentionDays == after.SpamRetentionDays && before.DeleteUnreviewedSpam == after.DeleteUnreviewedSpam {
		return
	}

	var clock ExpiryClock
	tx.Get(expiryClockKey(), &clock)
	clock.Version++
	clock.Setting++
	clock.Warnings = nil
	if before.SpamRetentionDays == 0 {
		clock.EnabledAt = tx.At()
	}
	tx.Put(expiryClockKey(), clock)
}

// ExpirySchedule returns the clock and the next due entries.
func (c Client) ExpirySchedule(ctx context.Context) (ExpirySchedule, error) {
	return system.Query[ExpirySchedule](ctx, c.sys, Name, 0, opExpirySchedule, &nothing{})
}

// ChangeExpiry returns the clock after the change. It is Precondition if the version is outdated, so two nodes never
// count the same time.
func (c Client) ChangeExpiry(ctx context.Context, cmd ChangeExpiry) (ExpiryClock, error) {
	clock, _, err := system.Command[ExpiryClock](ctx, c.sys, Name, 0, opChangeExpiry, &cmd)
	return clock, err
}
