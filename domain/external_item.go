package domain

import (
	"context"
	"time"
)

// An ExternalItem is one stored revision of external content.
type ExternalItem struct {
	Text OutsideText `cbor:"1,keyasint"` // has only IDs if the space's retention period is over
	// Decisions are those about the revision, oldest first. There is at least one, and the last one counts.
	Decisions  []Decision        `cbor:"2,keyasint"`
	Locale     string            `cbor:"3,keyasint,omitempty"`
	Attributes map[string]string `cbor:"4,keyasint,omitempty"`  // the author's attributes
	Superseded bool              `cbor:"5,keyasint,omitempty"`  // a newer revision is stored
	Handle     string            `cbor:"60,keyasint,omitempty"` // the author's handle
	// WrittenAt is the revision's own time, as rules saw it.
	WrittenAt time.Time `cbor:"210,keyasint,omitzero"`
	// Established is [Signals.Established].
	Established bool `cbor:"291,keyasint,omitempty"`
	// ItemAttributes is [Signals.ItemAttributes].
	ItemAttributes map[string]string `cbor:"740,keyasint,omitempty"`
}

// Current returns the decision that counts.
func (it *ExternalItem) Current() *Decision { return &it.Decisions[len(it.Decisions)-1] }

// CreatedAt returns when the revision was written, if the caller said so, and otherwise when it was stored.
func (it *ExternalItem) CreatedAt() time.Time {
	if it.WrittenAt.IsZero() {
		return it.Decisions[0].At
	}
	return it.WrittenAt
}

// ExternalHistory is a page of an external author's stored revisions, newest first.
type ExternalHistory struct {
	Counts Counts         `cbor:"1,keyasint"`
	Items  []ExternalItem `cbor:"2,keyasint,omitempty"`
	Next   ID             `cbor:"3,keyasint,omitzero"` // zero on the last page
}

// ExternalContentService reads and erases external content by the caller's own IDs, which are the Space, Writer and Key
// of an [OutsideText].
type ExternalContentService interface {
	// ExternalItem returns a revision, or the newest one if rev is nil. A deleted item is NotFound.
	ExternalItem(ctx context.Context, ids OutsideText, rev *uint32) (ExternalItem, error)
	// ExternalTickets returns the newest tickets about a stored item, oldest first.
	ExternalTickets(ctx context.Context, author, subject ID) ([]TicketCase, error)
	// ExternalHistory returns the page that follows the Next of an earlier one, or the first page. With a limit of
	// 0, it returns only the counts.
	ExternalHistory(ctx context.Context, ids OutsideText, after ID, limit int) (ExternalHistory, error)
	// StorePublished stores a revision as approved without running rules, unless it was stored before. A revision
	// without a type gets that of the stored item, and one with another type fails with [CodeRevisionReused].
	StorePublished(ctx context.Context, m Meta, t JudgeText) error
	// EraseExternal starts to erase an item, or its author if Key is empty, and waits for a few seconds. If done is
	// false, the erasure continues in the background, even if this node fails.
	EraseExternal(ctx context.Context, m Meta, ids OutsideText) (done bool, err error)
}

// ValidateExternalID adds a fault to f unless id can be a caller's ID for an item or an author.
func ValidateExternalID(f *Fields, field, id string) { checkKey(f, field, id) }
