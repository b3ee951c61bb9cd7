package api

import (
	"time"

	"ticketing/domain"
)

// Passkey is a WebAuthn credential of an account.
type Passkey struct {
	ID        domain.ID `json:"id"`
	Name      string    `json:"name"`
	Host      string    `json:"host"`   // the only host name at which it works
	Synced    bool      `json:"synced"` // backed up, for example by a password manager
	CreatedAt time.Time `json:"createdAt"`
	UsedAt    time.Time `json:"usedAt,omitzero"`
}

// SecurityPolicy holds the site's security settings.
type SecurityPolicy struct {
	// StaffMFA means that moderators and operators can use their roles only in multi-factor sessions.
	StaffMFA bool `json:"staffMfa"`
	// Configured means that the setting staff.mfa turns StaffMFA on, so that the API cannot turn it off.
	Configured bool `json:"configured"`
}
