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

// directoryAge is the maximum staleness of a node's view of spaces. A removed member loses access within this time.
const directoryAge = 4 * time.Second

// Directory looks up spaces and memberships for requests. It reads this node's replica if that has caught up with a
// recent version from the leader, and queries the leader otherwise. It is safe for concurrent use.
type Directory struct {
	sys    *system.System
	lease  Lease // nil on a standalone node
	cache  roleCache
	list   atomic.Pointer[spaceList]
	spaces atomic.Pointer[spaceCache]

	mu    sync.Mutex
	mark  uint64    // the leader's last known spaceMarks.Any; guarded by mu
	asked time.Time // when the query for mark started; guarded by mu
	wrote time.Time // when this node last changed a space or membership; guarded by mu
}

// spaceList caches all spaces, which every view of the topic list needs.
type spaceList struct {
	version uint64 // spaceMarks.Any
	spaces  []domain.Space
}

// NewDirectory returns a directory for this node.
func NewDirectory(c Client) *Directory { return &Directory{sys: c.sys} }

// requiredVersion returns the version (spaceMarks.Any) that the local replica must have reached to serve a read.
func (d *Directory) requiredVersion(ctx context.Context) (uint64, error) {
	d.mu.Lock()
	mark := d.mark
	good := d.asked.After(d.wrote) && time.Since(d.asked) < directoryAge
	d.mu.Unlock()
	if good {
		return mark, nil
	}
	return d.fetchLeaderVersion(ctx)
}

// Follow polls the leader's version until ctx ends, so that requests do not have to fetch it or wait for an election.
func (d *Directory) Follow(ctx context.Context) {
	if d.lease != nil { // its renewals poll
		return
	}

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
			_, _ = d.fetchLeaderVersion(asking) // a request that needs the version retries and reports the error
			cancel()
		}
	}
}

// fetchLeaderVersion queries the leader's version and caches it.
func (d *Directory) fetchLeaderVersion(ctx context.Context) (uint64, error) {
	now := time.Now()
	old := func() bool { return false }
	tell := domain.StaleAllowed(ctx)
	if tell != nil && d.lease != nil && d.lease.Frozen() { // no leader would respond
		tell()
		return 0, nil
	}
	if tell != nil {
		ctx, old = domain.AllowStale(ctx)
	}
	marks, err := system.Query[spaceMarks](ctx, d.sys, Name, 0, opSpaceMarks, &nothing{})
	if err != nil {
		return 0, err
	}
	if old() { // a stale response is acceptable only for this request
		tell()
		return 0, d.checkLease(ctx)
	}

	d.cacheLeaderVersion(marks.Any, now)
	return marks.Any, nil
}

func (d *Directory) cacheLeaderVersion(mark uint64, asked time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if asked.After(d.asked) {
		d.mark = mark
		d.asked = asked
	}
}

// queryLocal queries this node's replica. ok is false if there is no replica or the query fails.
func queryLocal[R any](d *Directory, op uint16, q any) (r R, ok bool) {
	if a := d.sys.Shard(Name, 0).Local(); a != nil {
		if v, err := a.Stale(op, q); err == nil {
			return v.(R), true
		}
	}
	return r, false
}

// queryFresh queries this node's replica if it is recent enough. It falls back to the leader otherwise, and also after
// a miss, because the record may be new.
func queryFresh[R any](ctx context.Context, d *Directory, op uint16, q any) (r R, err error) {
	mark, err := d.requiredVersion(ctx)
	if err != nil {
		return r, err
	}
	if have, ok := d.localMarks(); ok && have.Any >= mark {
		if r, ok := queryLocal[R](d, op, q); ok {
			return r, nil
		}
	}
	return system.Query[R](ctx, d.sys, Name, 0, op, q)
}

// invalidate discards the cached version after a write by this node, so that the next request sees the write. Failed
// writes count too, because they may have committed.
func (d *Directory) invalidate() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.wrote = time.Now()
	d.cache.outdated.Store(true)
}

// Spaces implements domain.SpaceService.
func (d *Directory) Spaces(ctx context.Context) ([]domain.Space, error) {
	mark, err := d.requiredVersion(ctx)
	if err != nil {
		return nil, err
	}

	// The marks are read before the list, so a cached list is at least as new as its version.
	have, current := d.localMarks()
	current = current && have.Any >= mark
	if cached := d.list.Load(); current && cached != nil && cached.version == have.Any {
		return slices.Clone(cached.spaces), nil
	}

	spaces, err := queryFresh[[]domain.Space](ctx, d, opSpaces, &nothing{})
	if current && err == nil {
		d.list.Store(&spaceList{have.Any, slices.Clone(spaces)})
	}
	return spaces, err
}

// Any reports whether this node knows of any space other than the default space.
func (d *Directory) Any() bool {
	marks, _ := d.localMarks()
	return marks.Any != 0
}

// RolesOf implements domain.SpaceService. An empty result grants no access, so it needs no confirmation from the
// leader. This keeps the default space available when the control service is not.
func (d *Directory) RolesOf(ctx context.Context, user domain.ID) (map[string]domain.Roles, error) {
	d.mu.Lock()
	mark := d.mark
	quiet := time.Since(d.wrote) > directoryAge
	d.mu.Unlock()
	have, _ := d.localMarks()
	roles, _ := queryLocal[map[string]domain.Roles](d, opRolesOf, &byUser{user})
	if len(roles) == 0 && quiet && have.Any >= mark {
		return nil, nil
	}
	return queryFresh[map[string]domain.Roles](ctx, d, opRolesOf, &byUser{user})
}

// Members implements domain.SpaceService.
func (d *Directory) Members(ctx context.Context, slug string, after domain.ID, limit int) ([]domain.Membership,
	error) {
	return system.Query[[]domain.Membership](ctx, d.sys, Name, 0, opMembers, &whichMembers{slug, after, limit})
}

// CreateSpace implements domain.SpaceService.
func (d *Directory) CreateSpace(ctx context.Context, c domain.CreateSpace) (domain.Space, error) {
	defer d.invalidate()
	s, _, err := system.Command[domain.Space](ctx, d.sys, Name, 0, opCreateSpace, &c)
	return s, err
}

// ChangeSpace implements domain.SpaceService.
func (d *Directory) ChangeSpace(ctx context.Context, c domain.ChangeSpace) (domain.Space, error) {
	defer d.invalidate()
	s, _, err := system.Command[domain.Space](ctx, d.sys, Name, 0, opChangeSpace, &c)
	return s, err
}

// SetMembership implements domain.SpaceService.
func (d *Directory) SetMembership(ctx context.Context, c domain.SetMembership) (domain.Membership, error) {
	defer d.invalidate()
	m, _, err := system.Command[domain.Membership](ctx, d.sys, Name, 0, opSetMembership, &c)
	return m, err
}
