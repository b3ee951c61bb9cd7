package domain

import (
	"context"
	"strings"
	"time"
	"unicode/utf8"
)

// Limits of passkeys: how many an account can have, and the length of a name in characters.
const (
	MaxPasskeys    = 20
	MaxPasskeyName = 60
)

// ErrTooManyPasskeys refuses a passkey beyond [MaxPasskeys].
var ErrTooManyPasskeys = Errorf(Conflict, "An account can have at most %d passkeys. Remove one first.", MaxPasskeys)

// A Passkey is a discoverable WebAuthn credential that was registered with user verification. It holds no secret.
type Passkey struct {
	ID           ID        `cbor:"1,keyasint"`
	Name         string    `cbor:"2,keyasint"`
	Host         string    `cbor:"3,keyasint"` // the relying party ID: the only host name at which it works
	CredentialID []byte    `cbor:"4,keyasint"`
	PublicKey    []byte    `cbor:"5,keyasint"` // a COSE key
	Transports   []string  `cbor:"6,keyasint,omitempty"`
	Flags        byte      `cbor:"7,keyasint"` // of the most recent authenticator data
	SignCount    uint32    `cbor:"8,keyasint,omitempty"`
	CreatedAt    time.Time `cbor:"9,keyasint"`
	UsedAt       time.Time `cbor:"10,keyasint,omitzero"`
	// NeedsFirstFactor is set when the account is recovered by email, because an intruder may have added the passkey.
	// It cannot sign in alone until it has been used after another method.
	NeedsFirstFactor bool `cbor:"11,keyasint,omitempty"`
}

// Synced reports whether the passkey is backed up, for example by a password manager.
func (p Passkey) Synced() bool {
	const backupState = 1 << 4
	return p.Flags&backupState != 0
}

// CheckPasskeyName returns Invalid unless the name is 1 to [MaxPasskeyName] printable characters.
func CheckPasskeyName(name string) error {
	if utf8.RuneCountInString(name) > MaxPasskeyName || !Shows(name) || !printable(name, false) ||
		strings.ContainsFunc(name, isBidiControl) {
		return InvalidField("name", "The name must have 1 to %d visible characters.", MaxPasskeyName)
	}
	return nil
}

// A PasskeyChallenge identifies the challenge of a WebAuthn ceremony, so that it can be used only once.
type PasskeyChallenge struct {
	Hash    []byte    `cbor:"1,keyasint"`
	Expires time.Time `cbor:"2,keyasint"`
}

// ChangePasskey is a request about one passkey. Each method of [PasskeyService] names the fields that it reads.
type ChangePasskey struct {
	Meta `cbor:"1,keyasint"`
	User ID `cbor:"2,keyasint"`
	// Session must be live, except for UsePasskey. If the account has a second factor, it must have passed one.
	Session       ID               `cbor:"3,keyasint,omitzero"`
	Passkey       Passkey          `cbor:"4,keyasint"`
	Challenge     PasskeyChallenge `cbor:"5,keyasint,omitzero"`
	RecoveryCodes [][]byte         `cbor:"6,keyasint,omitempty"` // hashes
	// PasswordOff means that the user may not sign in with a password, which is therefore no way to sign in.
	PasswordOff bool `cbor:"7,keyasint,omitempty"`
	// Alone means that UsePasskey is the only step of a sign-in.
	Alone bool `cbor:"8,keyasint,omitempty"`
}

// PasskeyChanged is the result of a [ChangePasskey].
type PasskeyChanged struct {
	User    User    `cbor:"1,keyasint"`
	Passkey Passkey `cbor:"2,keyasint"`
	// NewRecoveryCodes means that the request's recovery codes were stored.
	NewRecoveryCodes bool `cbor:"3,keyasint,omitempty"`
}

// PasskeyService stores passkeys. Gateways verify the signatures. An unknown Passkey.ID is NotFound, and a challenge
// that was used before is Invalid.
type PasskeyService interface {
	// Passkeys returns an account's passkeys, oldest first.
	Passkeys(ctx context.Context, user ID) ([]Passkey, error)
	// AddPasskey stores Passkey, uses up Challenge and makes the session multi-factor. It stores RecoveryCodes if the
	// account has none.
	AddPasskey(ctx context.Context, c ChangePasskey) (PasskeyChanged, error)
	// UsePasskey uses up Challenge, and stores the Flags and SignCount of Passkey. A signature counter that has not
	// increased is Conflict, because the authenticator may have been cloned.
	UsePasskey(ctx context.Context, c ChangePasskey) (PasskeyChanged, error)
	// RenamePasskey stores Passkey.Name.
	RenamePasskey(ctx context.Context, c ChangePasskey) (PasskeyChanged, error)
	// RemovePasskey and RemovePassword are Conflict if the account would have no way to sign in.
	RemovePasskey(ctx context.Context, c ChangePasskey) (PasskeyChanged, error)
	RemovePassword(ctx context.Context, c ChangeFactors) (UserSession, error)
}
