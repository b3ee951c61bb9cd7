package domain

import (
	"crypto/sha256"
	"encoding/hex"
	"time"
)

// MaxApps bounds how many apps sign their users in.
const MaxApps = 100

// MaxSpaceApps limits the apps of one space. They do not count toward [MaxApps].
const MaxSpaceApps = 10

// AssertionLife is how long an assertion may be good at most, and how far two clocks may differ.
const (
	AssertionLife  = 10 * time.Minute
	AssertionDrift = 30 * time.Second
)

// Claims that an app may make about its users, beside who they are.
const (
	ClaimName  = "name"
	ClaimEmail = "email" // that the app has verified
)

// App is a site or a program with users of its own, whom its server signs in here.
type App struct {
	ID        ID        `cbor:"1,keyasint"`
	Name      string    `cbor:"2,keyasint"`
	PublicKey []byte    `cbor:"3,keyasint,omitempty"` // PKIX, DER; empty: it has a secret, which follows from its ID
	Claims    []string  `cbor:"4,keyasint,omitempty"`
	CreatedAt time.Time `cbor:"5,keyasint"`
	CreatedBy ID        `cbor:"6,keyasint"`
	// Space, from [Format6] on, is the only space that the app's users can access. Empty means the whole server.
	Space string `cbor:"36,keyasint,omitempty"`
}

// Check reports what is wrong with a new app, as Invalid. Its key is the gateway's to check.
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

// CreateApp lets an app sign its users in.
type CreateApp struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	App  App       `cbor:"3,keyasint"`
}

// EndApp ends that. The accounts of its users stay.
type EndApp struct {
	Meta `cbor:"1,keyasint"`
	By   Principal `cbor:"2,keyasint"`
	ID   ID        `cbor:"3,keyasint"`
}

// ForeignUser names an app's user here: an address that nobody can have, by which the account is found.
func ForeignUser(app ID, subject string) string {
	sum := sha256.Sum256(append(app[:], subject...))
	return hex.EncodeToString(sum[:16]) + "@app.invalid"
}

// AppUser is the account of an app's user.
type AppUser struct {
	User User   `cbor:"1,keyasint"`
	Said string `cbor:"2,keyasint,omitempty"` // the name that the app said last
}

// EnterByApp finds the account of an app's user, or makes it. An assertion that was used is Unauthorized, and an
// account that an operator has disabled is Forbidden.
type EnterByApp struct {
	Meta      `cbor:"1,keyasint"`
	ID        ID        `cbor:"2,keyasint"` // of a new account
	Foreign   string    `cbor:"3,keyasint"` // see [ForeignUser]
	Said      string    `cbor:"4,keyasint,omitempty"`
	Name      string    `cbor:"5,keyasint,omitempty"` // what they are called here from now on; empty: as before
	Assertion []byte    `cbor:"6,keyasint"`           // a hash that names it
	Until     time.Time `cbor:"7,keyasint"`           // when it is no good any more by itself

	Application Application `cbor:"500,keyasint,omitzero"` // of a new account
}

// SetAppEmail gives an account the address that its app has verified, in place of none, or of one that the app said
// before.
type SetAppEmail struct {
	Meta  `cbor:"1,keyasint"`
	User  ID     `cbor:"2,keyasint"`
	Email string `cbor:"3,keyasint"`
}
