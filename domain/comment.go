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
	// Answers is the author of the parent comment, or of the post. It is zero if authors reply to themselves.
	Answers ID `cbor:"8,keyasint,omitzero"`
	// Page is set if the comment was written on a page whose thread had no title yet. Public views and the read
	// model have none.
	Page *ReportedPage `cbor:"860,keyasint,omitempty"`
}

// Public returns the public view of the comment. It returns false if no revision is published.
func (c Comment) Public() (Comment, bool) {
	if !c.Visible() {
		return Comment{}, false
	}
	if c.ShownRev != c.Rev {
		c.SetPublicFields(c.ShownFields())
	}
	c.redactForPublic()
	c.ClearShown()
	c.Page = nil
	return c, true
}

// ClearShown drops the text and images of an earlier published revision.
func (c *Comment) ClearShown() { c.SetShownFields(PublicFields{}) }

// PostRef is the part of a post's state that the comments service tracks.
type PostRef struct {
	ID      ID     `cbor:"1,keyasint"`
	Author  ID     `cbor:"2,keyasint"`
	Rev     uint32 `cbor:"3,keyasint"`
	Moved   uint64 `cbor:"4,keyasint,omitempty"` // the post's Content.Moved; the higher value wins
	Status  Status `cbor:"5,keyasint"`
	Shown   bool   `cbor:"6,keyasint,omitempty"`
	Deleted bool   `cbor:"7,keyasint,omitempty"`
	Space   string `cbor:"8,keyasint,omitempty"`

	Disowned bool `cbor:"1210,keyasint,omitempty"`
}

// Ref returns the post's state for the comments service.
func (p Post) Ref() PostRef {
	return PostRef{
		ID:      p.ID,
		Author:  p.Author.ID,
		Rev:     p.Rev,
		Moved:   p.Moved,
		Status:  p.Status,
		Shown:   p.ShownRev != 0,
		Deleted: p.Deleted,
		Space:   p.Space,

		Disowned: p.Disowned(),
	}
}

// Open reports whether the post accepts comments, which means that it is neither deleted nor rejected. A post with a
// rejected edit stays open while an earlier revision is published.
func (r PostRef) Open() bool { return !r.Deleted && (r.Status != Rejected || r.Shown) }

// OpenTo reports whether a user may comment on the post. The post must be [PostRef.Open]. Unless it is published or
// pending, only its author and moderators may comment.
func (r PostRef) OpenTo(who ID, roles Roles) bool {
	return r.Open() && (r.Shown || r.Status == Pending || r.Author == who || roles.Moderates())
}

// CreateComment creates a comment. ID must be in the same slot as Post. Known, if set, supplies the post's state in
// case its event has not reached the shard yet.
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
	Roles  Roles     `cbor:"11,keyasint,omitempty"` // the author's roles
	// Standing is the status that an imported comment keeps. If it is nil, the rules evaluate the comment.
	Standing *Standing  `cbor:"12,keyasint,omitempty"`
	Format   TextFormat `cbor:"13,keyasint,omitempty"`
	// Email describes the author's address.
	Email AuthorEmail `cbor:"19,keyasint,omitzero"`
	// OnTopicLink is as in [Signals].
	OnTopicLink bool `cbor:"290,keyasint,omitempty"`
	// Quotes are verified by the caller.
	Quotes QuoteSet `cbor:"490,keyasint,omitempty"`
	// Attributions selects further quotes, of which rules skip only the attribution.
	Attributions QuoteSet `cbor:"491,keyasint,omitempty"`
	// ImportID is the [Import] that creates the comment. It may be zero.
	ImportID ID `cbor:"54,keyasint,omitzero"`
	// AutoLockAt is when the thread locks by age, or zero if it does not. See [Post.AutoLockAt].
	AutoLockAt time.Time `cbor:"25,keyasint,omitzero"`
	// Mentions are the accounts that the text mentions.
	Mentions *Mentions `cbor:"34,keyasint,omitempty"`
	// Merged says that Post was merged into another [Thread], which the caller has found to be open. The status and the
	// lock of Post itself then do not matter.
	Merged bool `cbor:"70,keyasint,omitempty"`
	// Images must be attached to ID; see [AttachImages].
	Images *Images `cbor:"220,keyasint,omitempty"`
	// Topic is for the comment's [Signals].
	Topic *TopicFacts   `cbor:"810,keyasint,omitempty"`
	Page  *ReportedPage `cbor:"860,keyasint,omitempty"`
}

// Check returns an Invalid error if the comment's text is not valid. A comment that is imported as deleted needs no
// text.
func (c *CreateComment) Check() error {
	if c.Standing != nil && c.Standing.Deleted {
		return nil
	}
	return CheckCommentWithImages(c.Text, c.Images)
}

// OpenTo reports whether the post accepts this comment. An import may also add comments to rejected posts.
func (c *CreateComment) OpenTo(post PostRef) bool {
	return c.Merged || (c.Import && !post.Deleted) || post.OpenTo(c.Author.ID, c.Roles)
}

// EditComment creates a new revision of a comment. See [EditPost] for the details.
type EditComment struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	Text    string    `cbor:"4,keyasint"`
	IfMatch uint64    `cbor:"5,keyasint"`
	Reason  string    `cbor:"6,keyasint,omitempty"`
	// Email describes the editor's address.
	Email AuthorEmail `cbor:"12,keyasint,omitzero"`
	// OnTopicLink is as in [Signals].
	OnTopicLink bool `cbor:"290,keyasint,omitempty"`
	// Quotes are verified by the caller.
	Quotes QuoteSet `cbor:"490,keyasint,omitempty"`
	// Attributions selects further quotes, of which rules skip only the attribution.
	Attributions QuoteSet `cbor:"491,keyasint,omitempty"`
	// AutoLockAt is as in [CreateComment].
	AutoLockAt time.Time `cbor:"18,keyasint,omitzero"`
	// Mentions are the accounts that the text mentions.
	Mentions *Mentions `cbor:"27,keyasint,omitempty"`
	// Merged is as in [CreateComment].
	Merged bool `cbor:"70,keyasint,omitempty"`
	// Images replace the item's images, unless they are nil. An empty list removes them.
	Images *Images `cbor:"220,keyasint,omitempty"`
	// Topic is as in [CreateComment].
	Topic *TopicFacts `cbor:"810,keyasint,omitempty"`
	// EraseOriginal is as in [EditPost].
	EraseOriginal bool `cbor:"1255,keyasint,omitempty"`
}

// CommentChange is the result of editing or deleting a comment.
type CommentChange struct {
	Comment  Comment  `cbor:"1,keyasint"`
	Position Position `cbor:"2,keyasint"`
	Removal  *Removal `cbor:"3,keyasint,omitempty"`
}

// CommentService owns comments and their status. Errors are those of [PostService].
type CommentService interface {
	// CreateComment adds a pending comment. It returns NotFound if the post is unknown, rejected or deleted, and
	// Invalid if the parent is unknown. In a locked thread, CreateComment and EditComment return [CodeThreadLocked],
	// except to moderators and imports.
	CreateComment(ctx context.Context, c CreateComment) (Created, error)
	EditComment(ctx context.Context, c EditComment) (CommentChange, error)
	DeleteComment(ctx context.Context, c DeleteItem) (CommentChange, error)
	// Comment returns the unredacted comment, even if it is deleted. The caller must check access.
	Comment(ctx context.Context, id ID) (Comment, error)
}

// MaxQuotes is the number of a comment's quotes that can be verified.
const MaxQuotes = 8

// A QuoteSet selects among the first [MaxQuotes] top-level block quotes of a Markdown comment: those that repeat what
// another user has published in the thread. Rules do not evaluate them.
type QuoteSet uint8

// Has reports whether the set has the quote with an index.
func (s QuoteSet) Has(i int) bool { return s>>i&1 != 0 }
