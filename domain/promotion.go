package domain

import "time"

// Promotion says when and where a user last became a moderator or an operator. They have a notification about it.
type Promotion struct {
	At    time.Time `cbor:"1,keyasint"`
	Space string    `cbor:"2,keyasint,omitempty"` // [FirstSpace]: the whole server
}

// NotePromotion sets a user's [Promotion]. If Revoked is set, it clears a promotion in that space instead.
type NotePromotion struct {
	Meta    `cbor:"1,keyasint"`
	User    ID     `cbor:"2,keyasint"`
	Space   string `cbor:"3,keyasint,omitempty"`
	Revoked bool   `cbor:"4,keyasint,omitempty"`
}
