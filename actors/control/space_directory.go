package control

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"ticketing/domain"
	"ticketing/runtime/system"
)

// directoryAge is how old a node's knowledge of spaces may be: who was taken out of one gets in no longer than that.
const directoryAge = 4 * time.Second

// Directory answers what requests need to know of spaces and their members. It reads this node's replica, as long as
// that is as far as the leader lately was, and asks the leader otherwise. It is safe for concurrent use.
type Directory struct {
	sys    *system.System
	cache  roleCache
	list   atomic.Pointer[spaceList]
	spaces atomic.Pointer[spaceCache]

	mu    sync.Mutex
	mark  uint64    // held: mu; how far the leader was,
	asked time.Time // held: mu; at this time or later
	wrote time.Time // held: mu; when this node last changed something
}

// spaceList caches all spaces, which every view of the topic list needs.
type spaceList struct {
	version uint64 // spaceMarks.Any
	spaces  []domain.Space
}

// NewDirectory makes the directory of a node.
func NewDirectory(c Client) *Directory { return &Directory{sys: c.sys} }

// needed returns how far this node's replica has to be.
func (d *Directory) needed(ctx context.Context) (uint64, error) {
	d.mu.Lock()
	mark, good := d.mark, d.asked.After(d.wrote) && time.Since(d.asked) < directoryAge
	d.mu.Unlock()
	if good {
		return mark, nil
	}
	return d.ask(ctx)
}

// Follow asks the leader how far it is before requests have to, until ctx ends: so they do not wait for an election.
func (d *Directory) Follow(ctx context.Context) {
	t := time.NewTicker(directoryAge / 4)
	defer t.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if d.Any() {
			asking, cancel := context.WithTimeout(ctx, directoryAge)
			_, _ = d.ask(asking) // a request that needs the answer asks again, and says why there is none
			cancel()
		}
	}
}

// ask returns how far the leader is, and remembers it.
func (d *Directory) ask(ctx context.Context) (uint64, error) {
	now := time.Now()
	old := func() bool { return false }
	tell := domain.StaleAllowed(ctx)
	if tell != nil {
		ctx, old = domain.AllowStale(ctx)
	}
	marks, err := system.Query[spaceMarks](ctx, d.sys, Name, 0, opSpaceMarks, &nothing{})
	if err != nil {
		return 0, err
	}
	if old() { // good for this request alone
		tell()
		return 0, nil
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	if now.After(d.asked) {
		d.mark = marks.Any
		d.asked = now
	}
	return marks.Any, nil
}

// nearby asks this node's replica; ok is false if that has no answer.
func nearby[R any](d *Directory, op uint16, q any) (r R, ok bool) {
	if a := d.sys.Shard(Name, 0).Local(); a != nil {
		if v, err := a.Stale(op, q); err == nil {
			return v.(R), true
		}
	}
	return r, false
}

// lookUp asks this node's replica if that is far enough. What it does not find may be new: then the leader is asked.
func lookUp[R any](ctx context.Context, d *Directory, op uint16, q any) (r R, err error) {
	mark, err := d.needed(ctx)
	if err != nil {
		return r, err
	}
	if have, ok := d.localMarks(); ok && have.Any >= mark {
		if r, ok := nearby[R](d, op, q); ok {
			return r, nil
		}
	}
	return system.Query[R](ctx, d.sys, Name, 0, op, q)
}

// changed makes the next request see what this node has changed, or may have.
func (d *Directory) changed() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.wrote = time.Now()
	d.cache.outdated.Store(true)
}

// Spaces implements domain.SpaceService.
func (d *Directory) Spaces(ctx context.Context) ([]domain.Space, error) {
	mark, err := d.needed(ctx)
	if err != nil {
		return nil, err
	}

	// The marks are read before the list, so a cached list is at least as new as its version.
	have, current := d.localMarks()
	current = current && have.Any >= mark
	if cached := d.list.Load(); current && cached != nil && cached.version == have.Any {
		return slices.Clone(cached.spaces), nil
	}

	spaces, err := lookUp[[]domain.Space](ctx, d, opSpaces, &nothing{})
	if current && err == nil {
		d.list.Store(&spaceList{have.Any, slices.Clone(spaces)})
	}
	return spaces, err
}

// Any reports whether this node knows of a space beside the first.
func (d *Directory) Any() bool {
	marks, _ := d.localMarks()
	return marks.Any != 0
}

// RolesOf implements domain.SpaceService. That somebody is in no space opens nothing, and needs no leader's word: so
// the first space does not depend on control.
func (d *Directory) RolesOf(ctx context.Context, user domain.ID) (map[string]domain.Roles, error) {
	d.mu.Lock()
	mark, quiet := d.mark, time.Since(d.wrote) > directoryAge
	d.mu.Unlock()
	have, _ := d.localMarks()
	roles, _ := nearby[map[string]domain.Roles](d, opRolesOf, &byUser{user})
	if len(roles) == 0 && quiet && have.Any >= mark {
		return nil, nil
	}
	return lookUp[map[string]domain.Roles](ctx, d, opRolesOf, &byUser{user})
}

// Members implements domain.SpaceService.
func (d *Directory) Members(ctx context.Context, slug string, after domain.ID, limit int) ([]domain.Membership,
	error) {
	return system.Query[[]domain.Membership](ctx, d.sys, Name, 0, opMembers, &whichMembers{slug, after, limit})
}

// CreateSpace implements domain.SpaceService.
func (d *Directory) CreateSpace(ctx context.Context, c domain.CreateSpace) (domain.Space, error) {
	defer d.changed()
	s, _, err := system.Command[domain.Space](ctx, d.sys, Name, 0, opCreateSpace, &c)
	return s, err
}

// ChangeSpace implements domain.SpaceService.
func (d *Directory) ChangeSpace(ctx context.Context, c domain.ChangeSpace) (domain.Space, error) {
	defer d.changed()
	s, _, err := system.Command[domain.Space](ctx, d.sys, Name, 0, opChangeSpace, &c)
	return s, err
}

// SetMembership implements domain.SpaceService.
func (d *Directory) SetMembership(ctx context.Context, c domain.SetMembership) (domain.Membership, error) {
	defer d.changed()
	m, _, err := system.Command[domain.Membership](ctx, d.sys, Name, 0, opSetMembership, &c)
	return m, err
}
