package domain

// MaxMovedComments is the size of the largest thread that can be moved. One Raft entry has an event for each comment.
const MaxMovedComments = 10_000

// MovePost moves a thread to another space. It needs [Format7] and a moderator of From. The caller checks that they also
// moderate To, that no page is linked to the thread, and that no other thread is merged into it.
type MovePost struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
	From string    `cbor:"4,keyasint,omitempty"`
	To   string    `cbor:"5,keyasint,omitempty"`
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
