package gateway

import (
	"context"
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/vfs"

	"ticketing/actors/query"
	"ticketing/domain"
)

// memoryForum answers forum queries from a real read model. It builds one for every query, because tests change the
// posts and comments in memory directly.
type memoryForum struct {
	domain.ForumQuery
	m      *memory
	frozen *query.Projection
}

// freeze builds the read model once, for benchmarks. Later writes are not reflected.
func (f *memoryForum) freeze(tb testing.TB) {
	p, closeAll, err := f.build()
	if err != nil {
		tb.Fatal(err)
	}
	f.frozen = p
	tb.Cleanup(closeAll)
}

type silentLogger struct{ pebble.Logger }

func (silentLogger) Infof(string, ...any) {}

func (f *memoryForum) build() (p *query.Projection, closeAll func(), err error) {
	db, err := pebble.Open("", &pebble.Options{
		FS:         vfs.NewMem(),
		DisableWAL: true,
		Logger:     silentLogger{pebble.DefaultLogger},
	})
	if err != nil {
		return nil, nil, err
	}
	if p, err = query.Open(db); err == nil {
		err = p.Load(query.Source{}, f.state())
	}
	if err != nil {
		return nil, nil, errors.Join(err, db.Close())
	}
	return p, func() { _, _ = p.Close(), db.Close() }, nil
}

func (f *memoryForum) state() (events []domain.Event) {
	f.m.mu.Lock()
	defer f.m.mu.Unlock()
	for id, post := range f.m.posts {
		if old, ok := f.m.stalePosts[id]; ok {
			post = &old
		}
		if !f.m.unknown[id] {
			events = append(events, domain.Event{Data: &domain.PostCreated{Post: *post}})
		}
	}
	for _, c := range f.m.comments {
		events = append(events, domain.Event{Data: &domain.CommentCreated{Comment: *c}})
	}
	return events
}

func queryForum[T any](f *memoryForum, run func(*query.Projection) (T, error)) (result T, err error) {
	if f.frozen != nil {
		return run(f.frozen)
	}
	p, closeAll, err := f.build()
	if err != nil {
		return result, err
	}
	defer closeAll()
	return run(p)
}

func (f *memoryForum) Tree(ctx context.Context, v domain.Viewer, post domain.ID,
	r domain.TreeRequest) (domain.TreePage, error) {
	return queryForum(f, func(p *query.Projection) (domain.TreePage, error) { return p.Tree(ctx, v, post, r) })
}

func (f *memoryForum) HasTopics(space string) bool {
	has, _ := queryForum(f, func(p *query.Projection) (bool, error) { return p.HasTopics(space), nil })
	return has
}

func (f *memoryForum) HasOnlyPages(in domain.SpaceAccess) bool {
	has, _ := queryForum(f, func(p *query.Projection) (bool, error) { return p.HasOnlyPages(in), nil })
	return has
}

func (f *memoryForum) Topics(ctx context.Context, s domain.Scope, page domain.Page) (domain.TopicPage, error) {
	return queryForum(f, func(p *query.Projection) (domain.TopicPage, error) { return p.Topics(ctx, s, page) })
}
