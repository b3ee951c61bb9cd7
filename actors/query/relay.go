package query

import (
	"context"
	"sync"
	"time"

	"ticketing/domain"
)

var _ domain.QueryService = (*Relay)(nil)

// A Relay answers from one projection, and after [Relay.HandOver] from another.
type Relay struct {
	mu sync.RWMutex // held by whoever reads p's DB
	p  *Projection
}

// NewRelay begins with a projection.
func NewRelay(p *Projection) *Relay { return &Relay{p: p} }

// HandOver lets next answer, and closes the projection that did: nobody reads its DB any more. Waits go on with next;
// watches end, and their clients come back. No events may be applied to the old one meanwhile.
func (r *Relay) HandOver(next *Projection) error {
	r.mu.Lock()
	old := r.p
	next.version.Add(old.FeedVersion() + 1) // no version comes twice
	r.p = next
	r.mu.Unlock()
	return old.Close()
}

func (r *Relay) current() *Projection {
	defer r.mu.RUnlock()
	return r.hold()
}

// hold returns the projection that answers, with mu held for reading.
func (r *Relay) hold() *Projection {
	r.mu.RLock()
	return r.p
}

// wait waits with the projection that answers, and with the next one if it is handed over meanwhile.
func (r *Relay) wait(with func(*Projection) error) error {
	for {
		p := r.current()
		if err := with(p); err == nil || p == r.current() {
			return err
		}
	}
}

// WaitFor is [Projection.WaitFor].
func (r *Relay) WaitFor(ctx context.Context, s Source, at Cursor) error {
	return r.wait(func(p *Projection) error { return p.WaitFor(ctx, s, at) })
}

// Feed implements domain.QueryService.
func (r *Relay) Feed(ctx context.Context, v domain.Viewer, p domain.Page) (domain.FeedPage, error) {
	defer r.mu.RUnlock()
	return r.hold().Feed(ctx, v, p)
}

// FeedVersion implements domain.QueryService.
func (r *Relay) FeedVersion() uint64 {
	defer r.mu.RUnlock()
	return r.hold().FeedVersion()
}

// Thread implements domain.QueryService.
func (r *Relay) Thread(ctx context.Context, v domain.Viewer, post domain.ID,
	p domain.Page) (domain.ThreadPage, error) {
	defer r.mu.RUnlock()
	return r.hold().Thread(ctx, v, post, p)
}

// Search implements domain.QueryService.
func (r *Relay) Search(ctx context.Context, text string, p domain.Page) (domain.SearchPage, error) {
	defer r.mu.RUnlock()
	return r.hold().Search(ctx, text, p)
}

// Find implements domain.QueryService.
func (r *Relay) Find(ctx context.Context, v domain.Viewer, f domain.SearchFilter,
	p domain.Page) (domain.SearchPage, error) {
	defer r.mu.RUnlock()
	return r.hold().Find(ctx, v, f, p)
}

// Tickets implements domain.QueryService.
func (r *Relay) Tickets(ctx context.Context, f domain.TicketFilter, p domain.Page) (domain.TicketPage, error) {
	defer r.mu.RUnlock()
	return r.hold().Tickets(ctx, f, p)
}

// User implements domain.QueryService.
func (r *Relay) User(ctx context.Context, id domain.ID) (domain.User, error) {
	defer r.mu.RUnlock()
	return r.hold().User(ctx, id)
}

// People implements domain.QueryService.
func (r *Relay) People(ctx context.Context, f domain.PeopleFilter, p domain.Page) (domain.PeoplePage, error) {
	defer r.mu.RUnlock()
	return r.hold().People(ctx, f, p)
}

// Totals implements domain.QueryService.
func (r *Relay) Totals(ctx context.Context) (domain.Totals, error) {
	defer r.mu.RUnlock()
	return r.hold().Totals(ctx)
}

// Statistics implements domain.QueryService.
func (r *Relay) Statistics(ctx context.Context, since time.Time) (domain.Statistics, error) {
	defer r.mu.RUnlock()
	return r.hold().Statistics(ctx, since)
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
	return r.hold().OwnPosts(ctx, author, only, p)
}

// OwnComments implements domain.QueryService.
func (r *Relay) OwnComments(ctx context.Context, author domain.ID, only domain.Status,
	p domain.Page) (domain.CommentPage, error) {
	defer r.mu.RUnlock()
	return r.hold().OwnComments(ctx, author, only, p)
}

// Notices implements domain.QueryService.
func (r *Relay) Notices(ctx context.Context, user domain.ID, since time.Time,
	p domain.Page) (domain.NoticePage, error) {
	defer r.mu.RUnlock()
	return r.hold().Notices(ctx, user, since, p)
}

// ReadableNotices implements domain.QueryService.
func (r *Relay) ReadableNotices(ctx context.Context, user domain.ID, since time.Time, p domain.Page,
	canRead func(space string) bool) (domain.NoticePage, error) {
	defer r.mu.RUnlock()
	return r.hold().ReadableNotices(ctx, user, since, p, canRead)
}

// Unread implements domain.QueryService.
func (r *Relay) Unread(ctx context.Context, user domain.ID, since time.Time) (int, error) {
	defer r.mu.RUnlock()
	return r.hold().Unread(ctx, user, since)
}

// AuthorItems implements domain.QueryService.
func (r *Relay) AuthorItems(ctx context.Context, author domain.ID) (domain.AuthorItems, error) {
	defer r.mu.RUnlock()
	return r.hold().AuthorItems(ctx, author)
}

// Watch implements domain.QueryService.
func (r *Relay) Watch(in domain.Interest, after string) (domain.Watch, error) {
	defer r.mu.RUnlock()
	return r.hold().Watch(in, after)
}

// TotalsIn implements domain.QueryService.
func (r *Relay) TotalsIn(ctx context.Context, spaces ...string) (domain.Totals, error) {
	defer r.mu.RUnlock()
	return r.hold().TotalsIn(ctx, spaces...)
}

// StatisticsIn implements domain.QueryService.
func (r *Relay) StatisticsIn(ctx context.Context, space string, since time.Time) (domain.Statistics, error) {
	defer r.mu.RUnlock()
	return r.hold().StatisticsIn(ctx, space, since)
}

// AuthorItemsIn implements domain.QueryService.
func (r *Relay) AuthorItemsIn(ctx context.Context, space string, author domain.ID) (domain.AuthorItems, error) {
	defer r.mu.RUnlock()
	return r.hold().AuthorItemsIn(ctx, space, author)
}

// SpaceOf implements domain.QueryService.
func (r *Relay) SpaceOf(post domain.ID) (space string, known bool, err error) {
	defer r.mu.RUnlock()
	return r.hold().SpaceOf(post)
}
