package domain

import (
	"context"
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

// SetBio changes the text on a user's profile. Unless By is that user, it must be a moderator, and Bio must be empty.
// From [Format8] on, a bio that a moderator has removed is Invalid.
type SetBio struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	User ID        `cbor:"3,keyasint"`
	Bio  string    `cbor:"4,keyasint,omitempty"`
}

// BioService changes bios. It needs [Format7]. The caller runs the rules on the text.
type BioService interface {
	SetBio(ctx context.Context, c SetBio) (User, Position, error)
}
