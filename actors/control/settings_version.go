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
