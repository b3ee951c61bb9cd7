package domain

import "time"

// MaxWhy limits the reason given for a change to a rule or version, in bytes.
const MaxWhy = 500

// VersionChange is a state transition of a plugin version. From equals To if only the rule's configuration changed.
type VersionChange struct {
	Name    string       `cbor:"1,keyasint" json:"name"`
	Version string       `cbor:"2,keyasint" json:"version"`
	Digest  Digest       `cbor:"3,keyasint" json:"digest"`
	From    VersionState `cbor:"4,keyasint,omitempty" json:"from,omitzero"`
	To      VersionState `cbor:"5,keyasint" json:"to"`
	By      ID           `cbor:"6,keyasint,omitzero" json:"by,omitzero"` // zero if the server made the change
	Why     string       `cbor:"7,keyasint,omitempty" json:"why,omitzero"`
	// Generation is the rule set generation of the change.
	Generation uint64    `cbor:"8,keyasint,omitempty" json:"generation,omitzero"`
	At         time.Time `cbor:"9,keyasint" json:"at"`
	Until      time.Time `cbor:"10,keyasint,omitzero" json:"until,omitzero"` // the end of a quarantine
	// GivenUp is the role from which the server automatically withdrew the version, together with its configuration for
	// that role.
	GivenUp VersionState `cbor:"11,keyasint,omitempty" json:"givenUp,omitzero"`
}
