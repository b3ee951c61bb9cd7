package sso

import (
	"cmp"
	"log/slog"
	"net/http"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

var errFromConfig = domain.Errorf(domain.Conflict, "This provider is defined in the config file. Change it there.")

func (g *Handlers) describe(c *edge.Call, p *edge.OIDCProvider) api.OIDCProvider {
	_, readable := g.openSecret(p)
	return api.OIDCProvider{
		OIDCProvider: p.OIDCProvider,
		RedirectURI:  g.redirectURI(c, p.Name),
		FromConfig:   !p.Stored,
		HasSecret:    p.Secret != "" || (len(p.Sealed) > 0 && readable),
		NeedsSecret:  !readable,
	}
}

func (g *Handlers) settings(c *edge.Call) api.OIDCSettings {
	s := api.OIDCSettings{PasswordSignIn: g.PasswordSignIn()}
	for _, p := range g.OIDCProviders() {
		s.Providers = append(s.Providers, g.describe(c, &p))
	}
	return s
}

func (g *Handlers) change(c *edge.Call, change domain.OIDCChange, what slog.Attr) error {
	meta, err := c.Meta()
	if err != nil {
		return err
	}
	_, err = g.Services.Site.ChangeSite(c.Context(),
		domain.ChangeSite{Meta: meta, By: c.Caller.Principal(), IfMatch: domain.AnyMatch, OIDC: &change})
	if err == nil {
		g.Audit(c, slog.LevelWarn, "single sign-on settings changed", c.Caller.User, what)
	}
	return domain.Wrap("gateway.changeOIDC", err)
}

// save creates or replaces a provider.
func (g *Handlers) save(c *edge.Call, in api.NewOIDCProvider) (*edge.OIDCProvider, error) {
	p := &edge.OIDCProvider{OIDCProvider: in.OIDCProvider, Stored: true}
	p.Complete()
	if err := p.Validate(); err != nil {
		return nil, err
	}
	switch old := g.OIDCProvider(p.Name); {
	case old != nil && !old.Stored:
		return nil, errFromConfig
	case in.ClientSecret != nil:
		secret := strings.TrimSpace(*in.ClientSecret)
		if err := domain.CheckOIDCSecret(secret); err != nil {
			return nil, err
		}
		p.Sealed = g.sealSecret(&p.OIDCProvider, secret)
	case old != nil && len(old.Sealed) > 0 && old.Issuer != p.Issuer:
		return nil, domain.InvalidField("clientSecret", "The issuer has changed. Enter the client secret again.")
	case old != nil:
		p.Sealed = old.Sealed
	}
	auditProvider(c, &p.OIDCProvider)
	put := &domain.StoredOIDCProvider{OIDCProvider: p.OIDCProvider, Secret: p.Sealed}
	return p, g.change(c, domain.OIDCChange{Put: put}, slog.String("saved", p.Name))
}

// auditProvider records the settings that decide who can sign in, and with which roles.
func auditProvider(c *edge.Call, p *domain.OIDCProvider) {
	var mappings []string
	for _, m := range p.Roles {
		mapping := m.Group + ": " + m.Role
		if m.Space != domain.FirstSpace {
			mapping += " in " + m.Space
		}
		mappings = append(mappings, mapping)
	}
	c.AuditTarget("provider", p.Name)
	c.AuditDetail("issuer", p.Issuer)
	c.AuditDetail("roles", strings.Join(mappings, ", "))
	c.AuditDetail("enabled", strconv.FormatBool(!p.Disabled))
	c.AuditDetail("trustEmail", strconv.FormatBool(p.TrustEmail))
}

// remove deletes the provider that the path names.
func (g *Handlers) remove(c *edge.Call) error {
	p, err := g.provider(c)
	if err != nil {
		return err
	}
	if !p.Stored {
		return errFromConfig
	}
	return g.change(c, domain.OIDCChange{Delete: p.Name}, slog.String("deleted", p.Name))
}

func (g *Handlers) setPasswordSignIn(c *edge.Call, on *bool) error {
	switch {
	case on == nil:
		return nil
	case *on && g.Config.OIDC.PasswordsOff:
		return domain.Errorf(domain.Conflict, "The oidc.disable_passwords setting turns password sign-in off.")
	case !*on && len(g.EnabledOIDCProviders()) == 0:
		return domain.Errorf(domain.Conflict, "Enable an identity provider before you turn password sign-in off.")
	}
	c.AuditDetail("passwordSignIn", strconv.FormatBool(*on))
	return g.change(c, domain.OIDCChange{PasswordsOff: new(!*on)}, slog.Bool("passwordSignIn", *on))
}

// Get returns the settings and all providers.
func (g *Handlers) Get(c *edge.Call) error { return c.Reply(http.StatusOK, g.settings(c)) }

// Change turns password sign-in on or off.
func (g *Handlers) Change(c *edge.Call) error {
	var in api.OIDCSettingsChange
	_, err := c.IdempotencyKey() // a request that changes nothing does not read it
	if err = cmp.Or(err, c.JSON(&in)); err != nil {
		return err
	}
	if err := g.setPasswordSignIn(c, in.PasswordSignIn); err != nil {
		return err
	}
	return g.Get(c)
}

// PutProvider creates or replaces a provider.
func (g *Handlers) PutProvider(c *edge.Call) error {
	var in api.NewOIDCProvider
	if err := c.JSON(&in); err != nil {
		return err
	}
	name, _ := c.UserValue("provider").(string)
	if in.Name != "" && in.Name != name {
		return domain.InvalidField("name", "A provider cannot be renamed. Create a new one instead.")
	}
	in.Name = strings.Clone(name)
	p, err := g.save(c, in)
	if err != nil {
		return err
	}
	return c.Reply(http.StatusOK, g.describe(c, p))
}

// DeleteProvider removes a provider.
func (g *Handlers) DeleteProvider(c *edge.Call) error {
	err := g.remove(c)
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}
