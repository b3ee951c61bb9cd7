package domain

import "context"

// HintKind identifies the type of resource that a [Hint] refers to.
type HintKind uint8

const (
	HintFeed    HintKind = iota + 1 // a published post, or its comment count
	HintComment                     // a published comment
	HintItem                        // one of the watcher's own posts or comments
	HintTicket                      // a ticket that the watcher may see
	HintNotice                      // the watcher's notifications
	HintLike                        // the like count of the watched post or of one of its comments
)

var hintKindNames = [...]string{"", "feed", "comment", "item", "ticket", "notice", "like"}

func (k HintKind) String() string {
	if int(k) < len(hintKindNames) {
		return hintKindNames[k]
	}
	return ""
}

// Hint tells a watcher that a resource has changed and should be fetched again. Many simultaneous changes of one kind
// may be coalesced into a single hint without an ID.
type Hint struct {
	Kind   HintKind
	Item   ItemKind    // set for HintItem
	ID     ID          // the post, comment or ticket
	Post   ID          // a comment's post
	Status Status      // set for HintItem
	State  TicketState // set for HintTicket
	Likes  uint32      // set for HintLike
	// Space is the space of the changed resource. A watch checks access only in the default space. For other spaces,
	// the caller must drop the hint if the watcher cannot read the space, or if Staff is set and the watcher does not
	// moderate it.
	Space string
	Staff bool
}

// IsPersonal reports whether the hint is about the watcher's own content, tickets or notifications, or about a ticket
// that they handle.
func (h *Hint) IsPersonal() bool {
	return h.Kind == HintItem || h.Kind == HintTicket || h.Kind == HintNotice
}

// MaxResume limits the length of [Changes.At], in bytes.
const MaxResume = 8 << 10

// Interest selects the changes to watch: those visible to Viewer, and the comments of Post if it is set.
type Interest struct {
	Viewer Viewer
	Post   ID
}

// Changes holds the hints since the previous call to [Watch.Next].
type Changes struct {
	Hints []Hint // a few hundred at most
	Reset bool   // too many changes were missed, so the watcher must reload everything
	At    string // a resume token for any node, of at most [MaxResume] printable ASCII characters
}

// Watch streams changes to one watcher. It is not safe for concurrent use.
type Watch interface {
	// Next waits for changes. If ctx ends first, Next returns the context's error together with a valid resume token in
	// At, and may be called again. It returns Unavailable when the service stops.
	Next(ctx context.Context) (Changes, error)
	// Close ends the watch. It must be called.
	Close()
}
