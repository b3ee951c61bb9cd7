package domain

import (
	"crypto/sha256"
	"encoding/hex"
	"time"
)

// MaxApps limits the number of server-wide single sign-on (SSO) apps.
const MaxApps = 100

// MaxSpaceApps limits the apps of one space. They do not count toward [MaxApps].
const MaxSpaceApps = 10

// AssertionLife is the maximum lifetime of a single sign-on JWT, and AssertionDrift is the allowed clock skew.
const (
	AssertionLife  = 10 * time.Minute
	AssertionDrift = 30 * time.Second
)

// Claims that an app may make about its users, in addition to their identity.
const (
	ClaimName  = "name"
	ClaimEmail = "email" // an address that the app has verified
)

// App is an external site or application that signs its users in through single sign-on (SSO) with a signed JWT.
type App struct {
	ID   ID     `cbor:"1,keyasint"`
	Name string `cbor:"2,keyasint"`
	// PublicKey is a DER-encoded PKIX key. If it is empty, the app uses a secret derived from its ID.
	PublicKey []byte    `cbor:"3,keyasint,omitempty"`
	Claims    []string  `cbor:"4,keyasint,omitempty"`
	CreatedAt time.Time `cbor:"5,keyasint"`
	CreatedBy ID        `cbor:"6,keyasint"`
	// Space is the only space that the app's users can access. Empty means the whole server.
	Space string `cbor:"36,keyasint,omitempty"`

	Custody Custody `cbor:"1260,keyasint,omitzero"`
	// RotatedAt is when the secret was last replaced, from [Format12] on. The secret is also derived from it.
	RotatedAt time.Time `cbor:"1261,keyasint,omitzero"`
}

// Check returns an Invalid error if the app's name or claims are not valid. The gateway validates the public key.
func (a *App) Check() error {
	if err := CheckName(a.Name); err != nil {
		return err
	}
	for _, c := range a.Claims {
		if c != ClaimName && c != ClaimEmail {
			return InvalidField("claims", "Unknown claim %q. Valid claims are name and email.", c)
		}
		// A verified address leads to a password by email, and so to an unrestricted session.
		if c == ClaimEmail && a.Space != "" {
			return InvalidField("claims", "An app that belongs to a space cannot claim email addresses.")
		}
	}
	return nil
}

// CreateApp registers an SSO app.
type CreateApp struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	App  App       `cbor:"3,keyasint"`
}

// RotateApp replaces an app's shared secret at once. It needs [Format12].
type RotateApp struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}

// EndApp revokes an SSO app. The accounts of its users remain.
type EndApp struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}

// ForeignUser returns the placeholder email address by which the account of an app's user is looked up. The address is
// under .invalid, so it cannot belong to a real mailbox.
func ForeignUser(app ID, subject string) string {
	sum := sha256.Sum256(append(app[:], subject...))
	return hex.EncodeToString(sum[:16]) + "@app.invalid"
}

// AppUser is the account of an app's user.
type AppUser struct {
	User User   `cbor:"1,keyasint"`
	Said string `cbor:"2,keyasint,omitempty"` // the name that the app last provided
}

// EnterByApp finds or creates the account of an app's user. It fails with Unauthorized if the JWT was already used, and
// with Forbidden if the account is disabled.
type EnterByApp struct {
	Meta      `cbor:"1,keyasint"`
	ID        ID        `cbor:"2,keyasint"` // used if the account is new
	Foreign   string    `cbor:"3,keyasint"` // see [ForeignUser]
	Said      string    `cbor:"4,keyasint,omitempty"`
	Name      string    `cbor:"5,keyasint,omitempty"` // the new display name; empty keeps the current one
	Assertion []byte    `cbor:"6,keyasint"`           // a hash that identifies the JWT
	Until     time.Time `cbor:"7,keyasint"`           // when the JWT expires

	Application Application `cbor:"500,keyasint,omitzero"` // used if the account is new
}

// SetAppEmail gives an account the email address that its app has verified. It applies only if the account has no
// address, or one that the app provided earlier.
type SetAppEmail struct {
	Meta  `cbor:"1,keyasint"`
	User  ID     `cbor:"2,keyasint"`
	Email string `cbor:"3,keyasint"`
}
