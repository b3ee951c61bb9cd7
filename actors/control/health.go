package control

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableHealth has one key, whose value is the [HealthRecord].
const tableHealth = 'Y'

// HealthRecord has what the health checks must remember across restarts and failovers.
type HealthRecord struct {
	Email     EmailRecord   `cbor:"1,keyasint,omitzero"`
	Backup    BackupRecord  `cbor:"2,keyasint,omitzero"`
	Announced Announcements `cbor:"3,keyasint,omitzero"`
}

// EmailRecord is the latest result of using the SMTP server, on any node.
type EmailRecord struct {
	At     time.Time `cbor:"1,keyasint,omitzero"`
	SentAt time.Time `cbor:"2,keyasint,omitzero"`  // when the server last accepted an email
	Error  string    `cbor:"3,keyasint,omitempty"` // empty after a success; contains no recipient
	// Unreachable means that Error occurred while connecting or authenticating, so a connection can disprove it.
	Unreachable  bool      `cbor:"4,keyasint,omitempty"`
	FailingSince time.Time `cbor:"5,keyasint,omitzero"` // the first of the failures in a row
}

// BackupRecord is the state of the scheduled backups.
type BackupRecord struct {
	Version uint64 `cbor:"1,keyasint,omitempty"` // increases with each change
	// Target identifies the destination and the recipient of the latest attempt.
	Target      string    `cbor:"2,keyasint,omitempty"`
	AttemptedAt time.Time `cbor:"3,keyasint,omitzero"`
	// Attempts counts the attempts since the last success, including one that is running or was interrupted.
	Attempts int          `cbor:"4,keyasint,omitempty"`
	Error    string       `cbor:"5,keyasint,omitempty"` // of the last attempt that has ended
	Last     StoredBackup `cbor:"6,keyasint,omitzero"`  // the last verified backup for Target
	// Unfinished means that the latest attempt is still running, or was interrupted.
	Unfinished bool `cbor:"7,keyasint,omitempty"`
	// Catalog outlasts a change of Target. It is nil in a record from before format 10.
	Catalog *BackupCatalog `cbor:"8,keyasint,omitempty"`
}

// StoredBackup describes a verified backup.
type StoredBackup struct {
	At            time.Time `cbor:"1,keyasint"` // when it began
	Location      string    `cbor:"2,keyasint"`
	Bytes         int64     `cbor:"3,keyasint"`
	MissingImages int       `cbor:"4,keyasint,omitempty"` // lost image files, unless the owner has accepted that
	// Foreign counts the backups of other clusters at the destination, which are never deleted.
	Foreign int `cbor:"5,keyasint,omitempty"`
	// Warning is a problem that did not prevent the backup, such as older ones that cannot be deleted.
	Warning string `cbor:"6,keyasint,omitempty"`
}

// Announcements lists the current problems of which the operators were told.
type Announcements struct {
	Version  uint64   `cbor:"1,keyasint,omitempty"` // increases with each change
	Problems []string `cbor:"2,keyasint,omitempty"`
	// DeliveredAt has the time of the last delivered announcement, by the name of the check.
	DeliveredAt map[string]time.Time `cbor:"3,keyasint,omitempty"`
}

// DiscardIfFuture empties a result from a clock that was ahead, because it would win every merge until that time.
func (r *EmailRecord) DiscardIfFuture(now time.Time) {
	if domain.FutureDated(r.At, now) || domain.FutureDated(r.SentAt, now) {
		*r = EmailRecord{}
	}
}

// Merge takes the parts of other that are newer. It reports false if other has a versioned part that is not, which
// means that another node changed that part first.
func (r *HealthRecord) Merge(other HealthRecord) (current bool) {
	current = (other.Backup.Version == 0 || other.Backup.Version > r.Backup.Version) &&
		(other.Announced.Version == 0 || other.Announced.Version > r.Announced.Version)

	if other.Backup.Version > r.Backup.Version {
		r.Backup = other.Backup
	}
	if other.Announced.Version > r.Announced.Version {
		r.Announced = other.Announced
	}

	sentAt := r.Email.SentAt
	if other.Email.SentAt.After(sentAt) {
		sentAt = other.Email.SentAt
	}
	if !other.Email.At.Before(r.Email.At) {
		r.Email = other.Email
	}
	r.Email.SentAt = sentAt
	return current
}

// ErrHealthChanged is the error of an update that another node's update has preceded.
var ErrHealthChanged = domain.Errorf(domain.Conflict, "Another node has changed the health record.")

type updateHealth struct {
	domain.Meta `cbor:"1,keyasint"`
	Change      HealthRecord `cbor:"2,keyasint"`
}

func healthHandlers() []shard.Handler {
	return []shard.Handler{shard.Command(opUpdateHealth, mergeHealth), shard.Query(opHealth, readHealth)}
}

func readHealth(v *shard.View, _ *nothing) (r HealthRecord, _ error) {
	v.Get(at(tableHealth), &r)
	return r, nil
}

func mergeHealth(tx *shard.Tx, c *updateHealth) (struct{}, error) {
	r, _ := readHealth(&tx.View, nil)
	if !c.Change.Email.At.IsZero() {
		r.Email.DiscardIfFuture(tx.At())
	}
	if !r.Merge(c.Change) {
		return struct{}{}, ErrHealthChanged
	}

	tx.Put(at(tableHealth), r)
	return struct{}{}, nil
}

// IsHealthRecord reports whether a key holds the [HealthRecord], which a restored cluster does not inherit.
func IsHealthRecord(k shard.Key) bool { return k.Table() == tableHealth }

// UpdateHealth merges a change into the cluster's [HealthRecord].
func (c Client) UpdateHealth(ctx context.Context, change HealthRecord) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, 0, opUpdateHealth, &updateHealth{Change: change})
	return err
}

// Health returns the cluster's [HealthRecord] from this node's replica. It is empty if there is no replica.
func (c Client) Health() HealthRecord {
	if a := c.sys.Shard(Name, 0).Local(); a != nil {
		if r, err := a.Stale(opHealth, &nothing{}); err == nil {
			return r.(HealthRecord)
		}
	}
	return HealthRecord{}
}
