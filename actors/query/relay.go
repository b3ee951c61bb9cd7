package query

import (
	"context"
	"sync"
	"time"

	"ticketing/domain"
)

var _ domain.QueryService = (*Relay)(nil)

// A Relay forwards queries to a projection, which can be replaced while the server runs.
type Relay struct {
	mu sync.RWMutex // held for reading while a query uses p's database
	p  *Projection
}

// NewRelay returns a relay that forwards to p.
func NewRelay(p *Projection) *Relay { return &Relay{p: p} }

// Replace closes old, lets fill replace the contents of its database, and opens the result with the same options. Old
// must be the relay's projection, and nothing else may use it. Queries wait meanwhile, and pending waits continue on the
// result. Watches end, and their clients reconnect.
func (r *Relay) Replace(old *Projection, fill func() error) (*Projection, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := old.Close(); err != nil {
		return nil, err
	}
	if err := fill(); err != nil {
		return nil, err
	}

	next, err := Open(old.db.DB, func(l *limits) { *l = old.limits })
	if err != nil {
		return nil, err
	}

	next.jobSignals = old.jobSignals
	next.version.Add(old.FeedVersion() + 1) // feed versions must not repeat
	r.p = next
	return next, nil
}

func (r *Relay) current() *Projection {
	defer r.mu.RUnlock()
	return r.acquire()
}

// acquire locks mu for reading and returns the current projection. The caller must unlock mu.
func (r *Relay) acquire() *Projection {
	r.mu.RLock()
	return r.p
}

// wait calls with on the current projection, and retries if the call fails and the projection was replaced meanwhile.
func (r *Relay) wait(with func(*Projection) error) error {
	for {
		p := r.current()
		if err := with(p); err == nil || p == r.current() {
			return err
		}
	}
}

// WaitFor calls [Projection.WaitFor], and keeps waiting across a replacement.
func (r *Relay) WaitFor(ctx context.Context, s Source, at Cursor) error {
	return r.wait(func(p *Projection) error { return p.WaitFor(ctx, s, at) })
}

// Feed implements domain.QueryService.
func (r *Relay) Feed(ctx context.Context, v domain.Viewer, p domain.Page) (domain.FeedPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().Feed(ctx, v, p)
}

// FeedVersion implements domain.QueryService.
func (r *Relay) FeedVersion() uint64 {
	defer r.mu.RUnlock()
	return r.acquire().FeedVersion()
}

// Thread implements domain.QueryService.
func (r *Relay) Thread(ctx context.Context, v domain.Viewer, post domain.ID,
	p domain.Page) (domain.ThreadPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().Thread(ctx, v, post, p)
}

// Search implements domain.QueryService.
func (r *Relay) Search(ctx context.Context, text string, p domain.Page) (domain.SearchPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().Search(ctx, text, p)
}

// Find implements domain.QueryService.
func (r *Relay) Find(ctx context.Context, v domain.Viewer, f domain.SearchFilter,
	p domain.Page) (domain.SearchPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().Find(ctx, v, f, p)
}

// Tickets implements domain.QueryService.
func (r *Relay) Tickets(ctx context.Context, f domain.TicketFilter, p domain.Page) (domain.TicketPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().Tickets(ctx, f, p)
}

// User implements domain.QueryService.
func (r *Relay) User(ctx context.Context, id domain.ID) (domain.User, error) {
	defer r.mu.RUnlock()
	return r.acquire().User(ctx, id)
}

// People implements domain.QueryService.
func (r *Relay) People(ctx context.Context, f domain.PeopleFilter, p domain.Page) (domain.PeoplePage, error) {
	defer r.mu.RUnlock()
	return r.acquire().People(ctx, f, p)
}

// Totals implements domain.QueryService.
func (r *Relay) Totals(ctx context.Context) (domain.Totals, error) {
	defer r.mu.RUnlock()
	return r.acquire().Totals(ctx)
}

// Statistics implements domain.QueryService.
func (r *Relay) Statistics(ctx context.Context, since time.Time) (domain.Statistics, error) {
	defer r.mu.RUnlock()
	return r.acquire().Statistics(ctx, since)
}

// Wait implements domain.QueryService.
func (r *Relay) Wait(ctx context.Context, at domain.Position) error {
	return r.wait(func(p *Projection) error { return p.Wait(ctx, at) })
}

// WaitShown implements domain.QueryService.
func (r *Relay) WaitShown(ctx context.Context, at string) error {
	return r.wait(func(p *Projection) error { return p.WaitShown(ctx, at) })
}

// OwnPosts implements domain.QueryService.
func (r *Relay) OwnPosts(ctx context.Context, author domain.ID, only domain.Status,
	p domain.Page) (domain.FeedPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().OwnPosts(ctx, author, only, p)
}

// OwnComments implements domain.QueryService.
func (r *Relay) OwnComments(ctx context.Context, author domain.ID, only domain.Status,
	p domain.Page) (domain.CommentPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().OwnComments(ctx, author, only, p)
}

// Notices implements domain.QueryService.
func (r *Relay) Notices(ctx context.Context, user domain.ID, since time.Time,
	p domain.Page) (domain.NoticePage, error) {
	defer r.mu.RUnlock()
	return r.acquire().Notices(ctx, user, since, p)
}

// ReadableNotices implements domain.QueryService.
func (r *Relay) ReadableNotices(ctx context.Context, user domain.ID, since time.Time, p domain.Page,
	canRead func(space string) bool) (domain.NoticePage, error) {
	defer r.mu.RUnlock()
	return r.acquire().ReadableNotices(ctx, user, since, p, canRead)
}

// Unread implements domain.QueryService.
func (r *Relay) Unread(ctx context.Context, user domain.ID, since time.Time) (int, error) {
	defer r.mu.RUnlock()
	return r.acquire().Unread(ctx, user, since)
}

// AuthorItems implements domain.QueryService.
func (r *Relay) AuthorItems(ctx context.Context, author domain.ID) (domain.AuthorItems, error) {
	defer r.mu.RUnlock()
	return r.acquire().AuthorItems(ctx, author)
}

// Watch implements domain.QueryService.
func (r *Relay) Watch(in domain.Interest, after string) (domain.Watch, error) {
	defer r.mu.RUnlock()
	return r.acquire().Watch(in, after)
}

// TotalsIn implements domain.QueryService.
func (r *Relay) TotalsIn(ctx context.Context, spaces ...string) (domain.Totals, error) {
	defer r.mu.RUnlock()
	return r.acquire().TotalsIn(ctx, spaces...)
}

// StatisticsIn implements domain.QueryService.
func (r *Relay) StatisticsIn(ctx context.Context, space string, since time.Time) (domain.Statistics, error) {
	defer r.mu.RUnlock()
	return r.acquire().StatisticsIn(ctx, space, since)
}

// AuthorItemsIn implements domain.QueryService.
func (r *Relay) AuthorItemsIn(ctx context.Context, space string, author domain.ID) (domain.AuthorItems, error) {
	defer r.mu.RUnlock()
	return r.acquire().AuthorItemsIn(ctx, space, author)
}

// SpaceOf implements domain.QueryService.
func (r *Relay) SpaceOf(post domain.ID) (space string, known bool, err error) {
	defer r.mu.RUnlock()
	return r.acquire().SpaceOf(post)
}
