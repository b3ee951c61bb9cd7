package domain

import (
	"context"
	"time"
)

// Limits of read markers.
const (
	// MaxReadMarkers limits the markers of one user. When there are more, the oldest are replaced by a marker for all
	// threads.
	MaxReadMarkers = 1000
	// MaxSeenComments limits the comments that one marker lists beyond its time. When there are more, the time moves
	// past the oldest of them.
	MaxSeenComments = 500
	// MaxUnread is where the count of unread comments stops.
	MaxUnread = 100
	// UnreadWindow is how long content counts as unread in a thread that the user has never opened.
	UnreadWindow = 30 * 24 * time.Hour
)

// UnreadState describes what a user has not read in a thread. Only other people's published content counts. It is
// zero for anonymous visitors.
type UnreadState struct {
	New      bool `json:"new,omitzero"`            // the post is recent, and the user has never opened it
	Comments int  `json:"comments,omitzero"`       // at most MaxUnread
	First    ID   `json:"firstCommentId,omitzero"` // the unread comment that was published first
}

// SeenComment is a comment that a user has read, although an earlier one is still unread.
type SeenComment struct {
	ID          ID        `cbor:"1,keyasint" json:"id"`
	PublishedAt time.Time `cbor:"2,keyasint" json:"publishedAt"`
}

// SeenComments is an immutable list. Nil is empty.
type SeenComments []SeenComment

// All returns the list, which the caller must not modify.
func (s *SeenComments) All() []SeenComment {
	if s == nil {
		return nil
	}
	return *s
}

// MarkRead records that a user has read what was published in a thread up to a time. A zero Post stands for all
// threads. A marker never moves back or into the future.
type MarkRead struct {
	Meta `cbor:"1,keyasint"`
	User ID        `cbor:"2,keyasint"`
	Post ID        `cbor:"3,keyasint,omitzero"`
	UpTo time.Time `cbor:"4,keyasint"`
	// Seen adds comments of Post that were published after UpTo.
	Seen *SeenComments `cbor:"5,keyasint,omitempty"`
}

// EvThreadRead is the type of [ThreadRead], which the users service emits.
const EvThreadRead EventType = 117

// ThreadRead is a read marker, and the event that it moved. A marker with a zero Post covers all threads, and replaces
// the user's markers that are not later.
type ThreadRead struct {
	User ID        `cbor:"1,keyasint" json:"-"`
	Post ID        `cbor:"2,keyasint,omitzero" json:"postId,omitzero"`
	UpTo time.Time `cbor:"3,keyasint" json:"upTo"`
	// Seen lists all later comments that the user has read, oldest first.
	Seen *SeenComments `cbor:"4,keyasint,omitempty" json:"comments,omitzero"`
}

// Header implements [EventData].
func (e ThreadRead) Header() (EventType, ID, ID, uint32) { return EvThreadRead, e.User, e.User, 0 }

// ReadMarkerService stores read markers.
type ReadMarkerService interface {
	// MarkRead moves a marker.
	MarkRead(ctx context.Context, c MarkRead) (Position, error)
}
