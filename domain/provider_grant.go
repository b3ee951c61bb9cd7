package domain

import (
	"crypto/sha256"
	"encoding/hex"
	"time"
)

const (
	// MaxCheckInterval is the longest time between two checks with a refresh token.
	MaxCheckInterval = time.Hour
	// ConfirmationLife is how long a provider's word counts if it cannot be asked again.
	ConfirmationLife = 24 * time.Hour
)

// A ProviderGrant is what the server needs to ask an identity provider again whether it still knows a user.
type ProviderGrant struct {
	// Token is the refresh token, encrypted and in base64. It is empty if the provider has issued none.
	Token       string    `cbor:"1,keyasint,omitempty"`
	ConfirmedAt time.Time `cbor:"2,keyasint,omitzero"` // the last sign-in or refresh
	DueAt       time.Time `cbor:"3,keyasint,omitzero"` // no check is made before then
	// Lapsed means that only a new sign-in at the provider can confirm the identity.
	Lapsed bool   `cbor:"4,keyasint,omitempty"`
	Serial uint32 `cbor:"5,keyasint,omitempty"` // the number of changes
}

// ConfirmedAt returns when the provider last vouched for the identity. Earlier releases recorded only when its roles
// expire.
func (i *LinkedIdentity) ConfirmedAt() time.Time {
	switch {
	case !i.Grant.ConfirmedAt.IsZero():
		return i.Grant.ConfirmedAt
	case !i.RolesUntil.IsZero():
		return i.RolesUntil.Add(-MappedRoleLife)
	}
	return i.LinkedAt
}

// NextCheck returns when the identity has to be checked again. If the clock was set back, that is the given time.
func (i *LinkedIdentity) NextCheck(at time.Time) time.Time {
	due := i.Grant.DueAt
	if end := i.ConfirmedAt().Add(ConfirmationLife); i.Grant.Token == "" && end.After(due) {
		due = end
	}
	if FutureDated(i.ConfirmedAt(), at) || due.Sub(at) > 2*ConfirmationLife {
		return at
	}
	return due
}

// ChangeGrant replaces the grant of an identity, if the stored one has the same Serial. Providers revoke a refresh token
// that is used twice, so a node first moves DueAt to claim a check.
type ChangeGrant struct {
	Meta     `cbor:"1,keyasint"`
	User     ID            `cbor:"2,keyasint"`
	Identity string        `cbor:"3,keyasint"` // [LinkedIdentity.ID]
	Grant    ProviderGrant `cbor:"4,keyasint"`
	// EndSessions ends all sessions of the account.
	EndSessions bool `cbor:"5,keyasint,omitempty"`
}

// ProviderSessionOf returns the [Session.ProviderSession] for the claim sid, or "" without one.
func ProviderSessionOf(issuer, sid string) string {
	if sid == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(issuer + "\x00" + sid))
	return hex.EncodeToString(sum[:16])
}

// ProviderLogout is a verified back-channel logout. It has a subject, a session, or both.
type ProviderLogout struct {
	Meta    `cbor:"1,keyasint"`
	Issuer  string `cbor:"2,keyasint"`
	Subject string `cbor:"3,keyasint,omitempty"`
	Session string `cbor:"4,keyasint,omitempty"` // see [ProviderSessionOf]
	// Before spares the sessions that started later, so that a repeated request does not end them.
	Before time.Time `cbor:"5,keyasint"`
	User   ID        `cbor:"6,keyasint,omitzero"` // set by the service's client
}
