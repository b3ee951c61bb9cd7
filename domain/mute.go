package domain

import "slices"

// MaxMutes is how many accounts one user can mute.
const MaxMutes = 200

// Mutes lists the accounts that a user has muted, oldest first. Only that user may see it.
type Mutes []ID

// Has reports whether an account is muted.
func (m Mutes) Has(id ID) bool { return slices.Contains(m, id) }

// SetMute mutes or unmutes Target for User.
type SetMute struct {
	Meta   `cbor:"1,keyasint"`
	User   ID   `cbor:"2,keyasint"`
	Target ID   `cbor:"3,keyasint"`
	Muted  bool `cbor:"4,keyasint,omitempty"`
}

// EvMutesChanged is emitted by the users service.
const EvMutesChanged EventType = 106

// MutesChanged carries a user's complete mute list.
type MutesChanged struct {
	User  ID    `cbor:"1,keyasint"`
	Mutes Mutes `cbor:"2,keyasint,omitempty"`
}

// Header implements [EventData].
func (e MutesChanged) Header() (EventType, ID, ID, uint32) { return EvMutesChanged, e.User, e.User, 0 }
