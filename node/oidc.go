package node

import (
	"fmt"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// oidcConfig reads the single sign-on settings, including secrets in files. It contacts no provider.
func oidcConfig(cfg config.Config) (c edge.OIDCConfig, err error) {
	for _, p := range cfg.AllOIDCProviders() {
		provider := edge.OIDCProvider{OIDCProvider: p.Settings()}
		if provider.Secret, err = p.Secret(); err == nil {
			err = domain.CheckOIDCSecret(provider.Secret)
		}
		if err != nil {
			return c, fmt.Errorf("oidc.providers: client_secret_file of %s: %w", provider.Name, err)
		}
		c.Providers = append(c.Providers, provider)
	}
	c.PasswordsOff = cfg.OIDCDisablePasswords
	c.Allow, err = cfg.OIDCNetworks()
	return c, err
}
