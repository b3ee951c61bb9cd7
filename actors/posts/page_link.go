package posts

import (
	"context"
	"errors"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// A removed link or merge stays as a zero value, so that a read model that reloads the shard learns of the removal.
const (
	tablePageLink = 'k' // page id → PageLink
	tableMerge    = 'm' // post id → ThreadMerged
)

var _ domain.PageLinkService = Client{}

// linkPage is a compare-and-swap on a page's link. All commands for a page reach one shard, so concurrent first
// comments create one thread.
func (s *service) linkPage(tx *shard.Tx, c *domain.LinkPage) (have domain.PageLink, err error) {
	page := c.Link.Name.ID()
	link := c.Link
	tx.Get(shard.KeyOf(tablePageLink, page), &have)
	if (have.Thread != c.Replaces && !have.Thread.IsZero()) || (have.Thread.IsZero() && link.Thread.IsZero()) {
		return have, nil
	}
	if c.Create != nil {
		if c.Create.ID != link.Thread || link.Thread.Slot() != page.Slot() {
			return have, errors.New("posts: a page's new thread is not in the slot of the page")
		}
		if _, err := s.create(tx, c.Create); err != nil {
			return have, err
		}
	}
	if link.Thread.IsZero() {
		link = domain.PageLink{}
	} else if link.CreatedAt.IsZero() {
		link.CreatedAt = tx.At()
	}

	tx.Put(shard.KeyOf(tablePageLink, page), &link)
	tx.Emit(&domain.PageLinked{Page: page, Link: link})
	return link, nil
}

func (s *service) pageLink(v *shard.View, q *byID) (link domain.PageLink, err error) {
	v.Get(shard.KeyOf(tablePageLink, q.ID), &link)
	return link, nil
}

func (s *service) mergeThread(tx *shard.Tx, c *domain.MergeThread) (merged domain.ThreadMerged, err error) {
	switch {
	case !tx.Has(key(c.Thread)):
		return merged, domain.Errorf(domain.NotFound, "Post not found.")
	case c.Thread == c.Into:
		return merged, domain.InvalidField("into", "A topic cannot be merged into itself.")
	}

	tx.Get(shard.KeyOf(tableMerge, c.Thread), &merged)
	if merged.Into != c.Into {
		merged = domain.ThreadMerged{Thread: c.Thread, Into: c.Into}
		if c.Notify && !c.Into.IsZero() {
			merged.NotifiedAt = tx.At()
		}
		tx.Put(shard.KeyOf(tableMerge, c.Thread), &merged)
		tx.Emit(&merged)
	}
	return merged, nil
}

// isMerged reports whether a post has a stored merge, whether that is in effect or not.
func isMerged(tx *shard.Tx, post domain.ID) bool {
	var merged domain.ThreadMerged
	return tx.Get(shard.KeyOf(tableMerge, post), &merged) && !merged.Into.IsZero()
}

func storedMerge(v *shard.View, q *byID) (merged domain.ThreadMerged, err error) {
	v.Get(shard.KeyOf(tableMerge, q.ID), &merged)
	return merged, nil
}

// StoredMerge implements domain.PageLinkService.
func (c Client) StoredMerge(ctx context.Context, post domain.ID) (domain.ThreadMerged, error) {
	return system.Query[domain.ThreadMerged](ctx, c.sys, Name, post.Slot(), opStoredMerge, &byID{post})
}

// LinkPage implements domain.PageLinkService.
func (c Client) LinkPage(ctx context.Context, cmd domain.LinkPage) (domain.PageLink, domain.Position, error) {
	return system.Command[domain.PageLink](ctx, c.sys, Name, cmd.Link.Name.ID().Slot(), opLinkPage, &cmd)
}

// MergeThread implements domain.PageLinkService.
func (c Client) MergeThread(ctx context.Context, cmd domain.MergeThread) (domain.Position, error) {
	_, pos, err := system.Command[domain.ThreadMerged](ctx, c.sys, Name, cmd.Thread.Slot(), opMergeThread, &cmd)
	return pos, err
}

// PageLink implements domain.PageLinkService.
func (c Client) PageLink(ctx context.Context, name domain.PageName) (domain.PageLink, error) {
	page := name.ID()
	return system.Query[domain.PageLink](ctx, c.sys, Name, page.Slot(), opPageLink, &byID{page})
}
