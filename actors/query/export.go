package query

import (
	"context"
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// exportPage is how many keys one call reads. No iterator stays open while a caller waits for a slow client.
const exportPage = 256

// scanPage visits the next page of keys that have a prefix and sort after last.
func (p *Projection) scanPage(prefix, last []byte, visit func(k, v []byte) error) error {
	it, err := p.db.NewIter(&pebble.IterOptions{
		LowerBound: append(last[:len(last):len(last)], 0),
		UpperBound: prefixEnd(prefix),
	})
	if err != nil {
		return err
	}
	for n, ok := 0, it.First(); ok && err == nil && n < exportPage; n, ok = n+1, it.Next() {
		err = visit(it.Key(), it.Value())
	}
	return errors.Join(err, it.Close())
}

// AllComments implements domain.ExportQuery.
func (p *Projection) AllComments(_ context.Context, post domain.ID, after *domain.Comment) (all []domain.Comment,
	err error) {
	prefix := idKey(kindComment, post)
	last := prefix
	if after != nil {
		last = appendCommentKey(nil, post, placeOf(after.CreatedAt, after.ID))
	}
	err = p.scanPage(prefix, last, func(k, v []byte) error {
		c, err := decodeComment(post, lastPlace(k).id, v)
		all = append(all, c)
		return err
	})
	return all, domain.Wrap("query.AllComments", err)
}

// AnyComment implements domain.ExportQuery.
func (p *Projection) AnyComment(_ context.Context, post, id domain.ID) (domain.Comment, error) {
	c, ok, err := p.comment(post, id)
	if err != nil || !ok {
		return c, domain.Wrap("query.AnyComment", orNotFound(err, "Comment not found."))
	}
	return c, nil
}

// AllUsers implements domain.ExportQuery.
func (p *Projection) AllUsers(_ context.Context, after domain.ID) ([]domain.User, error) {
	return pageByID[domain.User](p, []byte{kindUser}, after)
}

// AllPosts implements domain.ExportQuery.
func (p *Projection) AllPosts(after domain.ID) ([]domain.Post, error) {
	return pageByID[domain.Post](p, []byte{kindPost}, after)
}

// AllSanctions implements domain.ExportQuery.
func (p *Projection) AllSanctions(after domain.ID) ([]domain.Sanction, error) {
	return pageByID[domain.Sanction](p, sanctionKey(sanctionRecord, nil), after)
}

func pageByID[T any](p *Projection, prefix []byte, after domain.ID) (all []T, err error) {
	err = p.scanPage(prefix, slices.Concat(prefix, after[:]), func(_, v []byte) error {
		all = append(all, *new(T))
		return wire.Unmarshal(v, &all[len(all)-1])
	})
	return all, domain.Wrap("query.pageByID", err)
}

// AllComments implements domain.ExportQuery.
func (r *Relay) AllComments(ctx context.Context, post domain.ID, after *domain.Comment) ([]domain.Comment, error) {
	defer r.mu.RUnlock()
	return r.acquire().AllComments(ctx, post, after)
}

// AnyComment implements domain.ExportQuery.
func (r *Relay) AnyComment(ctx context.Context, post, id domain.ID) (domain.Comment, error) {
	defer r.mu.RUnlock()
	return r.acquire().AnyComment(ctx, post, id)
}

// AllUsers implements domain.ExportQuery.
func (r *Relay) AllUsers(ctx context.Context, after domain.ID) ([]domain.User, error) {
	defer r.mu.RUnlock()
	return r.acquire().AllUsers(ctx, after)
}

// AllPosts implements domain.ExportQuery.
func (r *Relay) AllPosts(after domain.ID) ([]domain.Post, error) {
	defer r.mu.RUnlock()
	return r.acquire().AllPosts(after)
}

// AllSanctions implements domain.ExportQuery.
func (r *Relay) AllSanctions(after domain.ID) ([]domain.Sanction, error) {
	defer r.mu.RUnlock()
	return r.acquire().AllSanctions(after)
}
