package domain

import (
	"context"
	"time"
)

// MaxNotices is the number of notifications that are kept per user, and NoticeAge is how long they are shown.
const (
	MaxNotices = 500
	NoticeAge  = 90 * 24 * time.Hour
)

// NoticeKind is the reason for a user's notification.
type NoticeKind uint8

const (
	NoticeHeld     NoticeKind = iota + 1 // their item is held for review
	NoticeRejected                       // their item was rejected
	NoticeApproved                       // their held or rejected item was approved
	NoticeReply                          // their post or comment has a reply
	NoticeAnswered                       // a moderator replied to their ticket
	NoticeDecided                        // their ticket was closed
	NoticeEdited                         // a moderator edited their item
	NoticeMention                        // a post or comment mentions them
	NoticeThread                         // a thread that they follow has new comments
	NoticeSanction                       // they were sanctioned, or the sanction was lifted
	NoticeMerged                         // a moderator has merged a topic of theirs into another
	NoticeSpace                          // a space that they follow has a new post or comment
	NoticeReview                         // content is held for review in a space that they follow and moderate
	NoticeMoved                          // a moderator has moved a topic of theirs to another space
	NoticeProfile                        // a moderator has removed a part of their profile
	NoticePromoted                       // they have become a moderator
	NoticeLike                           // a post or comment of theirs was liked
	NoticeMessage                        // a rule has a message about a published post or comment of theirs
)

var noticeKindNames = [...]string{"", "held", "rejected", "approved", "reply", "answered", "decided", "edited",
	"mention", "thread", "sanction", "merged", "space", "review", "moved", "profile", "promoted", "like", "message"}

func (k NoticeKind) String() string {
	if int(k) < len(noticeKindNames) {
		return noticeKindNames[k]
	}
	return ""
}

// FromOthers reports whether the notification is about another user's post or comment.
func (k NoticeKind) FromOthers() bool {
	return k == NoticeReply || k == NoticeMention || k == NoticeThread || k == NoticeSpace
}

// MarshalText returns the kind's name.
func (k NoticeKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// Notice is a notification for a user. Notifications are derived from the current state of posts, comments and tickets.
// An item has at most one, for its latest outcome. A deleted or pending item has none.
type Notice struct {
	Kind    NoticeKind
	At      time.Time // to the millisecond
	Post    *Post     // the subject, if it is a post
	Comment *Comment  // the subject, if it is a comment; for NoticeReply, the public view of the reply
	Ticket  *Ticket
	Read    bool
	Title   string // of the thread, for a merge or another user's comment; empty unless the post is published

	Sanction *Sanction

	// Space is the slug for NoticePromoted. SpaceName names it, or a moved topic's space if the user can read that. The
	// gateway fills it in.
	Space, SpaceName string
	// CategoryName names the category of a moved topic. The gateway fills it in.
	CategoryName string
	// User is set for NoticePromoted and NoticeProfile, and Part for the latter: "name", "bio" or "picture".
	User ID
	Part string
	// Removal is set for NoticeProfile, unless the removal is from before format 9.
	Removal *ProfileRemoval

	// Liker is the latest of the users who like the item, and Likes their number. Neither includes its author.
	Liker Author
	Likes int
}

// Messages returns the texts of a [NoticeMessage], oldest first, and nil for any other kind.
func (n Notice) Messages() []string {
	switch {
	case n.Kind != NoticeMessage:
		return nil
	case n.Comment != nil:
		return n.Comment.Messages.Texts()
	}
	return n.Post.Messages.Texts()
}

// NoticePage is a page of notifications, newest first.
type NoticePage struct {
	Notices []Notice
	Unread  int // the unread count across all pages
	Next    string
}

type reviewedSpacesKey struct{}

// WithReviewedSpaces returns a context in which [QueryService.ReadableNotices] also lists the held content of some
// followed spaces. The caller checks that the user moderates them, because the read model does not know space roles.
func WithReviewedSpaces(ctx context.Context, slugs []string) context.Context {
	return context.WithValue(ctx, reviewedSpacesKey{}, slugs)
}

// ReviewedSpaces returns the slugs that [WithReviewedSpaces] has set.
func ReviewedSpaces(ctx context.Context) []string {
	slugs, _ := ctx.Value(reviewedSpacesKey{}).([]string)
	return slugs
}

type spaceReaderKey struct{}

// WithSpaceReader returns a context in which [QueryService.ReadableNotices] omits the news of followed spaces on pages
// that the user's lists leave out.
func WithSpaceReader(ctx context.Context, reader SpaceReader) context.Context {
	return context.WithValue(ctx, spaceReaderKey{}, reader)
}

// SpaceReaderOf returns the reader that [WithSpaceReader] has set, or nil.
func SpaceReaderOf(ctx context.Context) SpaceReader {
	reader, _ := ctx.Value(spaceReaderKey{}).(SpaceReader)
	return reader
}

// ReadNotices marks a user's notifications up to UpTo as read. The read marker never moves backward.
type ReadNotices struct {
	Meta `cbor:"1,keyasint"`
	User ID        `cbor:"2,keyasint"`
	UpTo time.Time `cbor:"3,keyasint"`
}

// Outcome returns the notification that the item's author has about it, or 0.
func (c Content) Outcome() NoticeKind {
	switch {
	case c.Deleted || c.ReviewedAt.IsZero():
	case c.Status == Approved && c.Amendment != nil:
		return NoticeEdited
	case c.Status == Approved:
		return NoticeApproved
	case c.Status == Rejected:
		return NoticeRejected
	case c.Status == Held:
		return NoticeHeld
	}
	return 0
}

// Notice returns the notification that [Ticket.NoticeRecipients] have about the ticket, and its time, or 0. The outcome
// of an appeal reaches its author as [Content.Outcome].
func (t Ticket) Notice() (NoticeKind, time.Time) {
	switch {
	case t.State == TicketClosed && t.CorrectedAt.After(t.ClosedAt):
		return NoticeDecided, t.CorrectedAt
	case t.State == TicketClosed && (t.Kind == TicketReport || t.Kind == TicketSupport || !t.Sanction.IsZero()),
		t.Item.OfAccount() && !t.DecidedBy.IsZero():
		return NoticeDecided, t.ClosedAt
	case t.State == TicketOpen && !t.AnsweredAt.IsZero():
		return NoticeAnswered, t.AnsweredAt
	}
	return 0, time.Time{}
}

// NoticeRecipients returns the users who opened or joined the ticket, except the one who decided it.
func (t Ticket) NoticeRecipients() map[ID]bool {
	users := map[ID]bool{t.Opener: true}
	for _, r := range t.Reporters {
		users[r] = true
	}
	delete(users, ID{})
	delete(users, t.DecidedBy)
	return users
}
