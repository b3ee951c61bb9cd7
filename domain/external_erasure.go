package domain

import (
	"bytes"
	"slices"
	"time"
)

// An Erasure selects external content to erase: one item, or everything about an author. It holds only hashed IDs.
type Erasure struct {
	Space  string `cbor:"1,keyasint"`
	Author ID     `cbor:"2,keyasint"`
	Item   ID     `cbor:"3,keyasint,omitzero"` // see [OutsideText.ItemID]; zero for the whole author
	// Subjects are the stored items of an author, in ascending order. They identify the quotes in other items.
	Subjects []ID `cbor:"4,keyasint,omitempty"`
}

// Erasure returns the erasure of the item, or of its author if Key is empty.
func (t *OutsideText) Erasure() Erasure {
	e := Erasure{Space: t.Space, Author: t.Author().ID}
	if t.Key != "" {
		e.Item = t.ItemID()
	}
	return e
}

// ItemID returns the item's ID before [ScopedItemID] is applied.
func (t *OutsideText) ItemID() ID { return externalItemID(t.Space, t.Key, t.Author().ID) }

// ItemIDOf is [OutsideText.ItemID] for an author who is known only by the hashed ID.
func (t *OutsideText) ItemIDOf(author ID) ID { return externalItemID(t.Space, t.Key, author) }

func externalItemID(space, key string, author ID) ID {
	return NewID(author.Slot(), time.Time{}, Hash64([]byte(space), []byte(key)))
}

// ScopedItemID returns the ID under which an author's external item is stored.
func ScopedItemID(item, author ID) ID {
	return NewID(item.Slot(), time.Time{}, Hash64(item[:], author[:]))
}

// quotedIn reports whether the parent of t is erased. A parent has no author, so only its key is compared.
func (e *Erasure) quotedIn(t *OutsideText) bool {
	if t.Space != e.Space {
		return false
	}
	has := func(id ID) bool {
		_, found := slices.BinarySearchFunc(e.Subjects, id, func(a, b ID) int { return bytes.Compare(a[:], b[:]) })
		return found
	}
	parent := externalItemID(t.Space, t.ParentKey, e.Author)
	return parent == e.Item || has(parent) || has(ScopedItemID(parent, e.Author))
}

// Erasures are applied together, so that one scan of the stored data serves all of them.
type Erasures []Erasure

// Covers reports whether an author's item is erased.
func (es Erasures) Covers(author, subject ID) bool {
	return slices.ContainsFunc(es, func(e Erasure) bool {
		return e.Author == author && (e.Item.IsZero() || subject == e.Item || subject == ScopedItemID(e.Item, author))
	})
}

// CoversAuthor reports whether everything about an author is erased.
func (es Erasures) CoversAuthor(author ID) bool { return es.Covers(author, ID{}) }

// MentionedIn reports whether encoded data contains the ID of an erased author or item.
func (es Erasures) MentionedIn(data []byte) bool {
	return slices.ContainsFunc(es, func(e Erasure) bool {
		scoped := ScopedItemID(e.Item, e.Author)
		return bytes.Contains(data, e.Author[:]) &&
			(e.Item.IsZero() || bytes.Contains(data, e.Item[:]) || bytes.Contains(data, scoped[:]))
	})
}

// Unquote removes an erased parent from t, which may be nil, and reports whether there was one.
func (es Erasures) Unquote(t *OutsideText) bool {
	if t == nil || t.ParentKey == "" || !slices.ContainsFunc(es, func(e Erasure) bool { return e.quotedIn(t) }) {
		return false
	}
	t.ParentKey = ""
	t.ParentText = ""
	return true
}

// redactText redacts t, which describes an author's item and may be nil. A deleted item keeps the caller's IDs.
func (es Erasures) redactText(t *OutsideText, author, subject ID) bool {
	switch {
	case t == nil:
		return false
	case es.CoversAuthor(author):
		*t = OutsideText{Space: t.Space}
	case es.Covers(author, subject):
		*t = OutsideText{Space: t.Space, Key: t.Key, Writer: t.Writer}
	default:
		return es.Unquote(t)
	}
	return true
}

// A Redactable value can contain external content, and is stored where it cannot simply be deleted.
type Redactable interface {
	// Redact removes what the erasures select, in place, and reports whether they concern the value.
	Redact(Erasures) bool
}

// Redact implements [Redactable].
func (d *Decision) Redact(es Erasures) bool {
	covered := es.Covers(d.Author, d.Subject)
	if covered {
		d.RemoveReasons()
	}
	if es.CoversAuthor(d.Author) {
		d.Applied = nil
		for i := range d.Rules {
			d.Rules[i].Effects = nil
		}
	}
	return covered
}

// RemoveReasons removes everything that can quote the content, and reports whether there was anything.
func (d *Decision) RemoveReasons() (removed bool) {
	removed = d.Reason != "" || d.SentMessages() != nil
	d.ClearReason()
	d.SetApplied(nil, d.AddedLabels())
	for i := range d.Rules {
		o := &d.Rules[i]
		removed = removed || o.Detail != "" || o.Matches != nil
		o.Detail = ""
		o.Matches = nil
		if o.Effects != nil && o.Effects.Messages != nil {
			removed = true
			o.Effects = &RuleEffects{Labels: o.Effects.Labels} // copies of the decision share the old value
		}
	}
	return removed
}

// Redact implements [Redactable].
func (v *Verdict) Redact(es Erasures) bool {
	if !es.Covers(v.Author, v.Subject) {
		return false
	}
	v.Author = ID{}
	v.Subject = ID{}
	v.Reason = ""
	v.Objectors = nil
	v.Messages = nil
	if v.ModelCheck != nil && v.ModelCheck.Released != nil {
		v.ModelCheck.Released.Redact(es)
	}
	return true
}

// Redact implements [Redactable]. The ticket of an erased author becomes a tombstone.
func (t *Ticket) Redact(es Erasures) bool {
	if es.CoversAuthor(t.Author) {
		*t = t.Tombstone()
		return true
	}

	concerned := es.redactText(t.Outside, t.Author, t.Subject)
	if es.Covers(t.Author, t.Subject) {
		t.Text = ""
		t.Note = ""
	}
	if es.CoversAuthor(t.Opener) {
		t.Opener = ErasedReporter()
		t.Text = ""
	}
	for i, reporter := range t.Reporters {
		if es.CoversAuthor(reporter) {
			t.Reporters = slices.Clone(t.Reporters) // the slice may be shared with other copies of the ticket
			t.Reporters[i] = ErasedReporter()
			concerned = true
		}
	}
	return concerned
}

// ErasedReporter returns the ID that replaces an erased author's in the tickets that they reported. The report still
// counts, but is no longer part of anyone's track record.
func ErasedReporter() ID { return ID{15: 1} }

// Tombstone returns what remains of an erased ticket. It tells a read model to drop the ticket.
func (t *Ticket) Tombstone() Ticket {
	return Ticket{
		ID:        t.ID,
		Kind:      TicketSupport,
		State:     TicketClosed,
		CreatedAt: t.CreatedAt,
		Moved:     t.Moved,
		Erased:    true,
	}
}

// Redact implements [Redactable].
func (e *TicketOpened) Redact(es Erasures) bool { return e.Ticket.Redact(es) }

// Redact implements [Redactable].
func (e *TicketChanged) Redact(es Erasures) bool { return e.Ticket.Redact(es) }

// Redact implements [Redactable].
func (e *TicketDecided) Redact(es Erasures) bool { return e.Ticket.Redact(es) }

// Redact implements [Redactable].
func (e *Moderated) Redact(es Erasures) bool {
	text := es.redactText(e.Text, e.Decision.Author, e.Decision.Subject)
	covered := e.Decision.Redact(es)
	if covered {
		e.Messages = nil
	}
	if covered && e.Removal != nil {
		e.Removal.Reason = ""
	}
	if covered {
		e.Context = nil
	}
	return e.Context.Redact(es) || covered || text
}

// Redact implements [Redactable].
func (e *Disputed) Redact(es Erasures) bool { return es.redactText(e.Text, e.Author, e.Subject) }

// Redact implements [Redactable].
func (e *RaidCandidate) Redact(es Erasures) bool {
	if !es.Covers(e.Copy.Author, e.Copy.Subject) {
		return false
	}
	e.Sketch = nil
	e.Roles = nil
	e.Wording = 0
	e.Domains = nil
	e.Images = nil
	return true
}

// Redact implements [Redactable].
func (e *SanctionChanged) Redact(es Erasures) bool {
	if !es.CoversAuthor(e.Sanction.Author) {
		return false
	}
	e.Sanction.ExternalID = ""
	e.Sanction.Reason = ""
	return true
}

// Redact implements [Redactable].
func (e *ExternalErased) Redact(es Erasures) bool {
	if !es.CoversAuthor(e.Author) {
		return false
	}
	e.Text = OutsideText{Space: e.Text.Space}
	return true
}

// The event types of erasures.
const (
	EvExternalErased EventType = 440
	EvErasureBarrier EventType = 441
)

// ExternalErased says that the moderation service has deleted an external item, or erased an author.
type ExternalErased struct {
	Author  ID          `cbor:"1,keyasint"`
	Subject ID          `cbor:"2,keyasint,omitzero"` // zero for an author
	Rev     uint32      `cbor:"3,keyasint,omitempty"`
	Text    OutsideText `cbor:"4,keyasint"` // only the space and the caller's IDs
}

// Header implements [EventData].
func (e ExternalErased) Header() (EventType, ID, ID, uint32) {
	return EvExternalErased, e.Subject, e.Author, e.Rev
}

// ErasureBarrier has no effect. A consumer whose cursor has passed it has processed all earlier events of its log.
type ErasureBarrier struct {
	Slot Slot `cbor:"1,keyasint"` // to which it is routed
}

// Header implements [EventData].
func (e ErasureBarrier) Header() (EventType, ID, ID, uint32) {
	route := NewID(e.Slot, time.Time{}, 0)
	return EvErasureBarrier, route, route, 0
}
