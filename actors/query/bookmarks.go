package query

import (
	"context"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// kindBookmarks maps user(16) → the user's bookmarks (CBOR).
const kindBookmarks = '*'

// writeBookmarks stores the changed lists, and deletes those of deleted accounts, for which a snapshot has no event.
func (c *change) writeBookmarks(b *pebble.Batch) error {
	for id, s := range c.users {
		if s.now.Removed {
			c.bookmarks = append(c.bookmarks, &domain.BookmarksChanged{User: id})
		}
	}
	for _, e := range c.bookmarks {
		err := setOrDelete(b, idKey(kindBookmarks, e.User), wire.Marshal(e.Bookmarks), len(e.Bookmarks) > 0)
		if err != nil {
			return err
		}
	}
	return nil
}

// Bookmarks implements domain.ProfileQuery.
func (p *Projection) Bookmarks(_ context.Context, user domain.ID) (saved domain.Bookmarks, err error) {
	_, err = p.read(idKey(kindBookmarks, user), &saved)
	return saved, domain.Wrap("query.Bookmarks", err)
}

// Bookmarks implements domain.ProfileQuery.
func (r *Relay) Bookmarks(ctx context.Context, user domain.ID) (domain.Bookmarks, error) {
	defer r.mu.RUnlock()
	return r.acquire().Bookmarks(ctx, user)
}
