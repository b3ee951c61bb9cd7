package account

import (
	"cmp"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// providerLink is a button that leads to an identity provider.
type providerLink struct{ Label, URL string }

// providerLinks returns a link to /oidc/{provider}/{action} for each enabled provider that include accepts.
func (g *Handlers) providerLinks(action, next string, include func(*edge.OIDCProvider) bool) (links []providerLink) {
	for _, p := range g.EnabledOIDCProviders() {
		if include == nil || include(&p) {
			links = append(links, providerLink{p.Label,
				"/oidc/" + p.Name + "/" + action + "?next=" + url.QueryEscape(next)})
		}
	}
	return links
}

// unlinkedProviders offers the providers at which the user has no identity yet.
func (g *Handlers) unlinkedProviders(linked []api.LinkedIdentity) []providerLink {
	return g.providerLinks("link", accountPath, func(p *edge.OIDCProvider) bool { return !hasProvider(linked, p) })
}

func hasProvider(linked []api.LinkedIdentity, p *edge.OIDCProvider) bool {
	return slices.ContainsFunc(linked, func(i api.LinkedIdentity) bool { return i.Provider == p.Name })
}

// checkDisabledProviders refuses to remove the password or a passkey if only identities would be left whose providers
// are disabled or deleted. The users service, which checks all other cases, does not know the providers.
func (g *Handlers) checkDisabledProviders(c *edge.Call, removing domain.AuthMethods) error {
	linked, err := g.IdentitiesOf(c, c.Caller.User)
	if err != nil || len(linked) == 0 || slices.ContainsFunc(g.EnabledOIDCProviders(), func(p edge.OIDCProvider) bool {
		return hasProvider(linked, &p)
	}) {
		return err
	}

	f, err := g.FactorsOf(c, c.Caller.User)
	if err != nil {
		return err
	}
	passkeys, err := g.PasskeysOf(c)
	if err != nil {
		return err
	}

	left := len(passkeys)
	if removing == domain.AuthPasskey && !(f.HasPassword && g.passwordWorks(&f.User)) {
		left--
	}
	if left > 0 {
		return nil
	}
	return domain.Errorf(domain.Conflict,
		"You cannot remove your only way to sign in. Add another sign-in method first.")
}

// stepUpProviders offers the providers at which the caller can reauthenticate.
func (g *Handlers) stepUpProviders(c *edge.Call, u *domain.User, next string) ([]providerLink, error) {
	linked, err := g.IdentitiesOf(c, u.ID)
	return g.providerLinks("reauthenticate", next, func(p *edge.OIDCProvider) bool {
		return hasProvider(linked, p) && CanStepUpAt(p, u) &&
			(!lacksSecondFactor(c, u) || len(p.TrustedAMR)+len(p.TrustedACR) > 0)
	}), err
}

// CanStepUpAt reports whether a visit to a provider is a fresh proof. One that cannot ask for credentials again is no
// substitute for the account's second factor.
func CanStepUpAt(p *edge.OIDCProvider, u *domain.User) bool {
	return p.CanReauthenticate() || !u.Methods.MultiFactor()
}

// ResumeForm submits a preserved form, after the user has confirmed it or has reauthenticated in another tab.
func (g *Handlers) ResumeForm(c *edge.Call, f *edge.Form) error {
	page := stepUpView{Next: g.SafeNext(f.Get("next")), Kept: f.Preserved()}
	if c.Caller == nil || c.Use != edge.ForBrowser {
		return g.showSignIn(c, http.StatusOK, authView{Next: page.Next, Kept: page.Kept}, nil)
	}
	us, err := g.Services.Users.Session(c.Context(), c.Caller.User, c.Caller.Session)
	if err != nil {
		return domain.Wrap("gateway.ResumeForm", err)
	}
	if !isRecent(c, &us) {
		return g.showStepUp(c, http.StatusOK, page, nil)
	}
	return g.resume(c, us, page.Kept, page.Next)
}

// IdentitiesOf lists a user's linked identities.
func (g *Handlers) IdentitiesOf(c *edge.Call, user domain.ID) ([]api.LinkedIdentity, error) {
	linked, err := g.Services.Identities.Identities(c.Context(), user)
	var out []api.LinkedIdentity
	for _, i := range linked.Identities {
		view := api.LinkedIdentity{
			ID:       i.ID(),
			Provider: i.Provider,
			Label:    i.Provider,
			Issuer:   i.Issuer,
			Subject:  i.Subject,
			Account:  i.Account,
			Roles:    (i.Roles &^ domain.RoleUser).Names(),
			LinkedAt: i.LinkedAt.UTC(),
		}
		if p := g.OIDCProvider(i.Provider); p != nil {
			view.Label = p.Label
		}
		out = append(out, view)
	}
	return out, domain.Wrap("gateway.IdentitiesOf", err)
}

// ListIdentities returns the caller's linked identities.
func (g *Handlers) ListIdentities(c *edge.Call) error {
	linked, err := g.IdentitiesOf(c, c.Caller.User)
	return c.Respond(api.List[api.LinkedIdentity]{Items: linked}, err)
}

// UnlinkIdentity removes one of the caller's identities.
func (g *Handlers) UnlinkIdentity(c *edge.Call) error {
	id, _ := c.UserValue("identity").(string)
	err := g.unlink(c, strings.Clone(id))
	if err == nil {
		c.SetStatusCode(http.StatusNoContent)
	}
	return err
}

// UnlinkForm is UnlinkIdentity for the account page.
func (g *Handlers) UnlinkForm(c *edge.Call, f *edge.Form) error {
	return g.accountForm(c, c.Caller.Name, g.unlink(c, f.Get("identity")), "identity-unlinked")
}

func (g *Handlers) unlink(c *edge.Call, id string) error {
	linked, err := g.IdentitiesOf(c, c.Caller.User)
	i := slices.IndexFunc(linked, func(i api.LinkedIdentity) bool { return i.ID == id })
	if err != nil || i < 0 {
		return cmp.Or(err, edge.NotFound())
	}
	if err := g.RequireRecentProof(c); err != nil {
		return err
	}
	switch admitting, err := g.admittingIdentity(c.Context(), c.Caller.User); {
	case err != nil:
		return err
	case admitting != nil && admitting.ID() == id:
		return domain.Errorf(domain.Conflict, "Your access to this site depends on that account, so you cannot unlink it.")
	}

	cmd := domain.UnlinkIdentity{
		Meta:         c.FreshMeta(),
		User:         c.Caller.User,
		Session:      c.Caller.Session,
		Identity:     id,
		PasswordsOff: !g.PasswordSignIn(),
	}
	for _, p := range g.EnabledOIDCProviders() {
		cmd.Providers = append(cmd.Providers, p.Name)
	}
	u, err := g.Services.Identities.UnlinkIdentity(c.Context(), cmd)
	if err != nil {
		return domain.Wrap("gateway.unlink", err)
	}
	g.RoleChanged(u.ID)
	g.Audit(c, slog.LevelWarn, "identity unlinked", u.ID, slog.String("provider", linked[i].Provider))
	g.TellSignInChanged(c, u, "An account at an identity provider was unlinked from your account.")
	return g.mapMemberships(c, u.ID, linked[i].Provider, nil)
}

// LinkIdentity adds an identity that a provider has just verified to the caller's account.
func (g *Handlers) LinkIdentity(c *edge.Call, identity domain.LinkedIdentity) (domain.User, error) {
	u, err := g.Services.Identities.LinkIdentity(c.Context(),
		domain.LinkIdentity{Meta: c.FreshMeta(), User: c.Caller.User, Session: c.Caller.Session, Identity: identity})
	if err != nil {
		return u, domain.Wrap("gateway.LinkIdentity", err)
	}
	g.Audit(c, slog.LevelWarn, "identity linked", u.ID, slog.String("provider", identity.Provider))
	g.TellSignInChanged(c, u, "An account at an identity provider was linked to your account.")
	return u, nil
}
