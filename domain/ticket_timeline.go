package domain

import "time"

// EntryKind is the type of an entry in a ticket's timeline.
type EntryKind uint8

const (
	EntryOpened    EntryKind = iota + 1
	EntryJoined              // another user reported the same item
	EntryClaimed             // a moderator claimed the ticket
	EntryReleased            // the moderator released the claim
	EntryNote                // an internal note for moderators
	EntryMessage             // a message between the opener and the moderators
	EntryEscalated           // a moderator escalated the ticket to the operators
	EntryDecided             // a moderator closed the ticket; Text is the message to the author
	EntryClosed              // the ticket no longer needed a decision; Text is the reason
	EntryReopened            // the ticket was reopened, for example by an undo
)

var entryKindNames = [...]string{"", "opened", "joined", "claimed", "released", "note", "message", "escalated", "decided", "closed", "reopened"}

func (k EntryKind) String() string {
	if int(k) < len(entryKindNames) {
		return entryKindNames[k]
	}
	return ""
}

// MarshalText returns the kind's name.
func (k EntryKind) MarshalText() ([]byte, error) { return []byte(k.String()), nil }

// TicketEntry is one line of a ticket's timeline. Entries are never changed.
type TicketEntry struct {
	N       uint32    `cbor:"1,keyasint"` // the entry's number within the ticket, starting at 1
	Kind    EntryKind `cbor:"2,keyasint"`
	At      time.Time `cbor:"3,keyasint"`
	By      Author    `cbor:"4,keyasint,omitzero"`  // zero: the system
	Staff   bool      `cbor:"5,keyasint,omitempty"` // By acted as a moderator
	Text    string    `cbor:"6,keyasint,omitempty"`
	Outcome string    `cbor:"7,keyasint,omitempty"` // set for EntryDecided and EntryClosed
}

// Internal reports whether an entry is for moderators only.
func (e TicketEntry) Internal() bool {
	switch e.Kind {
	case EntryJoined, EntryClaimed, EntryReleased, EntryNote, EntryEscalated:
		return true
	}
	return false
}

// VisibleTo returns p's view of the entry, or false if the entry is hidden from p. It assumes that p may read the
// ticket. Only moderators see internal entries, the identities of other users, and another user's opening text.
func (e TicketEntry) VisibleTo(p Principal) (TicketEntry, bool) {
	if p.Roles.Moderates() {
		return e, true
	}
	if e.Internal() {
		return TicketEntry{}, false
	}
	if e.By.ID != p.ID {
		e.By = Author{}
		if e.Kind == EntryOpened {
			e.Text = ""
		}
	}
	return e, true
}

// TicketCase is a ticket with its timeline, oldest entry first.
type TicketCase struct {
	Ticket   Ticket        `cbor:"1,keyasint"`
	Timeline []TicketEntry `cbor:"2,keyasint"`
	Copies   []RaidCopy    `cbor:"14,keyasint,omitempty"` // of a raid, oldest first
	// Reported lists the distinct versions that were reported, oldest first. It is only for staff.
	Reported []ReportedVersion `cbor:"15,keyasint,omitempty"`
	// Notices lists the legal notices, oldest first. It is only for staff.
	Notices []LegalNotice `cbor:"510,keyasint,omitempty"`
	// Context is the conversation around external content, oldest first. It is only for staff.
	Context []ContextMessage `cbor:"740,keyasint,omitempty"`
	// LastResort is set by [TicketCase.ForLastResort], and never stored.
	LastResort bool `cbor:"-"`
}

// ClaimTicket claims a ticket for [TicketLease], or renews the claim. If another moderator has an unexpired claim, it
// fails with a Conflict error that names them.
type ClaimTicket struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}

// ReleaseTicket releases a claim. It has no effect on an unclaimed ticket, and fails with Conflict if another moderator
// has an unexpired claim.
type ReleaseTicket struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}

// NoteTicket adds a moderator's internal note to an open ticket or, if Visible is set, a message to the opener. The
// opener of a support ticket or an appeal can add only messages, and their message reopens a closed support ticket. The
// command fails with Conflict beyond [MaxTicketNotes].
type NoteTicket struct {
	Meta    `cbor:"1,keyasint"`
	By      Principal `cbor:"2,keyasint"`
	ID      ID        `cbor:"3,keyasint"`
	Text    string    `cbor:"4,keyasint"`
	Visible bool      `cbor:"5,keyasint,omitempty"`
}

// EscalateTicket escalates an open ticket to the operators, and releases the caller's claim. A ticket is escalated only
// once.
type EscalateTicket struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
	Text string    `cbor:"4,keyasint"`
}
