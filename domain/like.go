package domain

import (
	"context"
	"time"
)

// A Like is one user's like of a post or comment.
type Like struct {
	Post ID        `cbor:"1,keyasint"`
	Item ID        `cbor:"2,keyasint"` // a comment on Post, or Post itself
	User ID        `cbor:"3,keyasint"`
	At   time.Time `cbor:"4,keyasint,omitzero"`
	// Notifies is set by the comments service, except in imports. Older likes stay anonymous.
	Notifies bool `cbor:"490,keyasint,omitempty"`
}

// OfPost reports whether the like is of the post rather than of a comment.
func (l Like) OfPost() bool { return l.Item == l.Post }

// SetLike adds or removes a like. Repeating it changes nothing. The caller checks that the user can read the space.
type SetLike struct {
	Meta  `cbor:"1,keyasint"`
	Like  Like `cbor:"2,keyasint"` // a zero At means the time of the command
	Liked bool `cbor:"3,keyasint,omitempty"`
	// Import allows a like of content that is not published.
	Import bool `cbor:"4,keyasint,omitempty"`
	// Known describes the post, in case its latest event has not reached the shard yet.
	Known *PostRef `cbor:"5,keyasint,omitempty"`
	// Merged is as in [CreateComment]. It applies only to the like of a comment.
	Merged bool `cbor:"6,keyasint,omitempty"`
}

// LikeResult is the reply to [SetLike].
type LikeResult struct {
	Likes    uint32   `cbor:"1,keyasint,omitempty"` // 0 if the item is not published
	Changed  bool     `cbor:"2,keyasint,omitempty"`
	Position Position `cbor:"3,keyasint"`
}

// The comments service emits these events.
const (
	EvLikeChanged   EventType = 111
	EvLikesReset    EventType = 112
	EvThreadChanged EventType = 113
)

// LikeChanged says that a like was added or removed.
type LikeChanged struct {
	Like  Like   `cbor:"1,keyasint"`
	Liked bool   `cbor:"2,keyasint,omitempty"`
	Likes uint32 `cbor:"3,keyasint,omitempty"` // the item's count after the change
}

// Header implements [EventData].
func (e LikeChanged) Header() (EventType, ID, ID, uint32) {
	return EvLikeChanged, e.Like.Item, e.Like.User, 0
}

// LikesReset precedes an item's likes in a state snapshot. A consumer that missed events discards the likes it has.
type LikesReset struct {
	Post ID `cbor:"1,keyasint"`
	Item ID `cbor:"2,keyasint"`
}

// Header implements [EventData].
func (e LikesReset) Header() (EventType, ID, ID, uint32) { return EvLikesReset, e.Item, ID{}, 0 }

// LikePage is a page of likes. Next is empty on the last page.
type LikePage struct {
	Likes []Like
	Next  string
}

// LikeQuery reads likes from this node's read model. It does not check what the caller may see.
type LikeQuery interface {
	// LikedItems returns the IDs that a user likes among a post and its comments.
	LikedItems(ctx context.Context, user, post ID) (map[ID]bool, error)
	// UserLikes lists a user's likes, by post ID.
	UserLikes(ctx context.Context, user ID, p Page) (LikePage, error)
	// ThreadLikes lists the likes of a post and its comments, by item ID.
	ThreadLikes(ctx context.Context, post ID, p Page) (LikePage, error)
}
