package domain

import (
	"context"
	"encoding/binary"
	"time"
	"unicode/utf8"
)

// Limits of posts and comments, in characters.
const (
	MaxTitle   = 200
	MaxBody    = 20_000
	MaxComment = 10_000
)

// Status is the moderation status of a revision.
type Status uint8

const (
	Pending  Status = iota + 1 // not evaluated yet
	Approved                   // published
	Rejected                   // not published; the author sees the item and the reason
	Held                       // awaiting human review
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

// UnmarshalText parses a status name. It returns an Invalid error for an unknown name.
func (s *Status) UnmarshalText(text []byte) error {
	for i, n := range statusNames {
		if i > 0 && n == string(text) {
			*s = Status(i)
			return nil
		}
	}
	return Errorf(Invalid, "Unknown status %q.", text)
}

// Author identifies the author of an item, as of the time of writing.
type Author struct {
	ID   ID     `cbor:"1,keyasint" json:"id"`
	Name string `cbor:"2,keyasint" json:"name"`

	// Handle and Moderator are never stored: the read model fills in their current values. Moderator says that the
	// author moderates the server or the item's space.
	Handle    string `cbor:"-" json:"handle,omitempty"`
	Moderator bool   `cbor:"-" json:"moderator,omitzero"`
	Guest     bool   `cbor:"-" json:"guest,omitzero"`   // filled in likewise, from [User.Guest]
	Picture   ID     `cbor:"-" json:"picture,omitzero"` // filled in likewise, from [User.Picture]

	ImagesKept bool `cbor:"-" json:"-"` // filled in likewise, from [User.ImagesKept]
}

// ImagesErased reports whether the images of the author's content were deleted with their account.
func (a Author) ImagesErased() bool { return a.Name == RemovedName && !a.ImagesKept }

// Content is the state that posts and comments have in common. It tracks the latest revision and its status, and the
// last approved revision, which stays published while a newer one awaits a decision.
type Content struct {
	Rev       uint32    `cbor:"1,keyasint"`           // the latest revision, starting at 1
	Status    Status    `cbor:"2,keyasint"`           // the status of Rev
	Reason    string    `cbor:"3,keyasint,omitempty"` // why Rev was rejected or held
	CreatedAt time.Time `cbor:"4,keyasint"`
	EditedAt  time.Time `cbor:"5,keyasint,omitzero"`
	Deleted   bool      `cbor:"6,keyasint,omitempty"`
	ShownRev  uint32    `cbor:"7,keyasint,omitempty"` // the published revision, or 0 if there is none
	Moved     uint64    `cbor:"8,keyasint,omitempty"` // the change counter, used as the item's ETag
	// ReviewedAt is the time of the latest decision, once the item has been held, rejected or edited by a moderator. It
	// is zero for all other items.
	ReviewedAt time.Time `cbor:"9,keyasint,omitzero"`
	Locale     string    `cbor:"10,keyasint,omitempty"` // the author's BCP 47 tag at the time of writing, if known
	// Told is the [Decision.Told] of the latest decision about Rev. ShownTold is the same for ShownRev while a newer
	// revision is unpublished.
	Told      time.Time `cbor:"11,keyasint,omitzero"`
	ShownTold time.Time `cbor:"12,keyasint,omitzero"`
	// Roles holds the roles that the writer of Rev had at the time. It is 0 for imported content and in data from older
	// releases.
	Roles Roles `cbor:"13,keyasint,omitempty"`
	// Written is the value of Moved when Rev was created. It is zero for first revisions and in data from older
	// releases.
	Written uint64 `cbor:"14,keyasint,omitempty"`
	// Removed means that Rev was rejected after the item had been published.
	Removed bool `cbor:"15,keyasint,omitempty"`
	// Amendment is set if a moderator wrote Rev instead of the author. ShownAmended reports the same for ShownRev while
	// a newer revision is unpublished. Public views replace the details with an empty Amendment.
	Amendment    *Amendment `cbor:"16,keyasint,omitempty"`
	ShownAmended bool       `cbor:"17,keyasint,omitempty"`
	// PublishedAt is when the item was first published, if it had been held or rejected before. It is zero if the item
	// was published immediately or never, and in data from older releases.
	PublishedAt time.Time `cbor:"18,keyasint,omitzero"`
	// Format is the text format of all revisions. An edit does not change it.
	Format TextFormat `cbor:"19,keyasint,omitempty"`
	// Space is the slug of the item's space. A comment's is its post's. See [MovePost].
	Space string `cbor:"20,keyasint,omitempty"`
	// ImportUndone marks an item that was deleted by undoing its import, so that a later import may create it again.
	ImportUndone bool `cbor:"55,keyasint,omitempty"`
	// StoredCode is the code of Reason.
	StoredCode ReasonCode `cbor:"240,keyasint,omitempty"`
	// Likes is the number of likes. The read model fills it in; it is zero in the posts and comments services' replies.
	Likes uint32 `cbor:"26,keyasint,omitempty"`
	// Liked reports whether the viewer likes the item. The gateway fills it in for threads and single items.
	Liked bool `cbor:"-"`
	// Inaccessible marks the viewer's own content in a space that they cannot read. See [Post.ForOutsider].
	Inaccessible bool `cbor:"-"`
	// Mentions are the people whom the item notifies; see [Content.Mention].
	Mentions *Mentions `cbor:"35,keyasint,omitempty"`
	// Baseline is set for content from an export. See [Content.Reimport].
	Baseline *ContentBaseline `cbor:"190,keyasint,omitempty"`
	// Images belong to Rev, and ShownImages to ShownRev while a newer revision waits or was rejected.
	Images      *Images `cbor:"220,keyasint,omitempty"`
	ShownImages *Images `cbor:"221,keyasint,omitempty"`
	// Messages are what rules have told the author. Public views have none.
	Messages *ItemMessages `cbor:"710,keyasint,omitempty"`
	// ErasedBefore is the revision before which a moderator has erased all others. See [Content.EraseOriginal].
	ErasedBefore uint32 `cbor:"1254,keyasint,omitempty"`
}

// Publish makes Rev the published revision. The caller must first update ReviewedAt for the approving decision.
func (c *Content) Publish() {
	if c.ShownRev == 0 && !c.Removed && c.PublishedAt.IsZero() {
		c.PublishedAt = c.ReviewedAt
	}
	c.Reason = ""
	c.StoredCode = ReasonNone
	c.ShownRev = c.Rev
	c.Removed = false
	c.ShownImages = nil
}

// AppearedAt returns when the item first became public: the later of CreatedAt and PublishedAt.
func (c Content) AppearedAt() time.Time {
	if c.PublishedAt.After(c.CreatedAt) {
		return c.PublishedAt
	}
	return c.CreatedAt
}

// Amendment describes a moderator's edit to the item's author. It is immutable.
type Amendment struct {
	By     Author `cbor:"1,keyasint,omitzero"`
	Reason string `cbor:"2,keyasint,omitempty"`
	// Title and Text are the author's original text, unless a moderator has erased it.
	Title string `cbor:"3,keyasint,omitempty"`
	Text  string `cbor:"4,keyasint,omitempty"`
	// Images are those that the author had attached.
	Images *Images `cbor:"250,keyasint,omitempty"`
	// Tags are those that the post had.
	Tags Tags `cbor:"200,keyasint,omitempty"`
}

// Matches reports whether a client that read the item when Moved was version has seen the current text. Decisions
// advance Moved without changing the text, so they do not cause a mismatch. [AnyMatch] always matches.
func (c Content) Matches(version uint64) bool {
	if c.Rev > 1 && c.Written == 0 {
		return version == AnyMatch || version == c.Moved
	}
	return version == AnyMatch || (max(1, c.Written) <= version && version <= c.Moved)
}

// Edit starts a new, pending revision.
func (c *Content) Edit(at time.Time) {
	if c.ShownRev == c.Rev {
		c.ShownTold = c.Told
		c.ShownAmended = c.Amendment != nil
		c.ShownImages = c.Images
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

// redactForPublic makes the state describe the published revision, and clears details that the public must not see.
func (c *Content) redactForPublic() {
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
	c.Messages = nil
	c.Amendment = nil
	if c.ShownAmended {
		c.Amendment = new(Amendment)
	}
}

// Decide applies a decision for which [Content.Awaits] is true.
func (c *Content) Decide(d *Decision, at time.Time) {
	c.ReviewedAt = c.Reviewed(d.Status, at)
	c.Status = d.Status
	c.Reason = d.Reason
	c.StoredCode = d.StoredCode
	c.Told = d.Told
	switch {
	case d.Status == Approved:
		c.Publish()
	case c.ShownRev == c.Rev: // the decision overturns an approval
		c.ShownRev = 0
		c.Removed = true
	}
	c.Moved++
}

// Remove rejects all revisions of the item for a moderator, and reports whether that changes anything. The caller sets
// StoredCode.
func (c *Content) Remove(reason string, at time.Time) bool {
	if c.Status == Rejected && c.ShownRev == 0 && !c.Told.IsZero() { // a moderator has already rejected the item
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

// Restore republishes an earlier revision while the latest one is unpublished. told is the [Decision.Told] of the
// decision that restores it.
func (c *Content) Restore(rev uint32, amended bool, told time.Time) {
	c.ShownRev = rev
	c.ShownAmended = amended
	c.ShownTold = told
	c.Moved++
}

// Reviewed returns the value of ReviewedAt after a decision with the given status and time.
func (c Content) Reviewed(s Status, at time.Time) time.Time {
	if (s == Approved || s == Pending) && c.ReviewedAt.IsZero() {
		return time.Time{}
	}
	return at
}

// Awaits reports whether a decision applies to the latest revision. The rules' initial decision applies only while the
// revision is pending, so a delayed event cannot override a moderator. A decision with a ticket, including an undo,
// applies unless a newer one has already been applied.
func (c Content) Awaits(d *Decision) bool {
	return !c.Deleted && c.Rev == d.Rev && (c.Status == Pending || !d.Ticket.IsZero()) && !d.emittedBefore(c.Told)
}

// TakesBack reports whether a decision unpublishes the earlier revision that is shown in place of the latest one. This
// happens when a moderator rejects that revision or undoes its approval.
func (c Content) TakesBack(d *Decision) bool {
	aboutEarlierShown := !c.Deleted && d.Rev != c.Rev && d.Rev == c.ShownRev
	return aboutEarlierShown && d.Status != Approved && !d.Ticket.IsZero() && !d.emittedBefore(c.ShownTold)
}

// Visible reports whether the item has a published revision and is not deleted.
func (c Content) Visible() bool { return !c.Deleted && c.ShownRev != 0 }

// Post is the opening post of a thread.
type Post struct {
	ID      ID     `cbor:"1,keyasint"`
	Author  Author `cbor:"2,keyasint"`
	Title   string `cbor:"3,keyasint"`
	Body    string `cbor:"4,keyasint"`
	Content `cbor:"5,keyasint"`
	// ShownTitle and ShownBody hold the published text while Rev is pending, rejected or held. They are empty if Rev is
	// published.
	ShownTitle string `cbor:"6,keyasint,omitempty"`
	ShownBody  string `cbor:"7,keyasint,omitempty"`
	// The read model fills in PinnedAt and Lock from the post's [ThreadState].
	PinnedAt time.Time  `cbor:"13,keyasint,omitzero"`
	Lock     ThreadLock `cbor:"14,keyasint,omitempty"`
	// Embedded marks a thread that the first comment on another site's page created. See [PageLink].
	Embedded bool `cbor:"31,keyasint,omitempty"`
	// TitledBy is the comment whose approval gave an embedded thread its title. It is the post's own ID if staff have
	// cleared the title.
	TitledBy ID `cbor:"860,keyasint,omitzero"`
	// Tags belong to the revision like Title and Body, and ShownTags to the one of ShownTitle.
	Tags      Tags `cbor:"200,keyasint,omitempty"`
	ShownTags Tags `cbor:"201,keyasint,omitempty"`
	// Relocated says that the post has been moved, so its comments may be stored with another space.
	Relocated  bool       `cbor:"202,keyasint,omitempty"`
	Relocation Relocation `cbor:"248,keyasint,omitzero"`
	// Retagged says that a moderator has changed the tags of Rev in place, so rules add none to it.
	Retagged bool `cbor:"203,keyasint,omitempty"`
	// Category is the slug of a [Category], which may have been deleted since. It belongs to no revision.
	Category string `cbor:"204,keyasint,omitempty"`
	// Former is set once the post is [Post.Disowned]. Placeholder then says that it opens a topic, not a page.
	Former      FormerAuthor `cbor:"1210,keyasint,omitzero"`
	Placeholder bool         `cbor:"1211,keyasint,omitempty"`
}

// Public returns the public view of the post. It returns false if no revision is published.
func (p Post) Public() (Post, bool) {
	if !p.Visible() {
		return Post{}, false
	}
	if p.ShownRev != p.Rev {
		p.SetPublicFields(p.ShownFields())
	}
	p.redactForPublic()
	p.ClearShown()
	return p, true
}

// ClearShown drops the texts and images of an earlier published revision.
func (p *Post) ClearShown() { p.SetShownFields(PublicFields{}) }

// CheckPost returns an Invalid error if a post's title or body is blank, is too long or has invalid characters.
func CheckPost(title, body string) error { return CheckPostWithImages(title, body, nil) }

// CheckEdit is [CheckPostWithImages] for an edit of the post. A placeholder has only a title.
func (p *Post) CheckEdit(title, body string, images *Images) error {
	if !p.Placeholder {
		return CheckPostWithImages(title, body, images)
	}

	var f Fields
	checkText(&f, "title", title, MaxTitle, false)
	if body != "" || len(images.All()) > 0 {
		f.Add("body", "The author has deleted this post, so it can have only a title and tags.")
	}
	return f.Err()
}

// CheckComment returns an Invalid error if a comment's text is blank, is too long or has invalid characters.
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

// CreatePost creates a post. ID must be in the slot that [PostSlot] returns.
type CreatePost struct {
	Meta   `cbor:"1,keyasint"`
	ID     ID        `cbor:"2,keyasint"`
	Author Author    `cbor:"3,keyasint"`
	Title  string    `cbor:"4,keyasint"`
	Body   string    `cbor:"5,keyasint"`
	Dated  time.Time `cbor:"6,keyasint,omitzero"`  // the date of imported content; zero: Meta.At
	Import bool      `cbor:"7,keyasint,omitempty"` // return an existing post with this ID instead of an error
	Locale string    `cbor:"8,keyasint,omitempty"`
	Roles  Roles     `cbor:"9,keyasint,omitempty"` // the author's roles
	// Standing is the status that an imported post keeps. If it is nil, the rules evaluate the post.
	Standing *Standing  `cbor:"10,keyasint,omitempty"`
	Format   TextFormat `cbor:"11,keyasint,omitempty"`
	Space    string     `cbor:"12,keyasint,omitempty"` // the caller must check that the author may post there
	// Email describes the author's address.
	Email AuthorEmail `cbor:"18,keyasint,omitzero"`
	// Mentions are the accounts that the text mentions.
	Mentions *Mentions `cbor:"33,keyasint,omitempty"`
	// ImportID is the [Import] that creates the post. It may be zero.
	ImportID ID `cbor:"53,keyasint,omitzero"`
	// See [Post].
	Embedded bool `cbor:"36,keyasint,omitempty"`
	Tags     Tags `cbor:"200,keyasint,omitempty"`
	// Category is a slug; see [CheckCategoryIn].
	Category string `cbor:"204,keyasint,omitempty"`
	// Images must be attached to ID; see [AttachImages].
	Images *Images `cbor:"220,keyasint,omitempty"`
	// Remains is set for a [Post.Disowned] from an export. Author must then be its [StandInAuthor].
	Remains Remains `cbor:"1210,keyasint,omitempty"`
}

// Check returns an Invalid error if the title or body is not valid. An imported post may have an empty body.
func (c *CreatePost) Check() error {
	if !c.Import || c.Body != "" || c.Images != nil {
		return CheckPostWithImages(c.Title, c.Body, c.Images)
	}
	var f Fields
	checkText(&f, "title", c.Title, MaxTitle, false)
	return f.Err()
}

// PostSlot returns the slot for a new post. It hashes the author and the idempotency key, so that a retry reaches the
// same shard. If key is empty, it uses entropy instead.
func PostSlot(author ID, key string, entropy []byte) Slot {
	if key != "" {
		entropy = []byte(key)
	}
	return SlotOf(author[:], entropy)
}

// Created is the result of creating a post or comment. The item's other fields are as given in the command.
type Created struct {
	ID        ID        `cbor:"1,keyasint"`
	CreatedAt time.Time `cbor:"2,keyasint"`
	Status    Status    `cbor:"3,keyasint"`
	Existed   bool      `cbor:"4,keyasint,omitempty"` // the imported item already existed
	Position  Position  `cbor:"5,keyasint"`
	Changed   bool      `cbor:"6,keyasint,omitempty"` // the import updated the existing item's text or status
	// Kept says that an export differs from content that was changed here, which stays. See [Content.Reimport].
	Kept bool `cbor:"7,keyasint,omitempty"`
}

// EditPost replaces a post's fields by a new revision. IfMatch is the Content.Moved that was read: see
// [Content.Matches]. An edit that changes nothing succeeds, whatever was read. If a moderator edits somebody else's
// post, it is marked as such, and the author gets the Reason. A moderator's change of only the tags makes no revision,
// so the post keeps its status.
type EditPost struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	Title   string    `cbor:"4,keyasint"`
	Body    string    `cbor:"5,keyasint"`
	IfMatch uint64    `cbor:"6,keyasint"`
	Reason  string    `cbor:"7,keyasint,omitempty"` // at most [MaxTicketText] characters
	// Email describes the editor's address.
	Email AuthorEmail `cbor:"13,keyasint,omitzero"`
	// Mentions are the accounts that the text mentions.
	Mentions *Mentions `cbor:"28,keyasint,omitempty"`
	// Tags replace the post's tags, unless they are nil.
	Tags *Tags `cbor:"200,keyasint,omitempty"`
	// Images replace the item's images, unless they are nil. An empty list removes them.
	Images *Images `cbor:"220,keyasint,omitempty"`
	// Topic is for the revision's [Signals], if the post was merged or its category was deleted.
	Topic *TopicFacts `cbor:"810,keyasint,omitempty"`
	// Category makes a [CategoryRequest], unless it is nil. The caller checks that the category exists.
	Category *string `cbor:"840,keyasint,omitempty"`
	// EraseOriginal also erases the earlier revisions, even if the edit changes nothing. IfMatch must then match. See
	// [Content.CheckOriginalErasure].
	EraseOriginal bool `cbor:"1255,keyasint,omitempty"`
}

// DeleteItem deletes the caller's own post or comment. If a moderator applies it to another user's item, the item is
// removed instead: it is rejected with the optional Reason, and its author can appeal. IfMatch is as in [EditPost].
type DeleteItem struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	IfMatch uint64    `cbor:"4,keyasint"`
	Reason  string    `cbor:"5,keyasint,omitempty"` // at most [MaxTicketText] characters

	Policy PolicyRef `cbor:"160,keyasint,omitzero"` // the policy that a removal cites

	Remains Remains `cbor:"1210,keyasint,omitempty"` // of the caller's own post
}

// Standing is the moderation status that an imported item had in its source system. Rules do not run on such an item.
type Standing struct {
	By      ID     `cbor:"1,keyasint"`           // the importing user, to whom the decision is attributed
	Status  Status `cbor:"2,keyasint"`           // Approved, Rejected or Held
	Deleted bool   `cbor:"3,keyasint,omitempty"` // the comment is only a placeholder for its replies
	// Restored is set for content from an export. [Content.Reimport] says when it changes an existing item.
	Restored *Restored `cbor:"42,keyasint,omitempty"`
}

// importedRejectionReason is the reason shown for content that was rejected before it was imported.
const importedRejectionReason = "It was rejected before it was moved here."

// Keep applies an imported standing to a new item.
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
		c.Reason = importedRejectionReason
	}
	s.Restored.apply(c)
}

// Corrects reports whether a repeated import should update the item: it has not been edited or reviewed on this server,
// and the imported text or standing differs. same reports whether the text is unchanged. s is nil if the rules evaluate
// the item.
func (c *Content) Corrects(id ID, same bool, s *Standing) bool {
	untouched := id.Timeless() && !c.Deleted && c.Roles == 0 && c.Amendment == nil && c.ReviewedAt.IsZero() &&
		c.Told.IsZero()
	fromExport := s != nil && s.Restored != nil
	standingChanged := s != nil && (s.Deleted || s.Status != c.Status)

	return untouched && !fromExport && (!same || standingChanged)
}

// Correct starts a new revision for a repeated import, without marking the item as edited. It returns the user to whom
// the decision is attributed. If s is nil, it returns the zero ID and leaves the revision pending for the rules.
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

// Removal records a moderator's removal of another user's item.
type Removal struct {
	By     Author `cbor:"1,keyasint"`
	Reason string `cbor:"2,keyasint,omitempty"`
	Ticket ID     `cbor:"3,keyasint"` // the ticket that records the removal; it is created closed

	Policy PolicyRef `cbor:"160,keyasint,omitzero"`
}

// NewRemoval returns the removal that c causes for a revision of an author's item. at is the command's time.
func NewRemoval(c *DeleteItem, author ID, rev uint32, at time.Time) *Removal {
	ticket := NewID(author.Slot(), at, Hash64([]byte("removal"), c.ID[:], binary.BigEndian.AppendUint32(nil, rev)))
	return &Removal{
		By:     Author{ID: c.By.ID, Name: c.By.Name},
		Reason: c.Reason,
		Ticket: ticket,
		Policy: c.Policy,
	}
}

// PostChange is the result of a change to a post, such as an edit or a deletion.
type PostChange struct {
	Post     Post     `cbor:"1,keyasint"`
	Position Position `cbor:"2,keyasint"`
	Removal  *Removal `cbor:"3,keyasint,omitempty"`
}

// PostService owns posts and their status. Its commands return NotFound if the caller may not see the post, Forbidden
// if the caller is neither its author nor a moderator, and Precondition if IfMatch is stale.
type PostService interface {
	CreatePost(ctx context.Context, c CreatePost) (Created, error)
	EditPost(ctx context.Context, c EditPost) (PostChange, error)
	DeletePost(ctx context.Context, c DeleteItem) (PostChange, error)
	// MovePost returns Conflict for a thread that cannot be moved. Moving a thread to where it is changes nothing.
	MovePost(ctx context.Context, c MovePost) (PostChange, error)
	// Post returns the unredacted post, even if it is deleted. The caller must check access.
	Post(ctx context.Context, id ID) (Post, error)
}
