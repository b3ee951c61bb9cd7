package domain

import (
	"context"
	"time"
)

const (
	// GuestEmailWait is how long an unconfirmed [GuestEmail] waits for a comment to be published.
	GuestEmailWait = 180 * 24 * time.Hour
	// GuestEmailLife is how long it then waits for its owner, from the request for confirmation on.
	GuestEmailLife = 7 * 24 * time.Hour
	// DeclineLife is how long a mailbox gets no request for confirmation after its owner has declined one.
	DeclineLife = 365 * 24 * time.Hour
)

// A GuestEmail is the address at which a guest wants to hear of replies. It is stored apart from the account, so
// sign-in, password resets, rules, events and the read model never see it.
type GuestEmail struct {
	// ID is new for each address that the guest enters, so that a link confirms only the address that it was sent to.
	ID        ID     `cbor:"1,keyasint,omitzero"`
	Address   string `cbor:"2,keyasint,omitempty"`
	Language  string `cbor:"3,keyasint,omitempty"`
	Confirmed bool   `cbor:"4,keyasint,omitempty"`
	// Expires is [GuestEmailLife] after the address was entered or its request was sent, and zero once the address is
	// confirmed. See [GuestEmail.Deadline].
	Expires time.Time `cbor:"5,keyasint,omitzero"`
	// Mail is the only email that may ask for confirmation, and Comment the published comment that caused it.
	Mail    ID `cbor:"6,keyasint,omitzero"`
	Comment ID `cbor:"7,keyasint,omitzero"`
}

// Deadline returns when an unconfirmed address is deleted.
func (e GuestEmail) Deadline() time.Time {
	if e.Mail.IsZero() {
		return e.Expires.Add(GuestEmailWait - GuestEmailLife)
	}
	return e.Expires
}

// Expired reports whether the time for confirming the address has passed.
func (e GuestEmail) Expired(at time.Time) bool { return !e.Confirmed && !at.Before(e.Deadline()) }

// SetGuestEmail replaces a guest's address. Repeating the current address has no effect.
type SetGuestEmail struct {
	Meta     `cbor:"1,keyasint"`
	User     ID     `cbor:"2,keyasint"`
	ID       ID     `cbor:"3,keyasint"`
	Address  string `cbor:"4,keyasint"`
	Language string `cbor:"5,keyasint,omitempty"`
	// Confirmed is for imports.
	Confirmed bool `cbor:"6,keyasint,omitempty"`
}

// ClaimGuestConfirmation makes Mail the email that asks for the confirmation of the address with an ID.
type ClaimGuestConfirmation struct {
	Meta    `cbor:"1,keyasint"`
	User    ID `cbor:"2,keyasint"`
	ID      ID `cbor:"3,keyasint"`
	Mail    ID `cbor:"4,keyasint"`
	Comment ID `cbor:"5,keyasint"`
}

// ConfirmGuestEmail confirms the address with an ID. The caller has checked the emailed token.
type ConfirmGuestEmail struct {
	Meta `cbor:"1,keyasint"`
	User ID `cbor:"2,keyasint"`
	ID   ID `cbor:"3,keyasint"`
}

// GuestEmailService stores guests' addresses.
type GuestEmailService interface {
	// GuestEmail returns the zero value if the user has no address, or it has expired.
	GuestEmail(ctx context.Context, user ID) (GuestEmail, error)
	// GuestsWithEmail returns the guests who have confirmed an address. It reads all guests' addresses.
	GuestsWithEmail(ctx context.Context, address string) ([]ID, error)
	// GuestsWithMailbox is like GuestsWithEmail, but includes unconfirmed addresses and aliases. See [Mailbox].
	GuestsWithMailbox(ctx context.Context, address string) ([]ID, error)
	// SetGuestEmail is Invalid unless the user is a guest.
	SetGuestEmail(ctx context.Context, c SetGuestEmail) error
	// ClaimGuestConfirmation is NotFound if the address has expired or was replaced, or another email has the claim.
	ClaimGuestConfirmation(ctx context.Context, c ClaimGuestConfirmation) error
	// ConfirmGuestEmail is NotFound if the address has expired or was replaced.
	ConfirmGuestEmail(ctx context.Context, c ConfirmGuestEmail) error
}
