package query

import (
	"bytes"
	"context"
	"encoding/binary"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// Sitemap implements domain.ForumQuery.
func (r *Relay) Sitemap(ctx context.Context, q domain.SitemapRequest) ([]domain.SitemapEntry, error) {
	defer r.mu.RUnlock()
	return r.acquire().Sitemap(ctx, q)
}

// Sitemap implements domain.ForumQuery. It bypasses the caches, so that a crawler does not evict the posts that
// people are reading.
func (p *Projection) Sitemap(ctx context.Context, q domain.SitemapRequest) ([]domain.SitemapEntry, error) {
	entries, err := p.sitemap(ctx, q)
	return entries, domain.Wrap("query.Sitemap", err)
}

// postStatus decodes a stored post without its text.
type postStatus struct {
	domain.Content `cbor:"5,keyasint"`
	Embedded       bool                `cbor:"31,keyasint,omitempty"`
	Former         domain.FormerAuthor `cbor:"1210,keyasint,omitzero"`
	Placeholder    bool                `cbor:"1211,keyasint,omitempty"`
}

func (p *Projection) sitemap(ctx context.Context, q domain.SitemapRequest) ([]domain.SitemapEntry, error) {
	public := make(map[string]domain.SpaceAccess, len(q.Spaces))
	for _, slug := range q.Spaces {
		public[slug] = domain.SpaceAccess{Slug: slug, Pages: q.Pages[slug]}
	}

	posts, err := p.db.NewIter(slotRange(kindPost, q))
	if err != nil {
		return nil, err
	}
	defer posts.Close()

	counts, err := p.db.NewIter(slotRange(kindCounts, q))
	if err != nil {
		return nil, err
	}
	defer counts.Close()

	var entries []domain.SitemapEntry
	for ok := posts.First(); ok && len(entries) < q.Limit; ok = posts.Next() {
		if err := ctx.Err(); err != nil {
			return nil, &domain.Error{Kind: domain.Unavailable, Err: err}
		}
		var post postStatus
		if err := wire.Unmarshal(posts.Value(), &post); err != nil {
			return nil, err
		}
		id := domain.ID(posts.Key()[1:])
		// Search engines find an embedded thread on its page, and a merged one in its target.
		in, listed := public[post.Space]
		if !post.Visible() || !listed || post.Embedded || p.MergedInto(id) != id {
			continue
		}
		if id.Timeless() && !in.ListsPages() { // only an import needs its text to tell
			var imported domain.Post
			if err := wire.Unmarshal(posts.Value(), &imported); err != nil {
				return nil, err
			}
			if p.isPage(&imported, in.Pages.Purpose()) {
				continue
			}
		}
		head := domain.Post{ID: id, Former: post.Former, Placeholder: post.Placeholder}
		if hidden, err := p.hidesPlaceholder(domain.Viewer{}, &head); err != nil {
			return nil, err
		} else if hidden {
			continue
		}
		commented, err := lastCommentTime(counts, id)
		if err != nil {
			return nil, err
		}
		merged, err := p.countsOfAll(p.MergedFrom(id))
		if err != nil {
			return nil, err
		}
		modified := time.UnixMilli(max(post.ModifiedAt().UnixMilli(), commented, merged.answered)).UTC()
		entries = append(entries, domain.SitemapEntry{Post: id, Modified: modified})
	}
	return entries, posts.Error()
}

// slotRange selects a part's keys of a kind that is keyed by post ID.
func slotRange(kind byte, q domain.SitemapRequest) *pebble.IterOptions {
	bound := func(part int) []byte {
		return binary.BigEndian.AppendUint16([]byte{kind}, uint16(part*domain.Slots/q.Parts))
	}
	return &pebble.IterOptions{LowerBound: bound(q.Part), UpperBound: bound(q.Part + 1)}
}

// lastCommentTime returns when a post's latest published comment appeared, in ms, or never. Seeking one iterator
// forward reads each block once, which a Get for each post does not.
func lastCommentTime(counts iterator, post domain.ID) (int64, error) {
	if key := idKey(kindCounts, post); !counts.SeekGE(key) || !bytes.Equal(counts.Key(), key) {
		return never, counts.Error()
	}
	n, err := decodeCounts(counts.Value())
	return n.answered, err
}
