package domain

import (
	"context"
	"time"
)

// MaxAuthorNotes is how many notes one author can have in one space.
const MaxAuthorNotes = 100

// An AuthorNote is what a moderator wrote about an account or an external author, for the space's other moderators. It
// is stored in the author's slot, which its ID shares.
type AuthorNote struct {
	ID         ID        `cbor:"1,keyasint"`
	Author     ID        `cbor:"2,keyasint"`
	ExternalID string    `cbor:"3,keyasint,omitempty"`
	Space      string    `cbor:"4,keyasint,omitempty"`
	Text       string    `cbor:"5,keyasint,omitempty"`
	By         ID        `cbor:"6,keyasint,omitzero"`
	CreatedAt  time.Time `cbor:"7,keyasint"`
}

// ChangeAuthorNote adds a note unless its ID exists, or with Delete removes the note with that ID.
type ChangeAuthorNote struct {
	Meta   `cbor:"1,keyasint"`
	Note   AuthorNote `cbor:"2,keyasint"`
	Delete bool       `cbor:"3,keyasint,omitempty"`
}

// AuthorNoteService owns notes about authors. The caller checks permissions.
type AuthorNoteService interface {
	// ChangeAuthorNote returns the ID of the note that it has added or deleted, or zero if nothing changed. It is
	// Conflict if the author has too many notes.
	ChangeAuthorNote(ctx context.Context, c ChangeAuthorNote) (ID, error)
	// AuthorNotes returns all notes in a slot, oldest first. If author is not zero, it returns only theirs.
	AuthorNotes(ctx context.Context, slot Slot, author ID) ([]AuthorNote, error)
}
