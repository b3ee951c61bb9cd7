package users

import (
	"cmp"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	tableBookmarks    = 'b' // user ID → bookmarkHeader, if the user has bookmarks
	tableBookmarkRows = 'k' // user ID, item ID → bookmarkRow
)

func bookmarksKey(user domain.ID) shard.Key { return shard.KeyOf(tableBookmarks, user) }

func bookmarkKey(user, item domain.ID) shard.Key {
	return shard.KeyOf(tableBookmarkRows, user, item[:])
}

// A bookmarkHeader from before format 11 has all of a user's bookmarks. Their next change after the upgrade moves them
// into rows, so that later changes do not rewrite the others.
type bookmarkHeader struct {
	User   domain.ID        `cbor:"1,keyasint"`
	Inline domain.Bookmarks `cbor:"2,keyasint,omitempty"`
	Rows   int              `cbor:"3,keyasint,omitempty"`
	Last   uint64           `cbor:"4,keyasint,omitempty"` // the Number of the newest row
}

type bookmarkRow struct {
	Bookmark domain.Bookmark `cbor:"1,keyasint"`
	Number   uint64          `cbor:"2,keyasint"` // orders the rows, whose times may be equal
}

func loadBookmarkHeader(v *shard.View, user domain.ID) *bookmarkHeader {
	h := &bookmarkHeader{User: user}
	v.Get(bookmarksKey(user), h)
	return h
}

func (h *bookmarkHeader) addRow(tx *shard.Tx, b domain.Bookmark) {
	h.Rows++
	h.Last++
	tx.Put(bookmarkKey(h.User, b.Item), &bookmarkRow{Bookmark: b, Number: h.Last})
}

func (h *bookmarkHeader) deleteRow(tx *shard.Tx, item domain.ID) {
	h.Rows--
	tx.Delete(bookmarkKey(h.User, item))
}

func (h *bookmarkHeader) store(tx *shard.Tx) {
	if len(h.Inline)+h.Rows == 0 {
		tx.Delete(bookmarksKey(h.User))
	} else {
		tx.Put(bookmarksKey(h.User), h)
	}
}

// loadBookmarks returns all bookmarks of a user, oldest first.
func loadBookmarks(v *shard.View, user domain.ID) *domain.BookmarksChanged {
	list := &domain.BookmarksChanged{User: user, Bookmarks: loadBookmarkHeader(v, user).Inline}
	for _, row := range bookmarkRows(v, user) {
		list.Bookmarks = append(list.Bookmarks, row.Bookmark)
	}
	return list
}

func bookmarkRows(v *shard.View, user domain.ID) (rows []bookmarkRow) {
	v.Scan(shard.KeyOf(tableBookmarkRows, user), func(_ shard.Key, decode func(any)) bool {
		var row bookmarkRow
		decode(&row)
		rows = append(rows, row)
		return true
	})
	slices.SortFunc(rows, func(a, b bookmarkRow) int { return cmp.Compare(a.Number, b.Number) })
	return rows
}

// saveBookmarks replaces all bookmarks of a user.
func saveBookmarks(tx *shard.Tx, list *domain.BookmarksChanged) {
	for _, row := range bookmarkRows(&tx.View, list.User) {
		tx.Delete(bookmarkKey(list.User, row.Bookmark.Item))
	}

	header := &bookmarkHeader{User: list.User}
	for _, b := range list.Bookmarks {
		header.addRow(tx, b)
	}
	header.store(tx)
	tx.Emit(list)
}

func exportBookmarks(v *shard.View, decode func(any), emit func(domain.EventData) error) error {
	var header bookmarkHeader
	decode(&header)
	return emit(loadBookmarks(v, header.User))
}
