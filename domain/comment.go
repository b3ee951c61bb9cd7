package domain

import (
	"context"
	"time"
)

// Comment is a reply to a post or to another comment of the same post. It lives in its post's slot.
type Comment struct {
	ID        ID     `cbor:"1,keyasint"`
	Post      ID     `cbor:"2,keyasint"`
	Parent    ID     `cbor:"3,keyasint,omitzero"`
	Author    Author `cbor:"4,keyasint"`
	Text      string `cbor:"5,keyasint"`
	Content   `cbor:"6,keyasint"`
	ShownText string `cbor:"7,keyasint,omitempty"` // the approved text shown while Rev is not approved
	Answers   ID     `cbor:"8,keyasint,omitzero"`  // the author of the parent, or of the post; zero: the author answers themselves
}

// Public returns the comment as everybody sees it, and whether they do.
func (c Comment) Public() (Comment, bool) {
	if !c.Visible() {
		return Comment{}, false
	}
	if c.ShownRev != c.Rev {
		c.SetPublicFields(c.ShownFields())
	}
	c.publish()
	c.ClearShown()
	return c, true
}

// ClearShown drops the text and images of an earlier published revision.
func (c *Comment) ClearShown() { c.SetShownFields(PublicFields{}) }

// PostRef is what comments knows of a post.
type PostRef struct {
	ID      ID     `cbor:"1,keyasint"`
	Author  ID     `cbor:"2,keyasint"`
	Rev     uint32 `cbor:"3,keyasint"`
	Moved   uint64 `cbor:"4,keyasint,omitempty"` // Content.Moved of the post at that moment: later knowledge wins
	Status  Status `cbor:"5,keyasint"`
	Shown   bool   `cbor:"6,keyasint,omitempty"`
	Deleted bool   `cbor:"7,keyasint,omitempty"`
	Space   string `cbor:"8,keyasint,omitempty"`
}

// Ref returns what comments needs to know of the post.
func (p Post) Ref() PostRef {
	return PostRef{ID: p.ID, Author: p.Author.ID, Rev: p.Rev, Moved: p.Moved, Status: p.Status, Shown: p.ShownRev != 0,
		Deleted: p.Deleted, Space: p.Space}
}

// Open reports whether the post takes comments: it is not deleted, and not rejected (an approved revision may be shown
// while a newer one was rejected; then it stays open).
func (r PostRef) Open() bool { return !r.Deleted && (r.Status != Rejected || r.Shown) }

// OpenTo reports whether somebody may comment on the post: everybody where they see it or are about to, its author and moderators always.
func (r PostRef) OpenTo(who ID, roles Roles) bool {
	return r.Open() && (r.Shown || r.Status == Pending || r.Author == who || roles.Moderates())
}

// CreateComment asks for a new comment. ID's slot must be Post's. Known, when set, tells a shard about a post whose
// event has not reached it yet.
type CreateComment struct {
	Meta   `cbor:"1,keyasint"`
	ID     ID        `cbor:"2,keyasint"`
	Post   ID        `cbor:"3,keyasint"`
	Parent ID        `cbor:"4,keyasint,omitzero"`
	Author Author    `cbor:"5,keyasint"`
	Text   string    `cbor:"6,keyasint"`
	Dated  time.Time `cbor:"7,keyasint,omitzero"`
	Import bool      `cbor:"8,keyasint,omitempty"`
	Known  *PostRef  `cbor:"9,keyasint,omitempty"`
	Locale string    `cbor:"10,keyasint,omitempty"`
	Roles  Roles     `cbor:"11,keyasint,omitempty"` // of the author
	// Standing is what an imported comment keeps; nil: it is judged here.
	Standing *Standing  `cbor:"12,keyasint,omitempty"`
	Format   TextFormat `cbor:"13,keyasint,omitempty"`
	// Email describes the author's address, from Format6 on.
	Email AuthorEmail `cbor:"19,keyasint,omitzero"`
	// OnTopicLink is as in [Signals].
	OnTopicLink bool `cbor:"290,keyasint,omitempty"`
	// Quotes are verified by the caller.
	Quotes QuoteSet `cbor:"490,keyasint,omitempty"`
	// ImportID is the [Import] that creates the comment, from Format6 on. It may be zero.
	ImportID ID `cbor:"54,keyasint,omitzero"`
	// AutoLockAt is when the thread locks by age, or zero if it does not. See [Post.AutoLockAt].
	AutoLockAt time.Time `cbor:"25,keyasint,omitzero"`
	// Mentions are the accounts that the text mentions, from Format6 on.
	Mentions *Mentions `cbor:"34,keyasint,omitempty"`
	// Merged says that Post was merged into another [Thread], which the caller has found to be open. The status and the
	// lock of Post itself then do not matter. It needs Format7.
	Merged bool `cbor:"70,keyasint,omitempty"`
	// Images must be attached to ID; see [AttachImages].
	Images *Images `cbor:"220,keyasint,omitempty"`
}

// Check reports what is wrong with the comment's text, as Invalid. Of a deleted one there is none.
func (c *CreateComment) Check() error {
	if c.Standing != nil && c.Standing.Deleted {
		return nil
	}
	return CheckCommentWithImages(c.Text, c.Images)
}

// OpenTo reports whether the post takes the comment. An import brings what stood below rejected posts, too.
func (c *CreateComment) OpenTo(post PostRef) bool {
	return c.Merged || (c.Import && !post.Deleted) || post.OpenTo(c.Author.ID, c.Roles)
}

// EditComment replaces a comment's text by a new revision, as [EditPost] does a post's.
type EditComment struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	Text    string    `cbor:"4,keyasint"`
	IfMatch uint64    `cbor:"5,keyasint"`
	Reason  string    `cbor:"6,keyasint,omitempty"`
	// Email describes the editor's address, from Format6 on.
	Email AuthorEmail `cbor:"12,keyasint,omitzero"`
	// OnTopicLink is as in [Signals].
	OnTopicLink bool `cbor:"290,keyasint,omitempty"`
	// Quotes are verified by the caller.
	Quotes QuoteSet `cbor:"490,keyasint,omitempty"`
	// AutoLockAt is as in [CreateComment].
	AutoLockAt time.Time `cbor:"18,keyasint,omitzero"`
	// Mentions are the accounts that the text mentions, from Format6 on.
	Mentions *Mentions `cbor:"27,keyasint,omitempty"`
	// Merged is as in [CreateComment].
	Merged bool `cbor:"70,keyasint,omitempty"`
	// Images replace the item's images, unless they are nil. An empty list removes them.
	Images *Images `cbor:"220,keyasint,omitempty"`
}

// CommentChange answers an edit or a deletion of a comment.
type CommentChange struct {
	Comment  Comment  `cbor:"1,keyasint"`
	Position Position `cbor:"2,keyasint"`
	Removal  *Removal `cbor:"3,keyasint,omitempty"`
}

// CommentService owns comments and their status. Errors are those of [PostService].
type CommentService interface {
	// CreateComment adds a comment, pending. An unknown, rejected or deleted post is NotFound, an unknown parent Invalid.
	// In a locked thread, it and EditComment return [CodeThreadLocked], except to moderators and imports.
	CreateComment(ctx context.Context, c CreateComment) (Created, error)
	EditComment(ctx context.Context, c EditComment) (CommentChange, error)
	DeleteComment(ctx context.Context, c DeleteItem) (CommentChange, error)
	// Comment returns the comment whole, deleted ones included: the caller decides what to show to whom.
	Comment(ctx context.Context, id ID) (Comment, error)
}

// MaxQuotes is the number of a comment's quotes that can be verified.
const MaxQuotes = 8

// A QuoteSet selects among the first [MaxQuotes] top-level block quotes of a Markdown comment: those that repeat what
// another user has published in the thread. Rules do not evaluate them. It needs [Format8].
type QuoteSet uint8

// Has reports whether the set has the quote with an index.
func (s QuoteSet) Has(i int) bool { return s>>i&1 != 0 }
