package query

import (
	"context"
	"errors"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

const (
	kindPageLink   = '@' // page(16) → link (CBOR)
	kindThreadPage = '#' // thread(16) page(16) → nothing
)

var (
	_ domain.PageLinkQuery = (*Projection)(nil)
	_ domain.PageLinkQuery = (*Relay)(nil)
)

func threadPageKey(thread, page domain.ID) []byte {
	return append(idKey(kindThreadPage, thread), page[:]...)
}

func (c *change) putPageLink(e *domain.PageLinked) error {
	if c.links == nil {
		c.links = map[domain.ID]*domain.PageLink{}
	}
	c.links[e.Page] = &e.Link
	return nil
}

func (c *change) writePageLinks(b *pebble.Batch) error {
	for page, link := range c.links {
		before, err := c.p.pageLink(page)
		if err == nil && before.Thread != link.Thread && !before.Thread.IsZero() {
			err = b.Delete(threadPageKey(before.Thread, page), nil)
		}
		if err == nil && !link.Thread.IsZero() {
			err = b.Set(threadPageKey(link.Thread, page), nil, nil)
		}
		err = errors.Join(err, setOrDelete(b, idKey(kindPageLink, page), wire.Marshal(link), !link.Thread.IsZero()))
		if err != nil {
			return err
		}
	}
	return nil
}

func (p *Projection) pageLink(page domain.ID) (link domain.PageLink, err error) {
	_, err = p.read(idKey(kindPageLink, page), &link)
	return link, err
}

// PageLink implements domain.PageLinkQuery.
func (p *Projection) PageLink(_ context.Context, name domain.PageName) (domain.PageLink, error) {
	link, err := p.pageLink(name.ID())
	return link, domain.Wrap("query.PageLink", err)
}

// PageLinksTo implements domain.PageLinkQuery.
func (p *Projection) PageLinksTo(_ context.Context, thread domain.ID) (links []domain.PageLink, err error) {
	prefix := idKey(kindThreadPage, thread)
	err = p.scan(prefix, func(k, _ []byte) error {
		link, err := p.pageLink(domain.ID(k[len(prefix):]))
		if link.Thread == thread { // unless it has just changed
			links = append(links, link)
		}
		return err
	})
	slices.SortStableFunc(links, func(a, b domain.PageLink) int { return a.CreatedAt.Compare(b.CreatedAt) })
	return links, domain.Wrap("query.PageLinksTo", err)
}

// PageLinksIn implements domain.PageLinkQuery.
func (p *Projection) PageLinksIn(_ context.Context, space string) (links []domain.PageLink, err error) {
	err = p.scan([]byte{kindPageLink}, func(_, v []byte) error {
		var link domain.PageLink
		err := wire.Unmarshal(v, &link)
		if link.Name.Space == space {
			links = append(links, link)
		}
		return err
	})
	return links, domain.Wrap("query.PageLinksIn", err)
}

// PageLink implements domain.PageLinkQuery.
func (r *Relay) PageLink(ctx context.Context, name domain.PageName) (domain.PageLink, error) {
	defer r.mu.RUnlock()
	return r.acquire().PageLink(ctx, name)
}

// PageLinksTo implements domain.PageLinkQuery.
func (r *Relay) PageLinksTo(ctx context.Context, thread domain.ID) ([]domain.PageLink, error) {
	defer r.mu.RUnlock()
	return r.acquire().PageLinksTo(ctx, thread)
}

// PageLinksIn implements domain.PageLinkQuery.
func (r *Relay) PageLinksIn(ctx context.Context, space string) ([]domain.PageLink, error) {
	defer r.mu.RUnlock()
	return r.acquire().PageLinksIn(ctx, space)
}
