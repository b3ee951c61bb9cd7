package query

import (
	"context"
	"encoding/binary"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// Sitemap implements domain.SitemapQuery.
func (r *Relay) Sitemap(ctx context.Context, q domain.SitemapRequest) ([]domain.SitemapEntry, error) {
	defer r.mu.RUnlock()
	return r.hold().Sitemap(ctx, q)
}

// Sitemap implements domain.SitemapQuery. It bypasses the caches, so that a crawler does not evict the posts that
// people are reading.
func (p *Projection) Sitemap(ctx context.Context, q domain.SitemapRequest) ([]domain.SitemapEntry, error) {
	entries, err := p.sitemap(ctx, q)
	return entries, domain.Wrap("query.Sitemap", err)
}

func (p *Projection) sitemap(ctx context.Context, q domain.SitemapRequest) ([]domain.SitemapEntry, error) {
	public := make(map[string]bool, len(q.Spaces))
	for _, space := range q.Spaces {
		public[space] = true
	}
	bound := func(part int) []byte {
		return binary.BigEndian.AppendUint16([]byte{kindPost}, uint16(part*domain.Slots/q.Parts))
	}
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: bound(q.Part), UpperBound: bound(q.Part + 1)})
	if err != nil {
		return nil, err
	}
	defer it.Close()
	var entries []domain.SitemapEntry
	for ok := it.First(); ok && len(entries) < q.Limit; ok = it.Next() {
		if err := ctx.Err(); err != nil {
			return nil, &domain.Error{Kind: domain.Unavailable, Err: err}
		}
		var post domain.Post
		if err := wire.Unmarshal(it.Value(), &post); err != nil {
			return nil, err
		}
		if !post.Visible() || !public[post.Space] {
			continue
		}
		modified, err := p.lastModified(&post)
		if err != nil {
			return nil, err
		}
		entries = append(entries, domain.SitemapEntry{Post: post.ID, Modified: modified})
	}
	return entries, it.Error()
}

// lastModified returns when a post or its published comments last changed.
func (p *Projection) lastModified(post *domain.Post) (time.Time, error) {
	stored, ok, err := p.get(idKey(kindCounts, post.ID))
	if err != nil || !ok {
		return post.ModifiedAt(), err
	}
	n, err := decodeCounts(stored)
	return time.UnixMilli(max(post.ModifiedAt().UnixMilli(), n.answered)).UTC(), err
}
