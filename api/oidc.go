package api

import (
	"time"

	"ticketing/domain"
)

// OIDCSettings are the single sign-on settings, as operators see them.
type OIDCSettings struct {
	PasswordSignIn bool           `json:"passwordSignIn"`
	Providers      []OIDCProvider `json:"providers"`
}

// OIDCSettingsChange turns password sign-in on or off.
type OIDCSettingsChange struct {
	PasswordSignIn *bool `json:"passwordSignIn,omitzero"`
}

// OIDCProvider is an identity provider. Its client secret is never returned.
type OIDCProvider struct {
	domain.OIDCProvider
	RedirectURI string `json:"redirectUri"` // to register with the provider
	// FromConfig marks a provider from the config file, which the API cannot change.
	FromConfig bool `json:"fromConfig"`
	HasSecret  bool `json:"hasSecret"`
	// NeedsSecret is set if the secret was lost, because a backup was restored without its keys.
	NeedsSecret bool `json:"needsSecret"`
}

// NewOIDCProvider creates or replaces an identity provider.
type NewOIDCProvider struct {
	domain.OIDCProvider
	// ClientSecret is nil to keep the stored secret, and empty for a public client.
	ClientSecret *string `json:"clientSecret,omitzero"`
}

// LinkedIdentity is an account at an identity provider that can sign in to a user's account.
type LinkedIdentity struct {
	ID       string    `json:"id"`
	Provider string    `json:"provider"`
	Label    string    `json:"label"`
	Issuer   string    `json:"issuer"`
	Subject  string    `json:"subject"`
	Account  string    `json:"account,omitempty"`
	Roles    []string  `json:"roles"` // the server roles that its groups grant
	LinkedAt time.Time `json:"linkedAt"`
}
