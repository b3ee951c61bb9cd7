package domain

import (
	"context"
	"time"
)

// MaxNotices is how many notices of a user are kept, and NoticeAge for how long they are shown.
const (
	MaxNotices = 500
	NoticeAge  = 90 * 24 * time.Hour
)

// NoticeKind is what a notice tells its user.
type NoticeKind uint8

const (
	NoticeHeld     NoticeKind = iota + 1 // an item of theirs waits for a human
	NoticeRejected                       // an item of theirs was rejected
	NoticeApproved                       // an item of theirs was approved after it had been held or rejected
	NoticeReply                          // somebody answered a post or comment of theirs
	NoticeAnswered                       // a moderator answered their ticket
	NoticeDecided                        // a ticket of theirs was closed
	NoticeEdited                         // a moderator has changed an item of theirs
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
)

var noticeKindNames = [...]string{"", "held", "rejected", "approved", "reply", "answered", "decided", "edited",
	"mention", "thread", "sanction", "merged", "space", "review", "moved", "profile", "promoted", "like"}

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

// Notice tells a user what happened to something of theirs. Notices are a view of posts, comments and tickets as they are now: an item has
// at most one, with its latest outcome, and one that is deleted or waits again has none.
type Notice struct {
	Kind    NoticeKind
	At      time.Time // to the millisecond
	Post    *Post     // the post that it is about
	Comment *Comment  // the comment that it is about; for a reply: the reply, as everybody sees it
	Ticket  *Ticket
	Read    bool
	Title   string // of the thread, for a merge or another user's comment; empty unless the post is published

	Sanction *Sanction

	// Space is the slug for NoticePromoted. SpaceName names it, or a moved topic's space if the user can read that. The
	// gateway fills it in.
	Space, SpaceName string
	// User is set for NoticePromoted and NoticeProfile, and Part for the latter: "name", "bio" or "picture".
	User ID
	Part string

	// Liker is the latest of the users who like the item, and Likes their number. Neither includes its author.
	Liker Author
	Likes int
}

// NoticePage is a page of notices, newest first.
type NoticePage struct {
	Notices []Notice
	Unread  int // of all that are kept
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

// ReadNotices marks a user's notices up to a time as read. The mark never moves back.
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
