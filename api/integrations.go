package api

import (
	"time"

	"ticketing/domain"
)

// Key describes an API key.
type Key struct {
	ID        domain.ID `json:"id"` // also the ID of the account that owns the key's content
	Name      string    `json:"name"`
	Scopes    []string  `json:"scopes"`
	Space     string    `json:"space,omitempty"` // the slug of the space that the key is restricted to
	Start     string    `json:"start"`           // the key's first characters, for identification
	CreatedAt time.Time `json:"createdAt"`
	CreatedBy domain.ID `json:"createdBy"`
	ExpiresAt time.Time `json:"expiresAt,omitzero"` // omitted if the key never expires
	UsedAt    time.Time `json:"usedAt,omitzero"`    // the last use, to the minute; omitted if never used
	// FormerEndsAt is when the previous secret expires after a rotation.
	FormerEndsAt time.Time `json:"formerEndsAt,omitzero"`
	// Key is the secret. It is returned only when the key is created or rotated.
	Key string `json:"key,omitempty"`

	Custody
}

// NewKey is the request to create an API key.
type NewKey struct {
	Name      string    `json:"name"`
	Space     string    `json:"space,omitempty"`
	Scopes    []string  `json:"scopes"`
	ExpiresAt time.Time `json:"expiresAt,omitzero"`
}

// App is an external site or application that signs its users in through single sign-on (SSO) with a signed JWT.
type App struct {
	ID        domain.ID `json:"id"` // the iss claim of the app's JWTs
	Name      string    `json:"name"`
	PublicKey string    `json:"publicKey,omitempty"` // in PEM; omitted if the app uses a shared secret
	Claims    []string  `json:"claims"`              // the allowed claims: name, email or both
	CreatedAt time.Time `json:"createdAt"`
	CreatedBy domain.ID `json:"createdBy"`
	// Secret is the HS256 signing key of an app without a public key. It is returned only on creation and rotation.
	Secret string `json:"secret,omitempty"`
	Space  string `json:"space,omitempty"`

	Custody
}

// NewApp is the request to register an SSO app.
type NewApp struct {
	Name      string   `json:"name"`
	PublicKey string   `json:"publicKey,omitempty"` // in PEM; if omitted, the response has a shared secret
	Claims    []string `json:"claims,omitempty"`    // default: name and email
	// Space is the slug of the space that the app belongs to. Such an app can claim only names.
	Space string `json:"space,omitempty"`
}
