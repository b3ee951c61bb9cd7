package control

import (
	"context"
	"slices"
	"sync"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// spaceCache holds what was read from this node's replica since that applied its last entry. Every request in a space
// needs the marks and the space, and each read from the replica takes a snapshot and decodes a row.
type spaceCache struct {
	replica *shard.Actor
	applied uint64
	marks   spaceMarks
	spaces  sync.Map // slug → *domain.Space; only those that exist, which bounds its size
}

// local returns the cache for the current state of this node's replica, or nil if there is no replica.
func (d *Directory) local() *spaceCache {
	replica := d.sys.Shard(Name, 0).Local()
	if replica == nil {
		return nil
	}

	applied := replica.Applied() // before any read, so that the cache is at least as new as this index
	if c := d.spaces.Load(); c != nil && c.replica == replica && c.applied == applied {
		return c
	}

	marks, err := replica.Stale(opSpaceMarks, &nothing{})
	if err != nil {
		return nil
	}

	c := &spaceCache{replica: replica, applied: applied, marks: marks.(spaceMarks)}
	d.spaces.Store(c)
	return c
}

// localMarks returns the versions of the space data in this node's replica. ok is false if there is none.
func (d *Directory) localMarks() (marks spaceMarks, ok bool) {
	if c := d.local(); c != nil {
		return c.marks, true
	}
	return marks, false
}

// space returns a copy of a space. ok is false if the replica does not have it.
func (c *spaceCache) space(slug string) (s domain.Space, ok bool) {
	cached, ok := c.spaces.Load(slug)
	if !ok {
		read, err := c.replica.Stale(opSpace, &bySlug{slug})
		if err != nil {
			return s, false
		}
		space := read.(domain.Space)
		cached, _ = c.spaces.LoadOrStore(space.Slug, &space)
	}
	s = *cached.(*domain.Space)
	s.Without = slices.Clone(s.Without)
	s.Embed.Origins = slices.Clone(s.Embed.Origins)
	return s, true
}

// Space implements domain.SpaceService.
func (d *Directory) Space(ctx context.Context, slug string) (domain.Space, error) {
	mark, err := d.requiredVersion(ctx)
	if err != nil {
		return domain.Space{}, err
	}
	if c := d.local(); c != nil && c.marks.Any >= mark {
		if space, ok := c.space(slug); ok {
			return space, nil
		}
	}
	return system.Query[domain.Space](ctx, d.sys, Name, 0, opSpace, &bySlug{slug}) // it may be new
}
