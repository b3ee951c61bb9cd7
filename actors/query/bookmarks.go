package query

import (
	"context"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// kindBookmarks maps user(16) → the user's bookmarks (CBOR).
const kindBookmarks = '*'

func (c *change) putBookmarks(user domain.ID, list domain.Bookmarks) {
	if c.bookmarks == nil {
		c.bookmarks = map[domain.ID]domain.Bookmarks{}
	}
	c.bookmarks[user] = list
}

func (c *change) changeBookmark(e *domain.BookmarkChanged) error {
	list, changed := c.bookmarks[e.User]
	if !changed {
		if _, err := c.p.read(idKey(kindBookmarks, e.User), &list); err != nil {
			return err
		}
	}
	c.putBookmarks(e.User, e.Apply(list))
	return nil
}

// writeBookmarks stores the changed lists, and deletes those of deleted accounts.
func (c *change) writeBookmarks(b *pebble.Batch) error {
	for id, s := range c.users {
		if s.now.Removed {
			c.putBookmarks(id, nil)
		}
	}
	for user, list := range c.bookmarks {
		if err := setOrDelete(b, idKey(kindBookmarks, user), wire.Marshal(list), len(list) > 0); err != nil {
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
