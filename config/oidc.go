package config

import (
	"cmp"
	"errors"
	"fmt"
	"net/netip"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"ticketing/domain"
	"ticketing/internal/textfile"
)

// OIDCProvider is an entry of oidc.providers. [domain.OIDCProvider] describes the fields.
type OIDCProvider struct {
	Name         string `koanf:"name" yaml:"name,omitempty" json:"name,omitempty"`
	Type         string `koanf:"type" yaml:"type,omitempty" json:"type,omitempty"`
	Label        string `koanf:"label" yaml:"label,omitempty" json:"label,omitempty"`
	Issuer       string `koanf:"issuer" yaml:"issuer,omitempty" json:"issuer,omitempty"`
	ClientID     string `koanf:"client_id" yaml:"client_id,omitempty" json:"client_id,omitempty"`
	ClientSecret string `koanf:"client_secret" yaml:"client_secret,omitempty" json:"client_secret,omitempty"`
	// SecretFile is the path of a file that holds the client secret.
	SecretFile string `koanf:"client_secret_file" yaml:"client_secret_file,omitempty" json:"client_secret_file,omitempty"`

	Scopes        []string   `koanf:"scopes" yaml:"scopes,omitempty" json:"scopes,omitempty"`
	GroupsClaim   string     `koanf:"groups_claim" yaml:"groups_claim,omitempty" json:"groups_claim,omitempty"`
	Roles         []OIDCRole `koanf:"roles" yaml:"roles,omitempty" json:"roles,omitempty"`
	EmailDomains  []string   `koanf:"email_domains" yaml:"email_domains,omitempty" json:"email_domains,omitempty"`
	TrustEmail    bool       `koanf:"trust_email" yaml:"trust_email,omitempty" json:"trust_email,omitempty"`
	TrustedAMR    []string   `koanf:"trusted_amr" yaml:"trusted_amr,omitempty" json:"trusted_amr,omitempty"`
	TrustedACR    []string   `koanf:"trusted_acr" yaml:"trusted_acr,omitempty" json:"trusted_acr,omitempty"`
	Tenants       []string   `koanf:"tenants" yaml:"tenants,omitempty" json:"tenants,omitempty"`
	DisableSignUp bool       `koanf:"disable_signup" yaml:"disable_signup,omitempty" json:"disable_signup,omitempty"`
	Disabled      bool       `koanf:"disabled" yaml:"disabled,omitempty" json:"disabled,omitempty"`
}

// OIDCRole maps a group to a role on the server, or in a space.
type OIDCRole struct {
	Group string `koanf:"group" yaml:"group" json:"group"`
	Space string `koanf:"space" yaml:"space,omitempty" json:"space,omitempty"`
	Role  string `koanf:"role" yaml:"role" json:"role"`
}

// Settings returns the provider's settings with their defaults.
func (p OIDCProvider) Settings() domain.OIDCProvider {
	s := domain.OIDCProvider{
		Name:          p.Name,
		Type:          p.Type,
		Label:         p.Label,
		Issuer:        p.Issuer,
		ClientID:      p.ClientID,
		Scopes:        p.Scopes,
		GroupsClaim:   p.GroupsClaim,
		EmailDomains:  p.EmailDomains,
		TrustEmail:    p.TrustEmail,
		TrustedAMR:    p.TrustedAMR,
		TrustedACR:    p.TrustedACR,
		Tenants:       p.Tenants,
		DisableSignUp: p.DisableSignUp,
		Disabled:      p.Disabled,
	}
	for _, r := range p.Roles {
		s.Roles = append(s.Roles, domain.OIDCRoleMapping(r))
	}
	s.Complete()
	return s
}

// Secret returns the client secret, reading it from its file if there is one.
func (p OIDCProvider) Secret() (string, error) {
	if p.SecretFile == "" {
		return strings.TrimSpace(p.ClientSecret), nil
	}
	text, err := textfile.Read(p.SecretFile)
	return strings.TrimSpace(string(text)), err
}

// AllOIDCProviders returns the provider that oidc.issuer describes, if any, followed by oidc.providers.
func (c Config) AllOIDCProviders() []OIDCProvider {
	if cmp.Or(c.OIDCIssuer, c.OIDCClientID, c.OIDCClientSecret, c.OIDCLabel) == "" {
		return c.OIDCProviders
	}
	first := OIDCProvider{
		Issuer:       c.OIDCIssuer,
		ClientID:     c.OIDCClientID,
		ClientSecret: c.OIDCClientSecret,
		Label:        c.OIDCLabel,
	}
	return append([]OIDCProvider{first}, c.OIDCProviders...)
}

// OIDCNetworks returns the non-public networks in which providers from the admin area may be called.
func (c Config) OIDCNetworks() ([]netip.Prefix, error) { return c.outboundNetworks(c.OIDCAllow) }

var capital = regexp.MustCompile(`[A-Z]`)

func (c Config) validateOIDC(fault func(format string, args ...any)) {
	if _, err := c.OIDCNetworks(); err != nil {
		fault("oidc.allow: %v; use a form such as 10.0.0.1 or 10.0.0.0/8", err)
	}
	all := c.AllOIDCProviders()
	var names []string
	for i, p := range all {
		key := "oidc"
		if n := i - (len(all) - len(c.OIDCProviders)); n >= 0 {
			key = fmt.Sprintf("oidc.providers[%d]", n)
		}
		s := p.Settings()
		for _, err := range []error{s.Validate(), domain.CheckOIDCSecret(strings.TrimSpace(p.ClientSecret))} {
			if invalid, ok := errors.AsType[*domain.Error](err); ok {
				for _, f := range invalid.Fields {
					fault("%s.%s: %s", key, strings.ToLower(capital.ReplaceAllString(f.Field, "_$0")), f.Message)
				}
			}
		}
		if p.ClientSecret != "" && p.SecretFile != "" {
			fault("%s: set client_secret or client_secret_file, not both", key)
		}
		if slices.Contains(names, s.Name) {
			fault("%s.name: another provider is named %s; give each one its own name", key, s.Name)
		}
		names = append(names, s.Name)
	}
}

// redactOIDC hides the client secrets, without changing the slice that c shares with the original.
func (c *Config) redactOIDC() {
	c.OIDCProviders = slices.Clone(c.OIDCProviders)
	secrets := []*string{&c.OIDCClientSecret}
	for i := range c.OIDCProviders {
		secrets = append(secrets, &c.OIDCProviders[i].ClientSecret)
	}
	for _, secret := range secrets {
		if *secret != "" {
			*secret = "(hidden)"
		}
	}
}

// errNotProviders does not quote the value, which may hold secrets.
var errNotProviders = errors.New("expected a list in YAML or JSON, such as [{name: google, client_id: ID}]")

// isProviderList reports whether a setting has the type of oidc.providers.
func isProviderList(t reflect.Type) bool { return t == reflect.TypeFor[[]OIDCProvider]() }

// parseProviderList reads oidc.providers from an environment variable.
func parseProviderList(text string) (any, error) {
	var root yaml.Node
	list := []map[string]any{}
	if yaml.Unmarshal([]byte(text), &root) != nil {
		return nil, errNotProviders
	}
	tagAsStrings(&root)
	if !root.IsZero() && root.Decode(&list) != nil {
		return nil, errNotProviders
	}
	return list, nil
}
