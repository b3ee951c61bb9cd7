package domain

import (
	"cmp"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

// Types of identity providers. Each is a preset for the issuer, the scopes and the provider's quirks.
const (
	OIDCTypeGeneric  = "oidc"
	OIDCTypeKeycloak = "keycloak"
	OIDCTypeGoogle   = "google"
	OIDCTypeEntra    = "entra"
	OIDCTypeGitHub   = "github" // OAuth 2.0 without ID tokens
)

// Limits of the identity provider settings.
const (
	MaxOIDCProviders = 20
	MaxOIDCEntries   = 100  // in each list of a provider
	MaxOIDCValue     = 255  // characters of an issuer, a client ID or a list entry
	MaxOIDCSecret    = 1000 // bytes
)

// OIDCAny matches every user as the group of a role mapping, and every tenant in [OIDCProvider.Tenants].
const OIDCAny = "*"

// OIDCProvider is the configuration of an identity provider, without its client secret.
type OIDCProvider struct {
	Name     string `cbor:"1,keyasint" json:"name"` // in URLs
	Type     string `cbor:"2,keyasint" json:"type"`
	Label    string `cbor:"3,keyasint" json:"label"` // on the sign-in button
	Issuer   string `cbor:"4,keyasint" json:"issuer"`
	ClientID string `cbor:"5,keyasint" json:"clientId"`
	// Scopes are requested in addition to those of the type.
	Scopes []string `cbor:"6,keyasint,omitempty" json:"scopes"`
	// GroupsClaim is the name of a claim, or a path such as realm_access.roles.
	GroupsClaim string            `cbor:"7,keyasint" json:"groupsClaim"`
	Roles       []OIDCRoleMapping `cbor:"8,keyasint,omitempty" json:"roles"`
	// EmailDomains, if not empty, limits sign-up to verified addresses in exactly these domains.
	EmailDomains []string `cbor:"9,keyasint,omitempty" json:"emailDomains"`
	// TrustEmail treats an address as verified if the provider does not say whether it is. With the generic type,
	// a user can also sign up with an address that the provider calls unverified, and then has to confirm it by email.
	TrustEmail bool `cbor:"10,keyasint,omitempty" json:"trustEmail"`
	// TrustedAMR and TrustedACR are the values of the amr and acr claims that count as a second factor.
	TrustedAMR []string `cbor:"11,keyasint,omitempty" json:"trustedAmr"`
	TrustedACR []string `cbor:"12,keyasint,omitempty" json:"trustedAcr"`
	// Tenants are the Microsoft Entra tenants that may sign in through a multi-tenant issuer.
	Tenants       []string `cbor:"13,keyasint,omitempty" json:"tenants"`
	DisableSignUp bool     `cbor:"14,keyasint,omitempty" json:"disableSignup"`
	// Disabled hides the provider from users. Operators can still test it.
	Disabled bool `cbor:"15,keyasint,omitempty" json:"disabled"`
}

// OIDCRoleMapping gives the members of a group a role on the server, or in a space.
type OIDCRoleMapping struct {
	Group string `cbor:"1,keyasint" json:"group"`
	Space string `cbor:"2,keyasint,omitempty" json:"space,omitempty"`
	Role  string `cbor:"3,keyasint" json:"role"` // member (in a space only), moderator or operator
}

var (
	oidcPresets = map[string]struct{ label, issuer string }{
		OIDCTypeGeneric:  {},
		OIDCTypeKeycloak: {label: "Keycloak"},
		OIDCTypeGoogle:   {"Google", "https://accounts.google.com"},
		OIDCTypeEntra:    {label: "Microsoft"},
		OIDCTypeGitHub:   {"GitHub", "https://github.com"},
	}
	oidcName    = regexp.MustCompile(`^[a-z][a-z0-9-]{0,31}$`)
	oidcSpace   = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,62}$`)
	entraShared = regexp.MustCompile(`/(common|organizations)/v2\.0$`)
)

// Complete fills in the defaults of the provider's type, and normalizes what was typed.
func (p *OIDCProvider) Complete() {
	for _, s := range []*string{&p.Name, &p.Type, &p.Label, &p.Issuer, &p.ClientID, &p.GroupsClaim} {
		*s = strings.TrimSpace(*s)
	}

	if _, named := oidcPresets[p.Name]; named && p.Type == "" {
		p.Type = p.Name
	}
	p.Type = cmp.Or(p.Type, OIDCTypeGeneric)
	preset := oidcPresets[p.Type]
	p.Name = cmp.Or(p.Name, p.Type)
	p.Label = cmp.Or(p.Label, preset.label, p.Name)
	if p.Label == OIDCTypeGeneric {
		p.Label = "SSO"
	}
	p.Issuer = strings.TrimSuffix(cmp.Or(p.Issuer, preset.issuer), "/.well-known/openid-configuration")
	p.GroupsClaim = cmp.Or(p.GroupsClaim, "groups")
	domains := make([]string, len(p.EmailDomains))
	for i, d := range p.EmailDomains {
		domains[i] = strings.ToLower(strings.TrimPrefix(strings.TrimSpace(d), "@"))
	}

	p.EmailDomains = domains
}

// CanReauthenticate is false for providers that offer no way to ask a signed-in user for credentials again.
func (p *OIDCProvider) CanReauthenticate() bool {
	return p.Type != OIDCTypeGitHub && p.Type != OIDCTypeGoogle
}

// AdmitsAnyone reports whether a stranger can get an account at the provider, and sign up with it.
func (p *OIDCProvider) AdmitsAnyone() bool {
	public := p.Issuer == oidcPresets[OIDCTypeGoogle].issuer || p.Issuer == oidcPresets[OIDCTypeGitHub].issuer ||
		slices.Contains(p.Tenants, OIDCAny)
	return public && len(p.EmailDomains) == 0 && !p.DisableSignUp
}

// MultiTenant reports whether the issuer is one of Microsoft Entra's endpoints for all tenants.
func (p *OIDCProvider) MultiTenant() bool {
	return p.Type == OIDCTypeEntra && entraShared.MatchString(p.Issuer)
}

// TenantIssuer returns the issuer of the tokens that a multi-tenant provider signs for one tenant.
func (p *OIDCProvider) TenantIssuer(tenant string) string {
	return entraShared.ReplaceAllLiteralString(p.Issuer, "/"+tenant+"/v2.0")
}

// Issues reports whether an identity with the given issuer can sign in through the provider. That ends when an operator
// changes the provider's issuer.
func (p *OIDCProvider) Issues(issuer string) bool {
	return p.MultiTenant() || strings.TrimSuffix(issuer, "/") == strings.TrimSuffix(p.Issuer, "/")
}

// Validate reports everything that is wrong with a completed provider as Invalid, by JSON field name.
func (p *OIDCProvider) Validate() error {
	var f Fields
	if !oidcName.MatchString(p.Name) {
		f.Add("name", "The name must be 1 to 32 lowercase letters, digits and hyphens, and start with a letter.")
	}
	if _, ok := oidcPresets[p.Type]; !ok {
		f.Add("type", "The type must be oidc, keycloak, google, entra or github.")
	}
	if CheckName(p.Label) != nil {
		f.Add("label", "The label must have 1 to %d visible characters.", MaxUserName)
	}
	if !validIssuer(p.Issuer) {
		f.Add("issuer", "Enter the issuer's https URL, without a query. Plain http works only on a private network.")
	}
	if p.ClientID == "" {
		f.Say(CodeRequired, "clientId", "Enter the client ID that the provider has assigned.")
	}
	checkOptionalText(&f, "clientId", p.ClientID, MaxOIDCValue, false)
	checkOptionalText(&f, "groupsClaim", p.GroupsClaim, MaxOIDCValue, false)
	checkOIDCList(&f, "scopes", p.Scopes)
	checkOIDCList(&f, "trustedAmr", p.TrustedAMR)
	checkOIDCList(&f, "trustedAcr", p.TrustedACR)
	checkOIDCList(&f, "tenants", p.Tenants)
	checkOIDCList(&f, "emailDomains", p.EmailDomains)
	for _, d := range p.EmailDomains[:min(len(p.EmailDomains), MaxOIDCEntries)] {
		if _, err := NormalizeEmail("a@" + d); err != nil {
			f.Add("emailDomains", "%.80q is not a domain, such as example.org.", d)
		}
	}

	p.checkRoles(&f)
	p.checkTenants(&f)
	return f.Err()
}

func validIssuer(issuer string) bool {
	u, err := url.Parse(issuer)
	if err != nil || len(issuer) > MaxOIDCValue || u.Hostname() == "" || u.User != nil ||
		strings.ContainsAny(issuer, "?# ") {
		return false
	}
	return u.Scheme == "https" || (u.Scheme == "http" && isPrivateHost(u.Hostname()))
}

// isPrivateHost reports whether a host cannot be on the public internet.
func isPrivateHost(host string) bool {
	if a, err := netip.ParseAddr(host); err == nil {
		return a.IsLoopback() || a.IsPrivate()
	}
	dot := strings.LastIndexByte(host, '.')
	return dot < 0 || slices.Contains([]string{"localhost", "local", "internal", "test"}, host[dot+1:])
}

func checkOIDCList(f *Fields, field string, list []string) {
	if len(list) > MaxOIDCEntries {
		f.Say(CodeTooLong, field, "Enter at most %d entries.", MaxOIDCEntries)
	} else if i := slices.IndexFunc(list, func(s string) bool {
		return s == "" || len(s) > MaxOIDCValue || !printable(s, false) || strings.Contains(s, " ")
	}); i >= 0 {
		f.Add(field, "Entry %d must be 1 to %d characters without spaces.", i+1, MaxOIDCValue)
	}
}

func (p *OIDCProvider) checkRoles(f *Fields) {
	if len(p.Roles) > MaxOIDCEntries {
		f.Say(CodeTooLong, "roles", "Enter at most %d entries.", MaxOIDCEntries)
		return
	}

	for i, m := range p.Roles {
		roles, err := ParseSpaceRole(m.Role)
		switch {
		case m.Group == "" || len(m.Group) > MaxOIDCValue || !printable(m.Group, false):
			f.Add("roles", "Mapping %d: the group must be 1 to %d characters.", i+1, MaxOIDCValue)
		case err != nil:
			f.Add("roles", "Mapping %d: the role must be member, moderator or operator.", i+1)
		case m.Space == "" && !roles.Moderates():
			f.Add("roles", "Mapping %d: the member role needs a space.", i+1)
		case m.Space != "" && !oidcSpace.MatchString(m.Space):
			f.Add("roles", "Mapping %d: %.40q is not the slug of a space.", i+1, m.Space)
		}
	}
}

// checkTenants refuses to trust unknown tenants. Anyone can create a tenant, and choose its roles and addresses.
func (p *OIDCProvider) checkTenants(f *Fields) {
	switch {
	case p.MultiTenant() && len(p.Tenants) == 0:
		f.Add("tenants", "List the IDs of the tenants that may sign in through this issuer, or * for all.")
	case !p.MultiTenant() && len(p.Tenants) > 0:
		f.Add("tenants", "Tenants apply only to the type entra with the common or organizations issuer.")
	case slices.Contains(p.Tenants, OIDCAny) && (len(p.Roles) > 0 || p.TrustEmail):
		f.Add("tenants", "List the tenants by ID if you map groups to roles or trust email addresses.")
	}
}

// RolesFor returns the roles that the members of these groups get, by space. The server's have the key "".
func (p *OIDCProvider) RolesFor(groups []string) map[string]Roles {
	ignoreCase := p.Type == OIDCTypeGitHub || p.Type == OIDCTypeEntra
	granted := map[string]Roles{}
	for _, m := range p.Roles {
		if m.Group == OIDCAny || slices.ContainsFunc(groups, func(g string) bool {
			return g == m.Group || (ignoreCase && strings.EqualFold(g, m.Group))
		}) {
			roles, _ := ParseSpaceRole(m.Role) // checked by Validate
			if m.Space == "" {
				roles |= granted[""]
			}
			granted[m.Space] = max(granted[m.Space], roles) // a space knows only the highest role
		}
	}
	return granted
}

// CheckOIDCSecret reports an Invalid error for a client secret that cannot be right. It never repeats the secret.
func CheckOIDCSecret(secret string) error {
	if len(secret) > MaxOIDCSecret || !printable(secret, false) {
		return InvalidField("clientSecret", "The client secret must be one line of at most %d bytes.", MaxOIDCSecret)
	}
	return nil
}

// StoredOIDCProvider is a provider that was set up in the admin area or through the API.
type StoredOIDCProvider struct {
	OIDCProvider `cbor:"1,keyasint"`
	// Secret is the client secret, encrypted under a key derived from the cluster secret. Public clients have none.
	Secret []byte `cbor:"2,keyasint,omitempty"`
}

// OIDCSettings are the single sign-on settings that the cluster stores.
type OIDCSettings struct {
	Providers    []StoredOIDCProvider `cbor:"1,keyasint,omitempty"`
	PasswordsOff bool                 `cbor:"2,keyasint,omitempty"`
}

// OIDCChange changes the [OIDCSettings].
type OIDCChange struct {
	Put          *StoredOIDCProvider `cbor:"1,keyasint,omitempty"` // adds a provider, or replaces the one of its name
	Delete       string              `cbor:"2,keyasint,omitempty"`
	PasswordsOff *bool               `cbor:"3,keyasint,omitempty"`
}

func (c *OIDCChange) apply(s *OIDCSettings) error {
	if c == nil {
		return nil
	}

	setIfPresent(&s.PasswordsOff, c.PasswordsOff)
	s.Providers = slices.DeleteFunc(slices.Clone(s.Providers), func(p StoredOIDCProvider) bool {
		return p.Name == c.Delete
	})
	if c.Put == nil {
		return nil
	}

	switch i := slices.IndexFunc(s.Providers, func(p StoredOIDCProvider) bool { return p.Name == c.Put.Name }); {
	case i >= 0:
		s.Providers[i] = *c.Put
	case len(s.Providers) >= MaxOIDCProviders:
		return Errorf(Conflict, "The limit of %d identity providers has been reached.", MaxOIDCProviders)
	default:
		s.Providers = append(s.Providers, *c.Put)
	}
	return c.Put.Validate()
}
