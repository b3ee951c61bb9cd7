package domain

import (
	"context"
	"time"
)

// MaxHistory limits how many posts, and how many comments, are counted in an author's history.
const MaxHistory = 1_000

// CommentPage is a page of comments.
type CommentPage struct {
	Comments []Comment
	Next     string
}

// AuthorItems summarizes an author's content for moderators.
type AuthorItems struct {
	Posts    map[string]int // counts of the newest MaxHistory posts, by status
	Comments map[string]int
	More     bool        // whether older items were left out of the counts
	Recent   []SearchHit // the most recent items, unredacted
}

// AuthorRecord is an author's moderation history.
type AuthorRecord struct {
	// Counts are those that rules read.
	Counts Counts `cbor:"1,keyasint"`
	// Decisions has the latest decision about each requested item that has one, in request order.
	Decisions []Decision `cbor:"2,keyasint"`
}

// OwnQuery is the part of [QueryService] that reads one user's data.
type OwnQuery interface {
	// OwnPosts lists an author's posts, newest first, without deleted ones. If only is not zero, it filters by status.
	OwnPosts(ctx context.Context, author ID, only Status, p Page) (FeedPage, error)
	// OwnComments is like OwnPosts, for comments.
	OwnComments(ctx context.Context, author ID, only Status, p Page) (CommentPage, error)
	// Notices lists a user's notifications since the given time, newest first.
	Notices(ctx context.Context, user ID, since time.Time, p Page) (NoticePage, error)
	// ReadableNotices is Notices without other users' content in spaces that the user cannot read: it is neither
	// listed nor counted as unread.
	ReadableNotices(ctx context.Context, user ID, since time.Time, p Page,
		canRead func(space string) bool) (NoticePage, error)
	// Unread counts a user's unread notifications since the given time.
	Unread(ctx context.Context, user ID, since time.Time) (int, error)
	// AuthorItems summarizes an author's posts and comments.
	AuthorItems(ctx context.Context, author ID) (AuthorItems, error)
	// Watch streams changes from the resume token after (see [Changes.At]), or from now if it is empty. It returns
	// Invalid for a malformed token. If the token is too old or in the future, the stream starts with a Reset.
	Watch(in Interest, after string) (Watch, error)
}
