package control

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// A SettingsVersion identifies a state of the site settings, the spaces and their members.
type SettingsVersion struct {
	events domain.Position // every change of the site settings emits an event
	spaces uint64          // spaceMarks.Any
}

// LeaderSettings returns the current version with a linearizable read, which needs a majority. ctx must not allow stale
// reads.
func (d *Directory) LeaderSettings(ctx context.Context) (SettingsVersion, error) {
	asked := time.Now()
	marks, position, err := system.QueryWithPosition[spaceMarks](ctx, d.sys, Name, 0, opSpaceMarks, &nothing{})
	if err != nil {
		return SettingsVersion{}, err
	}

	d.cacheLeaderVersion(marks.Any, asked)
	return SettingsVersion{events: position, spaces: marks.Any}, nil
}

// HasSettings reports whether this node's replica has reached a version.
func (d *Directory) HasSettings(v SettingsVersion) bool {
	c := d.local()
	return c != nil && c.marks.Any >= v.spaces && c.replica.Feed().Head().In(Name, 0).Includes(v.events)
}

// A Lease limits how long a node may apply spaces and memberships that the leader has not confirmed. Its holder renews
// it with [Directory.LeaderSettings].
type Lease interface {
	// Confirmed reports whether the local replica's settings apply to all content that the node can serve.
	Confirmed() bool
	// Frozen reports whether Confirmed is true only because the node receives no content.
	Frozen() bool
	// Await waits for a confirmation that is overdue, unless none can be expected.
	Await(ctx context.Context)
}

// UseLease makes stale reads depend on a lease. It must be called before any other method.
func (d *Directory) UseLease(l Lease) { d.lease = l }

// checkLease refuses a stale read that could open newer content to a former reader. A replica without spaces grants
// no access.
func (d *Directory) checkLease(ctx context.Context) error {
	if d.lease == nil || !d.Any() {
		return nil
	}

	d.lease.Await(ctx)
	if !d.lease.Confirmed() {
		return domain.Errorf(domain.Unavailable, "")
	}
	return nil
}
