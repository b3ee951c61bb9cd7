package domain

import (
	"context"
	"encoding/binary"
	"time"
	"unicode/utf8"
)

// Bounds of posts and comments, in characters.
const (
	MaxTitle   = 200
	MaxBody    = 20_000
	MaxComment = 10_000
)

// Status is where an item stands in moderation.
type Status uint8

const (
	Pending  Status = iota + 1 // not judged yet
	Approved                   // everybody sees it
	Rejected                   // the author sees it, and why
	Held                       // a human will decide
)

var statusNames = [...]string{"", "pending", "approved", "rejected", "held"}

func (s Status) String() string {
	if int(s) < len(statusNames) {
		return statusNames[s]
	}
	return ""
}

// MarshalText returns the status's name.
func (s Status) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads a status's name; anything else is Invalid.
func (s *Status) UnmarshalText(text []byte) error {
	for i, n := range statusNames {
		if i > 0 && n == string(text) {
			*s = Status(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown status %q.", text)
}

// Author is who wrote an item, as known when it was written.
type Author struct {
	ID   ID     `cbor:"1,keyasint" json:"id"`
	Name string `cbor:"2,keyasint" json:"name"`

	// Handle and Moderator are never stored: the read model fills in their current values. Moderator says that the
	// author moderates the server or the item's space.
	Handle    string `cbor:"-" json:"handle,omitempty"`
	Moderator bool   `cbor:"-" json:"moderator,omitzero"`
	Guest     bool   `cbor:"-" json:"guest,omitzero"`   // filled in likewise, from [User.Guest]
	Picture   ID     `cbor:"-" json:"picture,omitzero"` // filled in likewise, from [User.Picture]
}

// Content is what posts and comments share: the revision, its standing, and the last approved revision, which stays
// visible while a newer one waits.
type Content struct {
	Rev       uint32    `cbor:"1,keyasint"`           // 1, 2, 3…
	Status    Status    `cbor:"2,keyasint"`           // of Rev
	Reason    string    `cbor:"3,keyasint,omitempty"` // why Rev was rejected or held
	CreatedAt time.Time `cbor:"4,keyasint"`
	EditedAt  time.Time `cbor:"5,keyasint,omitzero"`
	Deleted   bool      `cbor:"6,keyasint,omitempty"`
	ShownRev  uint32    `cbor:"7,keyasint,omitempty"` // the revision that everybody sees; 0: none
	Moved     uint64    `cbor:"8,keyasint,omitempty"` // number of changes so far; the item's ETag
	// ReviewedAt is when the item was last held or rejected, or decided after that; zero for what never was: most items.
	ReviewedAt time.Time `cbor:"9,keyasint,omitzero"`
	Locale     string    `cbor:"10,keyasint,omitempty"` // of the author when it was written, a BCP 47 tag; empty: not known
	// Told is that of the last person's decision about Rev, and ShownTold of the one about ShownRev while a newer revision waits or was rejected.
	Told      time.Time `cbor:"11,keyasint,omitzero"`
	ShownTold time.Time `cbor:"12,keyasint,omitzero"`
	// Roles are those that whoever wrote Rev had then; 0 for imported texts, and from programs that did not keep them.
	Roles Roles `cbor:"13,keyasint,omitempty"`
	// Written is what Moved became with Rev; zero for first revisions, and from programs that did not keep it.
	Written uint64 `cbor:"14,keyasint,omitempty"`
	// Removed says that Rev was rejected after everybody could see a text of the item.
	Removed bool `cbor:"15,keyasint,omitempty"`
	// Amendment says that Rev is not the author's text but a moderator's, and ShownAmended the same of ShownRev while a newer revision waits or
	// was rejected. Public leaves only that it is so.
	Amendment    *Amendment `cbor:"16,keyasint,omitempty"`
	ShownAmended bool       `cbor:"17,keyasint,omitempty"`
	// PublishedAt is when everybody could first see the item, if it had been held or rejected before that; zero: at
	// once, or never, and from programs that did not keep it.
	PublishedAt time.Time `cbor:"18,keyasint,omitzero"`
	// Format is how all texts of the item are to be read; an edit keeps it.
	Format TextFormat `cbor:"19,keyasint,omitempty"`
	// Space is the slug of the item's space. A comment's is its post's. See [MovePost].
	Space string `cbor:"20,keyasint,omitempty"`
	// ImportUndone marks an item that was deleted by undoing its import, so that a later import may create it again.
	ImportUndone bool `cbor:"55,keyasint,omitempty"`
	// StoredCode is the code of Reason, from [Format8] on.
	StoredCode ReasonCode `cbor:"240,keyasint,omitempty"`
	// Likes is the number of likes. The read model fills it in; it is zero in the posts and comments services' replies.
	Likes uint32 `cbor:"26,keyasint,omitempty"`
	// Liked reports whether the viewer likes the item. The gateway fills it in for threads and single items.
	Liked bool `cbor:"-"`
	// Inaccessible marks the viewer's own content in a space that they cannot read. See [Post.ForOutsider].
	Inaccessible bool `cbor:"-"`
	// Mentions are the people whom the item notifies, from Format6 on; see [Content.Mention].
	Mentions *Mentions `cbor:"35,keyasint,omitempty"`
	// Baseline is set for content from an export, from Format7 on. See [Content.Reimport].
	Baseline *ContentBaseline `cbor:"190,keyasint,omitempty"`
	// Images belong to Rev, and ShownImages to ShownRev while a newer revision waits or was rejected.
	Images      *Images `cbor:"220,keyasint,omitempty"`
	ShownImages *Images `cbor:"221,keyasint,omitempty"`
}

// Publish shows Rev to everybody, by a decision that ReviewedAt knows of already.
func (c *Content) Publish() {
	if c.ShownRev == 0 && !c.Removed && c.PublishedAt.IsZero() {
		c.PublishedAt = c.ReviewedAt
	}
	c.Reason, c.StoredCode, c.ShownRev, c.Removed, c.ShownImages = "", ReasonNone, c.Rev, false, nil
}

// AppearedAt returns since when the item stands where everybody can see it.
func (c Content) AppearedAt() time.Time {
	if c.PublishedAt.After(c.CreatedAt) {
		return c.PublishedAt
	}
	return c.CreatedAt
}

// Amendment is how a moderator has changed what somebody else wrote, for that author. It is never modified.
type Amendment struct {
	By     Author `cbor:"1,keyasint,omitzero"`
	Reason string `cbor:"2,keyasint,omitempty"`
	Title  string `cbor:"3,keyasint,omitempty"` // what the author had written
	Text   string `cbor:"4,keyasint,omitempty"`
	// Images are those that the author had attached.
	Images *Images `cbor:"250,keyasint,omitempty"`
	// Tags are those that the post had, from [Format8] on.
	Tags Tags `cbor:"200,keyasint,omitempty"`
}

// Matches reports whether whoever read a version of the item, which is what Moved was, has read its present text: decisions change none.
func (c Content) Matches(version uint64) bool {
	if c.Rev > 1 && c.Written == 0 {
		return version == AnyMatch || version == c.Moved
	}
	return version == AnyMatch || (max(1, c.Written) <= version && version <= c.Moved)
}

// Edit begins a new revision, which waits for a decision.
func (c *Content) Edit(at time.Time) {
	if c.ShownRev == c.Rev {
		c.ShownTold, c.ShownAmended, c.ShownImages = c.Told, c.Amendment != nil, c.Images
	}
	c.Rev++
	c.Moved++
	c.Written = c.Moved
	c.Status = Pending
	c.Reason = ""
	c.EditedAt = at
	c.Told = time.Time{}
	c.Roles = 0
	c.StoredCode = ReasonNone
	c.Removed = false
	c.Amendment = nil
}

// Amend begins a new revision by a moderator. a has the item's current fields; if another moderator wrote those, the
// author's own are kept instead. The author is notified when the revision is decided.
func (c *Content) Amend(a Amendment, at time.Time) {
	a.Images = c.Images
	if c.Amendment != nil {
		a.SetPublicFields(c.Amendment.PublicFields())
	}
	c.Edit(at)
	c.Amendment = &a
	c.ReviewedAt = at
}

// publish leaves what everybody may know.
func (c *Content) publish() {
	if c.ShownRev == c.Rev {
		c.ShownAmended = c.Amendment != nil
	} else if c.ShownRev == 1 {
		c.EditedAt = time.Time{}
	} else if !c.EditedAt.IsZero() {
		// EditedAt belongs to the unpublished revision. The time of the published edit is not stored, so the item keeps
		// its "edited" mark with the earliest time that the edit can have.
		c.EditedAt = c.AppearedAt()
	}

	c.Rev = c.ShownRev
	c.Status = Approved
	c.Reason = ""
	c.StoredCode = ReasonNone
	c.Locale = ""
	c.Amendment = nil
	if c.ShownAmended {
		c.Amendment = new(Amendment)
	}
}

// Decide takes over a decision that the item awaits.
func (c *Content) Decide(d *Decision, at time.Time) {
	c.ReviewedAt = c.Reviewed(d.Status, at)
	c.Status = d.Status
	c.Reason = d.Reason
	c.StoredCode = d.StoredCode
	c.Told = d.Told
	switch {
	case d.Status == Approved:
		c.Publish()
	case c.ShownRev == c.Rev: // a human takes back what was approved
		c.ShownRev = 0
		c.Removed = true
	}
	c.Moved++
}

// Remove rejects all revisions of the item for a moderator, and reports whether that changes anything. The caller sets
// StoredCode.
func (c *Content) Remove(reason string, at time.Time) bool {
	if c.Status == Rejected && c.ShownRev == 0 && !c.Told.IsZero() { // a person has said so already
		return false
	}
	if reason == "" && c.AppealDenied() {
		reason = ReasonBeforeAppeal(c.Reason)
	} else if reason == "" && c.Status == Rejected {
		reason = c.Reason
	}

	c.Removed = c.Removed || c.ShownRev != 0
	c.Status = Rejected
	c.Reason = reason
	c.StoredCode = ReasonNone
	c.ShownRev = 0
	c.ReviewedAt = at
	c.Moved++
	return true
}

// Restore shows an older revision again, while the present one waits or was rejected. told is of the decision by
// which it is.
func (c *Content) Restore(rev uint32, amended bool, told time.Time) {
	c.ShownRev = rev
	c.ShownAmended = amended
	c.ShownTold = told
	c.Moved++
}

// Reviewed returns what ReviewedAt becomes with a decision at the given time.
func (c Content) Reviewed(s Status, at time.Time) time.Time {
	if (s == Approved || s == Pending) && c.ReviewedAt.IsZero() {
		return time.Time{}
	}
	return at
}

// Awaits reports whether a decision is about the item as it stands. Rules decide first: what they say of a text that a person has decided about
// comes late, because its event could not be taken before; unless the person takes that back, by the ticket.
func (c Content) Awaits(d *Decision) bool {
	return !c.Deleted && c.Rev == d.Rev && (c.Status == Pending || !d.Ticket.IsZero()) && !d.toldBefore(c.Told)
}

// TakesBack reports whether a decision takes away the older text that everybody sees while a newer one waits or was rejected: a person has rejected
// it, or taken an approval back.
func (c Content) TakesBack(d *Decision) bool {
	return !c.Deleted && d.Rev != c.Rev && d.Rev == c.ShownRev && d.Status != Approved && !d.Ticket.IsZero() && !d.toldBefore(c.ShownTold)
}

// Visible reports whether everybody may see some revision of the item.
func (c Content) Visible() bool { return !c.Deleted && c.ShownRev != 0 }

// Post is a thread's opening.
type Post struct {
	ID      ID     `cbor:"1,keyasint"`
	Author  Author `cbor:"2,keyasint"`
	Title   string `cbor:"3,keyasint"`
	Body    string `cbor:"4,keyasint"`
	Content `cbor:"5,keyasint"`
	// The approved text that is shown while Rev is pending, rejected or held; empty if Rev is the one shown.
	ShownTitle string `cbor:"6,keyasint,omitempty"`
	ShownBody  string `cbor:"7,keyasint,omitempty"`
	// The read model fills in PinnedAt and Lock from the post's [ThreadState].
	PinnedAt time.Time  `cbor:"13,keyasint,omitzero"`
	Lock     ThreadLock `cbor:"14,keyasint,omitempty"`
	// Embedded marks a thread that the first comment on another site's page created. See [PageLink].
	Embedded bool `cbor:"31,keyasint,omitempty"`
	// Tags belong to the revision like Title and Body, and ShownTags to the one of ShownTitle.
	Tags      Tags `cbor:"200,keyasint,omitempty"`
	ShownTags Tags `cbor:"201,keyasint,omitempty"`
	// Relocated says that the post has been moved, so its comments may be stored with another space.
	Relocated  bool       `cbor:"202,keyasint,omitempty"`
	Relocation Relocation `cbor:"248,keyasint,omitzero"`
	// Retagged says that a moderator has changed the tags of Rev in place, so rules add none to it. It needs [Format8].
	Retagged bool `cbor:"203,keyasint,omitempty"`
}

// Public returns the post as everybody sees it, and whether they do.
func (p Post) Public() (Post, bool) {
	if !p.Visible() {
		return Post{}, false
	}
	if p.ShownRev != p.Rev {
		p.SetPublicFields(p.ShownFields())
	}
	p.publish()
	p.ClearShown()
	return p, true
}

// ClearShown drops the texts and images of an earlier published revision.
func (p *Post) ClearShown() { p.SetShownFields(PublicFields{}) }

// CheckPost reports what is wrong with a post's texts, as Invalid.
func CheckPost(title, body string) error { return CheckPostWithImages(title, body, nil) }

// CheckComment reports what is wrong with a comment's text, as Invalid.
func CheckComment(text string) error { return CheckCommentWithImages(text, nil) }

func checkText(f *Fields, field, s string, limit int, lines bool) {
	switch {
	case !Shows(s):
		f.Say(CodeRequired, field, "Enter a %s.", field)
	case len(s) > limit && utf8.RuneCountInString(s) > limit:
		f.Say(CodeTooLong, field, "The %s must be at most %d characters.", field, limit)
	case !printable(s, lines):
		f.Add(field, "The %s must be valid UTF-8 without control characters.", field)
	}
}

// CreatePost asks for a new post. ID's slot must be [PostSlot]'s.
type CreatePost struct {
	Meta   `cbor:"1,keyasint"`
	ID     ID        `cbor:"2,keyasint"`
	Author Author    `cbor:"3,keyasint"`
	Title  string    `cbor:"4,keyasint"`
	Body   string    `cbor:"5,keyasint"`
	Dated  time.Time `cbor:"6,keyasint,omitzero"`  // the date of imported content; zero: Meta.At
	Import bool      `cbor:"7,keyasint,omitempty"` // a post of that ID is the answer, not a fault
	Locale string    `cbor:"8,keyasint,omitempty"`
	Roles  Roles     `cbor:"9,keyasint,omitempty"` // of the author
	// Standing is what an imported post keeps; nil: it is judged here.
	Standing *Standing  `cbor:"10,keyasint,omitempty"`
	Format   TextFormat `cbor:"11,keyasint,omitempty"`
	Space    string     `cbor:"12,keyasint,omitempty"` // that it is open to the author is the caller's to check
	// Email describes the author's address, from Format6 on.
	Email AuthorEmail `cbor:"18,keyasint,omitzero"`
	// Mentions are the accounts that the text mentions, from Format6 on.
	Mentions *Mentions `cbor:"33,keyasint,omitempty"`
	// ImportID is the [Import] that creates the post, from Format6 on. It may be zero.
	ImportID ID `cbor:"53,keyasint,omitzero"`
	// Embedded needs Format6. See [Post].
	Embedded bool `cbor:"36,keyasint,omitempty"`
	Tags     Tags `cbor:"200,keyasint,omitempty"`
	// Images must be attached to ID; see [AttachImages].
	Images *Images `cbor:"220,keyasint,omitempty"`
}

// Check reports what is wrong with the post's texts, as Invalid. An imported one may have a title alone.
func (c *CreatePost) Check() error {
	if !c.Import || c.Body != "" || c.Images != nil {
		return CheckPostWithImages(c.Title, c.Body, c.Images)
	}
	var f Fields
	checkText(&f, "title", c.Title, MaxTitle, false)
	return f.Err()
}

// PostSlot is where a post lives: by author and idempotency key, so that a retried creation meets itself. An empty key
// stands for one that nobody else uses; then entropy decides.
func PostSlot(author ID, key string, entropy []byte) Slot {
	if key != "" {
		entropy = []byte(key)
	}
	return SlotOf(author[:], entropy)
}

// Created answers a creation; the rest of the item is what the command said.
type Created struct {
	ID        ID        `cbor:"1,keyasint"`
	CreatedAt time.Time `cbor:"2,keyasint"`
	Status    Status    `cbor:"3,keyasint"`
	Existed   bool      `cbor:"4,keyasint,omitempty"` // an import met itself
	Position  Position  `cbor:"5,keyasint"`
	Changed   bool      `cbor:"6,keyasint,omitempty"` // and brought a newer text or standing
	// Kept says that an export differs from content that was changed here, which stays. See [Content.Reimport].
	Kept bool `cbor:"7,keyasint,omitempty"`
}

// EditPost replaces a post's fields by a new revision. IfMatch is the Content.Moved that was read: see
// [Content.Matches]. An edit that changes nothing succeeds, whatever was read. If a moderator edits somebody else's
// post, it is marked as such, and the author gets the Reason. From [Format8] on, a moderator's change of only the tags
// makes no revision, so the post keeps its status.
type EditPost struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	Title   string    `cbor:"4,keyasint"`
	Body    string    `cbor:"5,keyasint"`
	IfMatch uint64    `cbor:"6,keyasint"`
	Reason  string    `cbor:"7,keyasint,omitempty"` // as long as a ticket's text
	// Email describes the editor's address, from Format6 on.
	Email AuthorEmail `cbor:"13,keyasint,omitzero"`
	// Mentions are the accounts that the text mentions, from Format6 on.
	Mentions *Mentions `cbor:"28,keyasint,omitempty"`
	// Tags replace the post's tags, unless they are nil.
	Tags *Tags `cbor:"200,keyasint,omitempty"`
	// Images replace the item's images, unless they are nil. An empty list removes them.
	Images *Images `cbor:"220,keyasint,omitempty"`
}

// DeleteItem withdraws a post or a comment of the caller's own. Somebody else's is removed by a moderator: it is rejected, for the Reason if there
// is one, and its author may appeal. IfMatch is as in [EditPost].
type DeleteItem struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	IfMatch uint64    `cbor:"4,keyasint"`
	Reason  string    `cbor:"5,keyasint,omitempty"` // as long as a ticket's text

	Policy PolicyRef `cbor:"160,keyasint,omitzero"` // that a removal cites
}

// Standing is what was decided about an imported item where it comes from. Rules are not asked about it.
type Standing struct {
	By      ID     `cbor:"1,keyasint"`           // who imports the item, and answers for it
	Status  Status `cbor:"2,keyasint"`           // Approved, Rejected or, from Format6, Held
	Deleted bool   `cbor:"3,keyasint,omitempty"` // of a comment only its place is left, for the answers below it
	// Restored is set for content from an export. [Content.Reimport] says when it changes an existing item.
	Restored *Restored `cbor:"42,keyasint,omitempty"`
}

// broughtReason is what authors read about texts that were rejected before they were imported.
const broughtReason = "It was rejected before it was moved here."

// Keep gives a new item the standing that it had.
func (c *Content) Keep(s *Standing) {
	c.Status = s.Status
	c.Deleted = s.Deleted
	c.StoredCode = ReasonNone
	switch {
	case s.Deleted:
	case s.Status == Approved:
		c.ShownRev = c.Rev
	case s.Status == Held:
		c.Reason = "It was awaiting approval when it was imported."
	default:
		c.Reason = broughtReason
	}
	s.Restored.apply(c)
}

// Corrects reports whether an import brings an item anew as its file has it by now: nobody has edited it or decided
// about it here, and the row or its standing differ. s is nil for what the rules judge.
func (c *Content) Corrects(id ID, same bool, s *Standing) bool {
	ours := id.Timeless() && !c.Deleted && c.Roles == 0 && c.Amendment == nil && c.ReviewedAt.IsZero() &&
		c.Told.IsZero()
	return ours && (s == nil || s.Restored == nil) && (!same || (s != nil && (s.Deleted || s.Status != c.Status)))
}

// Correct begins the revision that an import brings, and returns who answers for it. Readers do not hear that it was
// edited. Without a standing nobody answers, and the rules judge it.
func (c *Content) Correct(s *Standing) (by ID) {
	c.Edit(c.EditedAt)
	c.ShownRev = 0
	c.ShownTold = time.Time{}
	c.ShownAmended = false
	c.ShownImages = nil
	if s == nil {
		return ID{}
	}
	c.Keep(s)
	return s.By
}

// Removal is the word of a moderator that somebody else's item is to disappear.
type Removal struct {
	By     Author `cbor:"1,keyasint"`
	Reason string `cbor:"2,keyasint,omitempty"`
	Ticket ID     `cbor:"3,keyasint"` // that records it, closed from the beginning

	Policy PolicyRef `cbor:"160,keyasint,omitzero"`
}

// NewRemoval makes the removal of an author's item, by a command of the given time.
func NewRemoval(c *DeleteItem, author ID, rev uint32, at time.Time) *Removal {
	ticket := NewID(author.Slot(), at, Hash64([]byte("removal"), c.ID[:], binary.BigEndian.AppendUint32(nil, rev)))
	return &Removal{By: Author{ID: c.By.ID, Name: c.By.Name}, Reason: c.Reason, Ticket: ticket,
		Policy: c.Policy}
}

// PostChange answers an edit or a deletion of a post.
type PostChange struct {
	Post     Post     `cbor:"1,keyasint"`
	Position Position `cbor:"2,keyasint"`
	Removal  *Removal `cbor:"3,keyasint,omitempty"`
}

// PostService owns posts and their status. A post that the caller may not see is NotFound; changing somebody else's is
// Forbidden (authors and moderators may), changing with a stale IfMatch is Precondition.
type PostService interface {
	CreatePost(ctx context.Context, c CreatePost) (Created, error)
	EditPost(ctx context.Context, c EditPost) (PostChange, error)
	DeletePost(ctx context.Context, c DeleteItem) (PostChange, error)
	// MovePost returns Conflict for a thread that cannot be moved. Moving a thread to its own space changes nothing.
	MovePost(ctx context.Context, c MovePost) (PostChange, error)
	// Post returns the post whole, deleted ones included: the caller decides what to show to whom.
	Post(ctx context.Context, id ID) (Post, error)
}
