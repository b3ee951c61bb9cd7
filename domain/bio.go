package domain

import (
	"strings"
	"unicode/utf8"
)

// MaxBio is the length of a bio, in characters.
const MaxBio = 300

// CheckBio reports an Invalid error unless a bio is printable text of at most [MaxBio] characters. It may be empty.
func CheckBio(bio string) error {
	if utf8.RuneCountInString(bio) > MaxBio {
		return InvalidField("bio", "The bio can have at most %d characters.", MaxBio)
	}
	if !printable(bio, true) || strings.ContainsFunc(bio, isBidiControl) {
		return InvalidField("bio", "The bio cannot contain control characters.")
	}
	return nil
}

// SetBio changes the text on a user's profile. Unless By is that user, it must be a moderator, and Bio must be empty. A
// bio that a moderator has removed is Invalid.
type SetBio struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	User ID        `cbor:"3,keyasint"`
	Bio  string    `cbor:"4,keyasint,omitempty"`
	// Ticket, if set, holds Bio for review because of Reason, and keeps the published bio.
	Ticket ID     `cbor:"5,keyasint,omitzero"`
	Reason string `cbor:"6,keyasint,omitempty"`
	Crisis bool   `cbor:"7,keyasint,omitempty"` // see [BioReview]
	// Grounds are those of a moderator's removal.
	Grounds RemovalGrounds `cbor:"40,keyasint,omitzero"`
}

// BioReview is the review of a bio that was held. Its ticket has the kind [TicketHeld], the item [KindBio], no subject,
// and the bio as its text. A background job opens the ticket and applies its outcome.
type BioReview struct {
	Ticket ID     `cbor:"1,keyasint"`
	Reason string `cbor:"2,keyasint,omitempty"` // for moderators
	// Pending is the bio while the ticket is open. Only its author and moderators can read it.
	Pending string `cbor:"3,keyasint,omitempty"`
	Applied uint64 `cbor:"4,keyasint,omitempty"` // the last [Ticket.Moved] that the account reflects
	Crisis  bool   `cbor:"5,keyasint,omitempty"` // the bio states an intent to self-harm, so the ticket is urgent
}
