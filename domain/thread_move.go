package domain

import (
	"slices"
	"strings"
	"time"
)

// MaxMovedComments is the size of the largest thread that can be moved. One Raft entry has an event for each comment.
const MaxMovedComments = 10_000

// MovePost moves a thread to another space. It needs a moderator of From. The caller checks that they also moderate To,
// that no page is linked to the thread, and that no other thread is merged into it.
type MovePost struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
	From string    `cbor:"4,keyasint,omitempty"`
	To   string    `cbor:"5,keyasint,omitempty"`
	// Category is the slug of the thread's category after the move; see [CheckCategoryIn]. To may equal From.
	Category string `cbor:"6,keyasint,omitempty"`
}

// Relocation describes the moves of a post.
type Relocation struct {
	At     time.Time `cbor:"1,keyasint"`           // of the last move
	Notify bool      `cbor:"2,keyasint,omitempty"` // the author is notified of the last move
	Former string    `cbor:"3,keyasint,omitempty"` // the slugs of all earlier spaces, each followed by a comma
	// Request is the author's last change of the category. A moderator's move clears it.
	Request CategoryRequest `cbor:"4,keyasint,omitzero"`
}

// Left reports whether the post has ever been moved out of a space.
func (r Relocation) Left(space string) bool {
	return slices.Contains(strings.SplitAfter(r.Former, ","), space+",")
}

// Record adds a move out of a space.
func (r *Relocation) Record(from string, at time.Time) {
	r.At = at
	if !r.Left(from) {
		r.Former += from + ","
	}
}

// EvThreadMoved is emitted by the posts service. Moderation relays it to the hooks service.
const EvThreadMoved EventType = 471

// ThreadMoved announces a move to the author and to webhooks. It follows the [PostEdited] that has the new space.
// From equals To if only the category has changed.
type ThreadMoved struct {
	Post   ID     `cbor:"1,keyasint"`
	Author ID     `cbor:"2,keyasint"`
	Rev    uint32 `cbor:"3,keyasint"`
	From   string `cbor:"4,keyasint,omitempty"`
	To     string `cbor:"5,keyasint,omitempty"`
}

// Header implements [EventData].
func (e ThreadMoved) Header() (EventType, ID, ID, uint32) {
	return EvThreadMoved, e.Post, e.Author, e.Rev
}

// EvItemMoved is emitted by the comments service for each comment of a moved thread. Moderation relays it to the tickets
// service, and adds one for the post.
const EvItemMoved EventType = 470

// ItemMoved says that a post or comment is now in another space.
type ItemMoved struct {
	Subject ID     `cbor:"1,keyasint"`
	Author  ID     `cbor:"2,keyasint"`
	Space   string `cbor:"3,keyasint,omitempty"`
}

// Header implements [EventData].
func (e ItemMoved) Header() (EventType, ID, ID, uint32) { return EvItemMoved, e.Subject, e.Author, 0 }
