package users

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableBookmarks maps user ID → domain.BookmarksChanged.
const tableBookmarks = 'b'

func bookmarksKey(user domain.ID) shard.Key { return shard.KeyOf(tableBookmarks, user) }

func loadBookmarks(tx *shard.Tx, user domain.ID) *domain.BookmarksChanged {
	list := &domain.BookmarksChanged{User: user}
	tx.Get(bookmarksKey(user), list)
	return list
}

func saveBookmarks(tx *shard.Tx, list *domain.BookmarksChanged) {
	if len(list.Bookmarks) == 0 {
		tx.Delete(bookmarksKey(list.User))
	} else {
		tx.Put(bookmarksKey(list.User), list)
	}
	tx.Emit(list)
}

func setBookmark(tx *shard.Tx, c *domain.SetBookmark) (struct{}, error) {
	if err := domain.NeedsFormat(tx.Format(), domain.Format8); err != nil {
		return struct{}{}, err
	}

	list := loadBookmarks(tx, c.User)
	switch _, err := activeAccount(&tx.View, c.User); {
	case err != nil || list.Bookmarks.Has(c.Item) == c.Saved:
		return struct{}{}, err
	case !c.Saved:
		list.Bookmarks = slices.DeleteFunc(list.Bookmarks, func(b domain.Bookmark) bool { return b.Item == c.Item })
	case len(list.Bookmarks) >= domain.MaxBookmarks:
		return struct{}{}, domain.Errorf(domain.Conflict, "You can have at most %d bookmarks. Remove one first.",
			domain.MaxBookmarks)
	default:
		list.Bookmarks = append(list.Bookmarks, domain.Bookmark{Post: c.Post, Item: c.Item, At: tx.At()})
	}

	saveBookmarks(tx, list)
	return struct{}{}, nil
}

// eraseBookmarks deletes the bookmarks of a deleted account.
func eraseBookmarks(tx *shard.Tx, user domain.ID) {
	if tx.Has(bookmarksKey(user)) {
		saveBookmarks(tx, &domain.BookmarksChanged{User: user})
	}
}

// mergeBookmarks applies what an import adds to and removes from the bookmarks of the previous import.
func mergeBookmarks(tx *shard.Tx, c *domain.RestorePreferences, base *preferencesBaseline) domain.RestoreOutcome {
	if tx.Format() < domain.Format8 {
		return domain.RestoreUnchanged
	}

	items := make([]domain.ID, len(c.Bookmarks))
	for i, b := range c.Bookmarks {
		items[i] = b.Item
	}

	added, removed := advance(&base.Bookmarks, items, c.Scope)
	list := loadBookmarks(tx, c.Account.User)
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

func exportBookmarks(decode func(any), emit func(domain.EventData) error) error {
	var list domain.BookmarksChanged
	decode(&list)
	return emit(&list)
}

// SetBookmark implements domain.ProfileService.
func (c Client) SetBookmark(ctx context.Context, cmd domain.SetBookmark) (domain.Position, error) {
	_, pos, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opSetBookmark, &cmd)
	return pos, err
}
