package users

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

var errTooManyBookmarks = domain.Errorf(domain.Conflict, "You can have at most %d bookmarks. Remove one first.",
	domain.MaxBookmarks)

func setBookmark(tx *shard.Tx, c *domain.SetBookmark) (done struct{}, _ error) {
	if _, err := activeAccount(&tx.View, c.User); err != nil {
		return done, err
	}

	header := loadBookmarkHeader(&tx.View, c.User)
	has := header.Inline.Has(c.Item) || tx.Has(bookmarkKey(c.User, c.Item))
	if has == c.Saved {
		return done, nil
	}
	if c.Saved && len(header.Inline)+header.Rows >= domain.MaxBookmarks {
		return done, errTooManyBookmarks
	}

	change := &domain.BookmarkChanged{
		User:     c.User,
		Bookmark: domain.Bookmark{Post: c.Post, Item: c.Item, At: tx.At()},
		Saved:    c.Saved,
	}
	if len(header.Inline) > 0 {
		saveBookmarks(tx, &domain.BookmarksChanged{User: c.User, Bookmarks: change.Apply(header.Inline)})
		return done, nil
	}

	if c.Saved {
		header.addRow(tx, change.Bookmark)
	} else {
		header.deleteRow(tx, c.Item)
	}
	header.store(tx)
	tx.Emit(change)
	return done, nil
}

// eraseBookmarks deletes the bookmarks of a deleted account.
func eraseBookmarks(tx *shard.Tx, user domain.ID) {
	if tx.Has(bookmarksKey(user)) {
		saveBookmarks(tx, &domain.BookmarksChanged{User: user})
	}
}

// mergeBookmarks applies what an import adds to and removes from the bookmarks of the previous import.
func mergeBookmarks(tx *shard.Tx, c *domain.RestorePreferences, base *preferencesBaseline) domain.RestoreOutcome {
	items := make([]domain.ID, len(c.Bookmarks))
	for i, b := range c.Bookmarks {
		items[i] = b.Item
	}

	added, removed := advance(&base.Bookmarks, items, c.Scope)
	list := loadBookmarks(&tx.View, c.Account.User)
	before := slices.Clone(list.Bookmarks)
	list.Bookmarks = slices.DeleteFunc(list.Bookmarks, func(b domain.Bookmark) bool { return removed[b.Item] })
	for _, b := range c.Bookmarks {
		if added[b.Item] && !list.Bookmarks.Has(b.Item) && len(list.Bookmarks) < domain.MaxBookmarks {
			list.Bookmarks = append(list.Bookmarks, b)
		}
	}

	if slices.Equal(before, list.Bookmarks) {
		return domain.RestoreUnchanged
	}

	slices.SortStableFunc(list.Bookmarks, func(a, b domain.Bookmark) int { return a.At.Compare(b.At) })
	saveBookmarks(tx, list)
	return domain.RestoreUpdated
}

// SetBookmark implements domain.ProfileService.
func (c Client) SetBookmark(ctx context.Context, cmd domain.SetBookmark) (domain.Position, error) {
	_, pos, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opSetBookmark, &cmd)
	return pos, err
}
