package query

import (
	"context"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// listContentErasures keeps the list of the accounts that have a [domain.User.Erasure].
func (c *change) listContentErasures(b *pebble.Batch) error {
	for id, s := range c.users {
		if s.now == nil || !s.now.Removed {
			continue
		}

		key := ticketList(contentErasures, id[:]...)
		if !s.now.Erasure.Pending() {
			if err := b.Delete(key, nil); err != nil {
				return err
			}
			continue
		}
		if err := b.Set(key, nil, nil); err != nil {
			return err
		}
		select {
		case c.p.erasureStarted <- struct{}{}:
		default:
		}
	}
	return nil
}

// ErasureStarted returns a channel that receives a value when there is content to erase. It is for one receiver.
func (p *Projection) ErasureStarted() <-chan struct{} { return p.erasureStarted }

// HasContentErasures reports whether [Projection.ContentErasures] has any.
func (p *Projection) HasContentErasures() (bool, error) {
	p.write.Lock() // the channel is signaled before the commit
	defer p.write.Unlock()
	found, err := p.hasPrefix(ticketList(contentErasures))
	return found, domain.Wrap("query.HasContentErasures", err)
}

// ContentErasures returns the unfinished erasures of deleted accounts' content.
func (p *Projection) ContentErasures(ctx context.Context) (all []domain.ErasureProgress, err error) {
	prefix := ticketList(contentErasures)
	err = p.scan(prefix, func(k, _ []byte) error {
		u, err := p.User(ctx, domain.ID(k[len(prefix):]))
		if err != nil || !u.Erasure.Pending() {
			return err
		}
		left, err := countActivity(p.db, u.ID)
		if err != nil {
			return err
		}

		progress := domain.ErasureProgress{Account: u.ID, ContentErasure: u.Erasure}
		if u.Erasure.Comments {
			progress.Remaining += int(left.comments)
		}
		if u.Erasure.Posts {
			progress.Remaining += int(left.posts)
		}
		all = append(all, progress)
		return nil
	})
	return all, domain.Wrap("query.ContentErasures", err)
}

// OwnItemIDs returns a page of an author's posts or comments that are not deleted, in every space and status, and the
// cursor of the next page.
func (p *Projection) OwnItemIDs(author domain.ID, kind domain.ItemKind,
	pg domain.Page) (ids []domain.ID, next string, err error) {
	g := p.pager(pg)
	err = p.scanAuthorItems(ownRange(author, kind, 0), listPosts, pg, func(at place, _ []byte) (bool, error) {
		taken, end := g.take(at, true)
		if taken {
			ids = append(ids, at.id)
		}
		return !end, nil
	})
	return ids, g.next(listPosts), domain.Wrap("query.OwnItemIDs", err)
}

// ContentErasures is [Projection.ContentErasures].
func (r *Relay) ContentErasures(ctx context.Context) ([]domain.ErasureProgress, error) {
	defer r.mu.RUnlock()
	return r.acquire().ContentErasures(ctx)
}

// OwnItemIDs is [Projection.OwnItemIDs].
func (r *Relay) OwnItemIDs(author domain.ID, kind domain.ItemKind, pg domain.Page) ([]domain.ID, string, error) {
	defer r.mu.RUnlock()
	return r.acquire().OwnItemIDs(author, kind, pg)
}
