package domain

import (
	"context"
	"crypto/sha256"
	"time"
)

// MaxFollows is how many threads and spaces one user can follow.
const MaxFollows = 1_000

// EvFollowsChanged is an event of the users service.
const EvFollowsChanged EventType = 120

// Follow is a user's subscription to the comments of a thread, or to all posts and comments of a space.
type Follow struct {
	Post  ID        `cbor:"1,keyasint"`
	Since time.Time `cbor:"2,keyasint"`
	Space string    `cbor:"3,keyasint,omitempty"` // the slug, if Post is a [SpaceFollowID]
}

// spaceFollowPrefix starts every [SpaceFollowID], and no post's ID.
const spaceFollowPrefix = "\xff\xff\xff\xff\xff\xff\xff\xff"

// SpaceFollowID returns the ID that stands for a space wherever a follow names a post.
// The follow of a category has a [CategoryKey] as its slug.
func SpaceFollowID(slug string) (id ID) {
	sum := sha256.Sum256([]byte(slug))
	copy(id[copy(id[:], spaceFollowPrefix):], sum[:])
	return id
}

// OfSpace reports whether the follow is of a space, and not of a thread.
func (f Follow) OfSpace() bool { return string(f.Post[:len(spaceFollowPrefix)]) == spaceFollowPrefix }

// Follower is a user who follows a thread.
type Follower struct {
	User  ID
	Since time.Time
}

// ChangeFollows follows and unfollows threads. It is idempotent: following a thread again keeps the earlier time. The
// caller checks that the user may read the thread.
type ChangeFollows struct {
	Meta     `cbor:"1,keyasint"`
	User     ID     `cbor:"2,keyasint"`
	Follow   ID     `cbor:"3,keyasint,omitzero"`
	Unfollow []ID   `cbor:"4,keyasint,omitempty"`
	Space    string `cbor:"5,keyasint,omitempty"` // the slug, if Follow is a [SpaceFollowID]
}

// FollowsChanged reports a change to the threads that a user follows.
type FollowsChanged struct {
	User    ID       `cbor:"1,keyasint"`
	Added   []Follow `cbor:"2,keyasint,omitempty"`
	Removed []ID     `cbor:"3,keyasint,omitempty"`
	Reset   bool     `cbor:"4,keyasint,omitempty"` // Added is the whole list
}

// Header implements [EventData].
func (e FollowsChanged) Header() (EventType, ID, ID, uint32) {
	return EvFollowsChanged, e.User, e.User, 0
}

// FollowQuery reads follows from the read model. It does not check who may read a thread.
type FollowQuery interface {
	// Follows lists the threads that a user follows, oldest follow first. The list may include deleted threads.
	Follows(ctx context.Context, user ID) ([]Follow, error)
	// Followers lists up to limit followers of a thread in the order of their IDs, starting after the given ID.
	Followers(ctx context.Context, post, after ID, limit int) ([]Follower, error)
}
