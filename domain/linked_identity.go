package domain

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"time"
)

// MaxLinkedIdentities is how many identities one account can have.
const MaxLinkedIdentities = 10

// MappedRoleLife is how long a role lasts after a provider has last granted it. Without the limit, a user who has left
// a group could keep its role by signing in with a passkey or a password. No browser session lasts longer.
const MappedRoleLife = SessionAbsolute

// LinkedIdentity is an account at an identity provider that can sign in to a user's account. Issuer and Subject
// identify it. The other fields are updated at each sign-in.
type LinkedIdentity struct {
	Issuer   string    `cbor:"1,keyasint"`
	Subject  string    `cbor:"2,keyasint"`
	Provider string    `cbor:"3,keyasint"`           // [OIDCProvider.Name]
	Account  string    `cbor:"4,keyasint,omitempty"` // email address or user name at the provider, for display only
	Roles    Roles     `cbor:"5,keyasint,omitempty"` // the server roles that its groups grant
	LinkedAt time.Time `cbor:"6,keyasint,omitzero"`
	// RolesUntil is when Roles expire, unless the provider confirms them again.
	RolesUntil time.Time `cbor:"7,keyasint,omitzero"`

	Grant ProviderGrant `cbor:"1260,keyasint,omitzero"`
	// Released says that an operator has given the account a password, so that it does not depend on the provider.
	Released bool `cbor:"1261,keyasint,omitempty"`
}

// Founded reports whether the provider has created the account.
func (i *LinkedIdentity) Founded(u *User) bool { return i.LinkedAt.Equal(u.CreatedAt) }

// ID returns a short name for the issuer and the subject, for URLs.
func (i *LinkedIdentity) ID() string {
	sum := sha256.Sum256([]byte(i.Issuer + "\x00" + i.Subject))
	return hex.EncodeToString(sum[:16])
}

// LinkedIdentities is an account with its identities.
type LinkedIdentities struct {
	User       User             `cbor:"1,keyasint"`
	Identities []LinkedIdentity `cbor:"2,keyasint,omitempty"`
	// MappedRoles are the user's server roles that come only from groups. The others were granted by hand.
	MappedRoles Roles `cbor:"3,keyasint,omitempty"`
}

// LinkIdentity adds an identity to the account of a live session.
type LinkIdentity struct {
	Meta     `cbor:"1,keyasint"`
	User     ID             `cbor:"2,keyasint"`
	Session  ID             `cbor:"3,keyasint"`
	Identity LinkedIdentity `cbor:"4,keyasint"`
}

// UpdateIdentity records what the provider has said, and changes the account's roles accordingly. Identity.Grant is
// stored only if it has ConfirmedAt, as after a sign-in.
type UpdateIdentity struct {
	Meta     `cbor:"1,keyasint"`
	User     ID             `cbor:"2,keyasint"`
	Identity LinkedIdentity `cbor:"3,keyasint"`
	// KeepRoles ignores Identity.Roles, because the groups could not be read.
	KeepRoles bool `cbor:"4,keyasint,omitempty"`
}

// UnlinkIdentity removes an identity, and the roles that only it has granted.
type UnlinkIdentity struct {
	Meta     `cbor:"1,keyasint"`
	User     ID     `cbor:"2,keyasint"`
	Session  ID     `cbor:"3,keyasint"`
	Identity string `cbor:"4,keyasint"` // [LinkedIdentity.ID]
	// Providers names the enabled providers. Identities of other providers do not count as a way to sign in, and
	// neither does the password if PasswordsOff is set.
	Providers    []string `cbor:"5,keyasint,omitempty"`
	PasswordsOff bool     `cbor:"6,keyasint,omitempty"`
}

// IdentityService keeps the linked identities. An identity belongs to at most one account.
type IdentityService interface {
	// Identities returns a user's identities, oldest first.
	Identities(ctx context.Context, user ID) (LinkedIdentities, error)
	// IdentityOwner finds the account of an identity; NotFound if it is not linked.
	IdentityOwner(ctx context.Context, identity LinkedIdentity) (User, error)
	// SignUpWithIdentity creates an account and links an identity in one step. A taken email address is Conflict.
	SignUpWithIdentity(ctx context.Context, c SignUp, identity LinkedIdentity) (User, error)
	// LinkIdentity is Conflict if another account has the identity.
	LinkIdentity(ctx context.Context, c LinkIdentity) (User, error)
	// UpdateIdentity is NotFound if the identity is no longer linked.
	UpdateIdentity(ctx context.Context, c UpdateIdentity) (User, error)
	// ChangeGrant is Conflict if the grant has changed since it was read, and NotFound if the identity is not linked.
	ChangeGrant(ctx context.Context, c ChangeGrant) error
	// LogOutAtProvider ends the sessions that a provider's logout names, and returns their accounts.
	LogOutAtProvider(ctx context.Context, c ProviderLogout) ([]ID, error)
	// UnlinkIdentity is Conflict if the account would have no way to sign in.
	UnlinkIdentity(ctx context.Context, c UnlinkIdentity) (User, error)
}

// MapMemberships replaces the space roles that one identity provider grants to a user. Roles that were granted by hand
// stay, and spaces that do not exist are skipped.
type MapMemberships struct {
	Meta     `cbor:"1,keyasint"`
	User     ID               `cbor:"2,keyasint"`
	Provider string           `cbor:"3,keyasint"`
	Roles    map[string]Roles `cbor:"4,keyasint,omitempty"` // by slug
}
