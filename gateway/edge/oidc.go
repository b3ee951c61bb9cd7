package edge

import (
	"net/netip"
	"slices"

	"ticketing/domain"
)

// OIDCConfig holds the single sign-on settings from the config file. They take precedence over the stored ones.
type OIDCConfig struct {
	Providers    []OIDCProvider
	PasswordsOff bool
	Allow        []netip.Prefix // non-public networks in which stored providers may be called
}

// A ProviderChecker asks identity providers again about the accounts whose access they decide.
type ProviderChecker interface {
	// CheckSession fails once a provider requires a new sign-in, and then ends the user's sessions. It runs for every
	// request with a session, and waits only when a check is due.
	CheckSession(user domain.ID) error
	// CheckSignIn fails unless those providers have confirmed the user recently.
	CheckSignIn(user domain.ID) error
}

// HasProviders reports whether any identity provider is set up. It is cheap enough for every request.
func (g *Edge) HasProviders() bool {
	return len(g.Config.OIDC.Providers)+len(g.storedOIDC().Providers) > 0
}

// OIDCProvider is an identity provider from the config file or from the site's settings.
type OIDCProvider struct {
	domain.OIDCProvider
	Secret string // of a provider from the config file
	Stored bool   // in the site's settings
	Sealed []byte // the encrypted secret of a stored provider
}

func (g *Edge) storedOIDC() domain.OIDCSettings {
	return g.Services.Site.Site().OIDC
}

// OIDCProviders returns all identity providers, including disabled ones.
func (g *Edge) OIDCProviders() []OIDCProvider {
	all := slices.Clone(g.Config.OIDC.Providers)
	for _, p := range g.storedOIDC().Providers {
		if !slices.ContainsFunc(all, func(other OIDCProvider) bool { return other.Name == p.Name }) {
			all = append(all, OIDCProvider{OIDCProvider: p.OIDCProvider, Stored: true, Sealed: p.Secret})
		}
	}
	return all
}

// OIDCProvider finds an identity provider by name. It returns nil if there is none.
func (g *Edge) OIDCProvider(name string) *OIDCProvider {
	all := g.OIDCProviders()
	if i := slices.IndexFunc(all, func(p OIDCProvider) bool { return p.Name == name }); i >= 0 {
		return &all[i]
	}
	return nil
}

// EnabledOIDCProviders returns the identity providers that users can sign in with.
func (g *Edge) EnabledOIDCProviders() []OIDCProvider {
	return slices.DeleteFunc(g.OIDCProviders(), func(p OIDCProvider) bool { return p.Disabled })
}

// PasswordSignIn reports whether everyone may sign in and sign up with a password. Operators can always sign in.
func (g *Edge) PasswordSignIn() bool {
	return !g.Config.OIDC.PasswordsOff && !g.storedOIDC().PasswordsOff
}

// ProviderDecidesSignUps reports whether only identity providers create accounts, and none of them admits everyone.
func (g *Edge) ProviderDecidesSignUps() bool {
	return !g.PasswordSignIn() &&
		!slices.ContainsFunc(g.EnabledOIDCProviders(), func(p OIDCProvider) bool { return p.AdmitsAnyone() })
}
