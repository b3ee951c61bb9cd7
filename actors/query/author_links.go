package query

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// kindAuthorLink begins the keys of authors' links; see doc.go.
const kindAuthorLink = '&'

// maxLinkMatches bounds the uses that are read for a mailbox or a key. It is high, so that a banned author cannot hide
// among a few aliases.
const maxLinkMatches = 512

var _ domain.AuthorLinkQuery = (*Projection)(nil)

func authorLinksKey(author domain.ID) []byte { return append([]byte{kindAuthorLink, 0}, author[:]...) }

func linkPrefix(l domain.AuthorLink) []byte { return append([]byte{kindAuthorLink, 1}, l.Hash[:]...) }

func linkUseKey(l domain.AuthorLink, author domain.ID) []byte {
	return slices.Concat(linkPrefix(l), author[:], []byte(l.Space))
}

func (c *change) putAuthorLinks(a *domain.AuthorLinks) error {
	if c.authorLinks == nil {
		c.authorLinks = map[domain.ID]*domain.AuthorLinks{}
	}
	c.authorLinks[a.Author] = a
	return nil
}

// writeAuthorLinks indexes the stored links, and the current mailboxes of accounts.
func (c *change) writeAuthorLinks(b *pebble.Batch) (err error) {
	for id, s := range c.users {
		var before string
		if s.before != nil {
			before = domain.Mailbox(s.before.Email)
		}
		if now := domain.Mailbox(s.now.Email); now != before {
			if before != "" {
				err = errors.Join(err, b.Delete(linkUseKey(domain.CurrentMailboxLink(before), id), nil))
			}
			if now != "" {
				err = errors.Join(err, b.Set(linkUseKey(domain.CurrentMailboxLink(now), id), nil, nil))
			}
		}
	}
	for id, now := range c.authorLinks {
		before, failed := c.p.LinksOf(context.Background(), id)
		err = errors.Join(err, failed,
			setOrDelete(b, authorLinksKey(id), wire.Marshal(now), len(now.Links)+len(now.Distinct) > 0))
		for _, l := range before.Links {
			err = errors.Join(err, b.Delete(linkUseKey(l, id), nil))
		}
		for _, l := range now.Links {
			if !l.Unlisted {
				times := appendMS(appendMS(nil, l.At.UnixMilli()), now.Since.UnixMilli())
				err = errors.Join(err, b.Set(linkUseKey(l, id), times, nil))
			}
		}
	}
	return err
}

// LinksOf implements domain.AuthorLinkQuery.
func (p *Projection) LinksOf(_ context.Context, author domain.ID) (a domain.AuthorLinks, err error) {
	_, err = p.read(authorLinksKey(author), &a)
	return a, domain.Wrap("query.LinksOf", err)
}

// LinkMatches implements domain.AuthorLinkQuery.
func (p *Projection) LinkMatches(_ context.Context, links []domain.AuthorLink) (all []domain.LinkMatch, err error) {
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: []byte{kindAuthorLink, 1},
		UpperBound: []byte{kindAuthorLink, 2}})
	if err != nil {
		return nil, domain.Wrap("query.LinkMatches", err)
	}
	defer it.Close()
	for _, l := range links {
		prefix, left := linkPrefix(l), maxLinkMatches
		if l.Kind == domain.LinkNetwork {
			left = domain.MaxLinkCount + 1 // one may be the author's own
		}
		for ok := it.SeekGE(prefix); ok && left > 0 && bytes.HasPrefix(it.Key(), prefix); ok = it.Next() {
			rest := it.Key()[len(prefix):]
			m := domain.LinkMatch{Author: domain.ID(rest), Kind: l.Kind, Space: string(rest[len(domain.ID{}):])}
			if times := it.Value(); len(times) > 0 {
				m.At, m.Since = time.UnixMilli(readMS(times)), time.UnixMilli(readMS(times[8:]))
			}
			all, left = append(all, m), left-1
		}
	}
	return all, domain.Wrap("query.LinkMatches", it.Error())
}

// LinksOf implements domain.AuthorLinkQuery.
func (r *Relay) LinksOf(ctx context.Context, author domain.ID) (domain.AuthorLinks, error) {
	defer r.mu.RUnlock()
	return r.hold().LinksOf(ctx, author)
}

// LinkMatches implements domain.AuthorLinkQuery.
func (r *Relay) LinkMatches(ctx context.Context, links []domain.AuthorLink) ([]domain.LinkMatch, error) {
	defer r.mu.RUnlock()
	return r.hold().LinkMatches(ctx, links)
}
