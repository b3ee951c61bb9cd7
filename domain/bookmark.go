package domain

import (
	"slices"
	"time"
)

// MaxBookmarks is how many posts and comments one user can bookmark.
const MaxBookmarks = 500

// A Bookmark saves a comment, or a post if Item is Post.
type Bookmark struct {
	Post ID        `cbor:"1,keyasint" json:"postId"`
	Item ID        `cbor:"2,keyasint" json:"id"`
	At   time.Time `cbor:"3,keyasint" json:"createdAt"`
}

// Bookmarks lists a user's bookmarks, oldest first. Only that user may see it.
type Bookmarks []Bookmark

// Has reports whether a post or comment is bookmarked.
func (b Bookmarks) Has(item ID) bool {
	return slices.ContainsFunc(b, func(saved Bookmark) bool { return saved.Item == item })
}

// SetBookmark adds or removes a bookmark of User. The caller checks that they may see the item that they add.
type SetBookmark struct {
	Meta  `cbor:"1,keyasint"`
	User  ID   `cbor:"2,keyasint"`
	Post  ID   `cbor:"3,keyasint,omitzero"` // not needed for a removal
	Item  ID   `cbor:"4,keyasint"`
	Saved bool `cbor:"5,keyasint,omitempty"`
}

// EvBookmarksChanged is emitted by the users service.
const EvBookmarksChanged EventType = 490

// BookmarksChanged carries all bookmarks of a user.
type BookmarksChanged struct {
	User      ID        `cbor:"1,keyasint"`
	Bookmarks Bookmarks `cbor:"2,keyasint,omitempty"`
}

// Header implements [EventData].
func (e BookmarksChanged) Header() (EventType, ID, ID, uint32) {
	return EvBookmarksChanged, e.User, e.User, 0
}

// EvBookmarkChanged is emitted by the users service.
const EvBookmarkChanged EventType = 491

// BookmarkChanged adds one bookmark after the user's others, or removes it.
type BookmarkChanged struct {
	User     ID       `cbor:"1,keyasint"`
	Bookmark Bookmark `cbor:"2,keyasint"`
	Saved    bool     `cbor:"3,keyasint,omitempty"`
}

// Header implements [EventData].
func (e BookmarkChanged) Header() (EventType, ID, ID, uint32) {
	return EvBookmarkChanged, e.User, e.User, 0
}

// Apply returns the list with the change, and may modify it. Applying a change twice has no further effect.
func (e BookmarkChanged) Apply(list Bookmarks) Bookmarks {
	if !e.Saved {
		return slices.DeleteFunc(list, func(b Bookmark) bool { return b.Item == e.Bookmark.Item })
	}
	if list.Has(e.Bookmark.Item) {
		return list
	}
	return append(list, e.Bookmark)
}
