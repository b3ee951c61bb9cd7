package domain

import "time"

// RemovedName is the display name of every account that its owner has deleted. The account's posts and comments remain
// under this name.
const RemovedName = "deleted user"

// Lifetimes of the links in password reset and verification emails.
const (
	ResetLife  = 30 * time.Minute
	VerifyLife = 24 * time.Hour
)

// SetName changes a user's display name.
type SetName struct {
	Meta `cbor:"1,keyasint"`
	User ID     `cbor:"2,keyasint"`
	Name string `cbor:"3,keyasint"`
}

// SetDisabled disables or enables an account. A disabled user cannot sign in, and all of their sessions are revoked.
type SetDisabled struct {
	Meta     `cbor:"1,keyasint"`
	By       Principal `cbor:"2,keyasint"`
	User     ID        `cbor:"3,keyasint"`
	Disabled bool      `cbor:"4,keyasint,omitempty"`
}

// RemoveUser deletes an account at its owner's request. PasswordHash is the hash that the password was checked against.
type RemoveUser struct {
	Meta         `cbor:"1,keyasint"`
	User         ID     `cbor:"2,keyasint"`
	PasswordHash string `cbor:"3,keyasint"`
	// SSO means that the app which created the account has just authenticated its owner, so no password is checked.
	SSO bool `cbor:"4,keyasint,omitempty"`
	// Erasure is ignored unless an operator deletes the account.
	Erasure ContentErasure `cbor:"1100,keyasint,omitzero"`
}

// SetPassword replaces the password hash with New. Old is the hash that the current password was checked against; if
// the stored hash has changed since then, the command fails with Unauthorized. Session replaces all other sessions, and
// its Meta is ignored.
type SetPassword struct {
	Meta    `cbor:"1,keyasint"`
	User    ID           `cbor:"2,keyasint"`
	Old     string       `cbor:"3,keyasint"`
	New     string       `cbor:"4,keyasint"`
	Session StartSession `cbor:"5,keyasint"`
}

// A ProofKind is the action that a one-time token authorizes.
type ProofKind uint8

const (
	ProveReset    ProofKind = iota + 1 // set a new password
	ProveVerify                        // verify the account's email address
	ProveHandover                      // set a new password with a link from an operator; does not verify the address
	ProveAddress                       // confirm a new email address
)

// StartProof stores the SHA-256 hash of an emailed token. The token is valid for [ResetLife] or [VerifyLife] from the
// command's time, and only for the account's current email address. The command fails with Conflict if the address to
// verify is already verified, and with Forbidden if the account cannot sign in.
type StartProof struct {
	Meta  `cbor:"1,keyasint"`
	User  ID        `cbor:"2,keyasint"`
	Kind  ProofKind `cbor:"3,keyasint"`
	Token []byte    `cbor:"4,keyasint"`
}

// ResetPassword sets a new password and revokes every session. Token is the SHA-256 hash of the reset token. A token
// that was sent by email also verifies the address.
type ResetPassword struct {
	Meta         `cbor:"1,keyasint"`
	User         ID     `cbor:"2,keyasint"`
	Token        []byte `cbor:"3,keyasint"`
	PasswordHash string `cbor:"4,keyasint"`
	// ProviderDecides refuses a link that was emailed, because an identity provider decides about the account.
	ProviderDecides bool `cbor:"1260,keyasint,omitempty"`
}

// VerifyEmail marks the email address as verified. Token is the SHA-256 hash of the verification token.
type VerifyEmail struct {
	Meta  `cbor:"1,keyasint"`
	User  ID     `cbor:"2,keyasint"`
	Token []byte `cbor:"3,keyasint"`
}

// Limits of email address changes. The new address is confirmed with a link that is valid for [VerifyLife]. The owner
// of the old address can then recover the account within UndoLife.
const (
	UndoLife   = 7 * 24 * time.Hour
	MaxFormers = 5 // previous addresses within the last UndoLife; further changes must wait
)

// MoveEmail starts an email address change. It stores the SHA-256 hash of the token that is sent to the new address.
// PasswordHash is the hash that the password was checked against.
type MoveEmail struct {
	Meta         `cbor:"1,keyasint"`
	User         ID     `cbor:"2,keyasint"`
	PasswordHash string `cbor:"3,keyasint"`
	Email        string `cbor:"4,keyasint"`
	Token        []byte `cbor:"5,keyasint"`
}

// ChangeEmail completes the change that [MoveEmail] started. Token is the SHA-256 hash of the token that was sent to
// the new address, and Undo is the hash of a recovery token for the old address.
type ChangeEmail struct {
	Meta  `cbor:"1,keyasint"`
	User  ID     `cbor:"2,keyasint"`
	Token []byte `cbor:"3,keyasint"`
	Undo  []byte `cbor:"4,keyasint"`
}

// RestoreEmail undoes an email address change, using the token that was sent to the previous address. It restores that
// address, sets a new password and revokes every session.
type RestoreEmail struct {
	Meta         `cbor:"1,keyasint"`
	User         ID     `cbor:"2,keyasint"`
	Token        []byte `cbor:"3,keyasint"`
	PasswordHash string `cbor:"4,keyasint"`
	// KeepIdentity is the [LinkedIdentity.ID] of the identity that decides about the account, which stays linked.
	KeepIdentity string `cbor:"1260,keyasint,omitempty"`
}

// EmailChanged is the result of an email address change.
type EmailChanged struct {
	User   User   `cbor:"1,keyasint"`
	Before string `cbor:"2,keyasint"`           // the previous address
	Proved bool   `cbor:"3,keyasint,omitempty"` // whether the previous address was verified
}
