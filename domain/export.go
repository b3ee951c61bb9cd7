package domain

import (
	"cmp"
	"context"
	"encoding/binary"
	"time"
)

// Restored is the history of a post or comment that comes from an export.
type Restored struct {
	Rev         uint32    `cbor:"1,keyasint"`
	Reason      string    `cbor:"2,keyasint,omitempty"`
	EditedAt    time.Time `cbor:"3,keyasint,omitzero"`
	PublishedAt time.Time `cbor:"4,keyasint,omitzero"`
	Removed     bool      `cbor:"5,keyasint,omitempty"`
	// ShownRev is an earlier revision that stays published while Rev is held or rejected, or 0.
	ShownRev   uint32 `cbor:"6,keyasint,omitempty"`
	ShownTitle string `cbor:"7,keyasint,omitempty"`
	ShownText  string `cbor:"8,keyasint,omitempty"`
	// Decisions are ordered by revision. Rev, Status, Reason, StoredCode, Rules, By, At, Editor, Policy, Basis,
	// Sanction and the Ticket of a ban's removal are set.
	Decisions []Decision `cbor:"9,keyasint,omitempty"`

	Amendment    *Amendment `cbor:"10,keyasint,omitempty"`
	ShownAmended bool       `cbor:"11,keyasint,omitempty"`
	Mentions     *Mentions  `cbor:"14,keyasint,omitempty"`  // only its Handles, so nobody is notified
	ShownTags    Tags       `cbor:"200,keyasint,omitempty"` // of ShownRev
	ShownImages  *Images    `cbor:"250,keyasint,omitempty"` // of ShownRev
	// ExportedAt is when the export began. Without it, existing content never changes.
	ExportedAt time.Time `cbor:"12,keyasint,omitzero"`
	// Digest is a hash of the decisions. It is 0 if the export's version does not have all their fields.
	Digest uint64 `cbor:"13,keyasint,omitempty"`
}

func (r *Restored) state(status Status) ContentState {
	if status == Approved {
		return ContentState{r.Rev, r.Rev, status}
	}
	return ContentState{r.Rev, r.ShownRev, status}
}

// apply completes [Content.Keep]. It does nothing if r is nil.
func (r *Restored) apply(c *Content) {
	if r == nil || c.Deleted {
		return
	}

	state := r.state(c.Status)
	c.Rev = state.Rev
	c.ShownRev = state.ShownRev
	c.Reason = r.Reason
	c.Removed = r.Removed
	if n := len(r.Decisions) - 1; n >= 0 && r.Decisions[n].Rev == r.Rev && r.Decisions[n].Status == c.Status {
		c.StoredCode = r.Decisions[n].StoredCode
	}
	c.EditedAt = r.EditedAt
	c.PublishedAt = r.PublishedAt
	c.Amendment = cmp.Or(r.Amendment, c.Amendment)
	c.ShownAmended = r.ShownAmended
	c.Mentions = cmp.Or(r.Mentions, c.Mentions)
	c.ShownImages = r.ShownImages
	if !r.ExportedAt.IsZero() {
		c.Baseline = &ContentBaseline{State: state, Digest: r.Digest, ExportedAt: r.ExportedAt, Moved: c.Moved}
	}
}

// Shown returns the title and text of ShownRev. They are empty if r is nil.
func (r *Restored) Shown() (title, text string) {
	if r == nil {
		return "", ""
	}
	return r.ShownTitle, r.ShownText
}

// RelocatedID returns the ID that exported content gets where its own is taken. The result has the same slot and time,
// and differs for each scope. The mapping makes repeated imports idempotent, so it must never change.
func RelocatedID(id, scope ID) ID {
	binary.BigEndian.PutUint64(id[8:], binary.BigEndian.Uint64(id[8:])+Hash64([]byte("relocated"), scope[:]))
	return id
}

// ExportQuery reads what an export needs beyond [QueryService], from this node's read model. It does not check access.
type ExportQuery interface {
	// AllComments returns the next comments of a post, oldest first, including deleted ones. after is nil for the first
	// page, and then the last comment of the page before. The list ends with an empty page.
	AllComments(ctx context.Context, post ID, after *Comment) ([]Comment, error)
	// AnyComment returns a comment of a post, even a deleted one.
	AnyComment(ctx context.Context, post, id ID) (Comment, error)
	// AllUsers returns the next accounts by ID. The list ends with an empty page.
	AllUsers(ctx context.Context, after ID) ([]User, error)
	// AllPosts returns the next posts of all spaces by ID, including deleted ones. The list ends with an empty page.
	AllPosts(after ID) ([]Post, error)
	// AllSanctions returns the next sanctions by ID, including ended and erased ones. The list ends with an empty page.
	AllSanctions(after ID) ([]Sanction, error)
}

// ExportSource is a read model that an export can bring up to date.
type ExportSource interface {
	ExportQuery
	// AwaitCurrent returns when the read model has every write that was acknowledged before the call.
	AwaitCurrent(ctx context.Context) error
}

// DeleteSpace closes a space at once, and starts erasing its data. It needs a server operator. A space that was never
// exported is Conflict.
type DeleteSpace struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	Slug string    `cbor:"3,keyasint"`
}
