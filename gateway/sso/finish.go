package sso

import (
	"cmp"
	"log/slog"
	"net/url"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/oidcclient"
)

var (
	errSignUpClosed = domain.Errorf(domain.Forbidden, "No account on this site is linked to the one that you used. "+
		"Sign in another way, and link it on your account page.")
	errOtherIdentity = domain.Errorf(domain.Forbidden,
		"The account that you used at the provider is not linked to your account here.")
	errNoStepUp = domain.Errorf(domain.Forbidden, "Use your second factor to continue.")
	errDisabled = domain.CodeAccountDisabled.Errorf("This account has been disabled. Contact the site operator.")
)

// verified is a user whom a provider has just authenticated.
type verified struct {
	*oidcclient.User
	provider *edge.OIDCProvider
	grant    domain.ProviderGrant // of a sign-in
}

func (v verified) identity() domain.LinkedIdentity {
	return domain.LinkedIdentity{
		Issuer:   v.Issuer,
		Subject:  v.Subject,
		Provider: v.provider.Name,
		Account:  domain.ImportedTitle(cmp.Or(v.Email, v.Username, v.Name)),
		Grant:    v.grant,
	}
}

// granted returns the roles by space, or nil if they are unknown. The wildcard group is limited to verified addresses
// in the provider's email domains, because an identity from any domain can be linked to an account that has a password.
func (v verified) granted() map[string]domain.Roles {
	p := v.provider.OIDCProvider
	wildcard := func(m domain.OIDCRoleMapping) bool { return m.Group == domain.OIDCAny }
	needsEmail := len(p.EmailDomains) > 0 && slices.ContainsFunc(p.Roles, wildcard)
	if v.GroupsUnknown || (needsEmail && v.EmailErr != nil) {
		return nil
	}
	if needsEmail && (!v.EmailVerified || !v.MaySignUp(&p)) {
		p.Roles = slices.DeleteFunc(slices.Clone(p.Roles), wildcard)
	}
	return p.RolesFor(v.Groups)
}

func (v verified) methods() domain.AuthMethods {
	if v.MultiFactor {
		return domain.AuthOIDC | domain.AuthProviderMFA
	}
	return domain.AuthOIDC
}

// email returns the address for a new account. An unverified one is used only if the operator trusts the provider. The
// account then starts unconfirmed, so a password reset by the address's real owner unlinks the identity.
func (v verified) email() string {
	if email, err := account.NormalizeEmail(v.Email); err == nil && (v.EmailVerified || v.EmailUnconfirmed) {
		return email
	}
	return ""
}

// displayName never returns an email address, which some providers send as the name.
func (v verified) displayName() string {
	for _, name := range []string{v.Name, v.Username} {
		if domain.Shows(name) && !strings.Contains(name, "@") {
			return domain.ImportedName(name)
		}
	}
	return ""
}

// refuseSignUp returns why the user cannot get a new account, or nil.
func (v verified) refuseSignUp() error {
	switch {
	case v.provider.DisableSignUp:
		return errSignUpClosed
	case v.EmailErr != nil: // the account would get no address
		return v.EmailErr
	case !v.MaySignUp(&v.provider.OIDCProvider):
		return domain.Errorf(domain.Forbidden, "To create an account, you need a verified email address at %s.",
			strings.Join(v.provider.EmailDomains, ", "))
	}
	return nil
}

// finish does what the flow was started for, and responds unless it returns an error.
func (g *Handlers) finish(c *edge.Call, p *edge.OIDCProvider, f *flow, u *oidcclient.User) error {
	g.logWarnings(c, p, u)
	if !f.KeepToken {
		u.Grant.RefreshToken = ""
	}

	v := verified{u, p, g.grantOf(u, c.At)}
	next := g.SafeNext(string(f.Next))
	switch f.Purpose {
	case toLink:
		return g.link(c, v, next)
	case toStepUp:
		return g.stepUp(c, v, next)
	case toTest:
		return g.showClaims(c, v, f.KeepToken)
	}
	return g.signIn(c, v, next)
}

func (g *Handlers) logWarnings(c *edge.Call, p *edge.OIDCProvider, u *oidcclient.User) {
	for _, warning := range u.Warnings {
		g.Log.Warn("an identity provider returned incomplete claims", slog.String("provider", p.Name),
			slog.String("problem", warning), slog.String("request", edge.RequestID(c.RequestCtx)))
	}
}

func (g *Handlers) signIn(c *edge.Call, v verified, next string) error {
	u, err := g.Services.Identities.IdentityOwner(c.Context(), v.identity())
	if domain.KindOf(err) == domain.NotFound {
		switch exists, err := g.hasAccount(c, v.email()); {
		case err != nil:
			return err
		case exists:
			return g.askToLink(c, v, next)
		}
		if err = v.refuseSignUp(); err == nil {
			u, err = g.account.SignUpWithIdentity(c, v.identity(),
				domain.SignUp{Email: v.email(), Verified: v.EmailVerified, Name: v.displayName()})
		}
	}
	if err != nil {
		return domain.Wrap("gateway.oidcSignIn", err)
	}
	if u.Disabled {
		g.Audit(c, slog.LevelWarn, "sign-in to a disabled account", u.ID)
		return errDisabled
	}
	if u, err = g.account.UpdateIdentity(c, u, v.identity(), v.granted()); err != nil {
		return err
	}
	return g.account.CompleteSignIn(c, account.SignInAttempt{
		Known:    domain.Credentials{User: u},
		Methods:  v.methods(),
		AuthTime: v.AuthTime,
		Next:     next,

		ProviderSession: domain.ProviderSessionOf(v.Issuer, v.Session),
	})
}

func (g *Handlers) hasAccount(c *edge.Call, email string) (bool, error) {
	if email == "" {
		return false, nil
	}
	_, err := g.Services.Users.Credentials(c.Context(), email)
	if domain.KindOf(err) == domain.NotFound {
		return false, nil
	}
	return err == nil, domain.Wrap("gateway.hasAccount", err)
}

// askToLink never links by itself: either account may belong to someone else than the owner of the address.
func (g *Handlers) askToLink(c *edge.Call, v verified, next string) error {
	if v.EmailVerified {
		g.account.AllowPasswordForLinking(c, v.email())
	}
	return g.account.AskToSignInAndLink(c, v.email(), "/oidc/"+v.provider.Name+"/link?next="+url.QueryEscape(next))
}

func (g *Handlers) link(c *edge.Call, v verified, next string) error {
	u, err := g.account.LinkIdentity(c, v.identity())
	if err == nil {
		_, err = g.account.UpdateIdentity(c, u, v.identity(), v.granted())
	}
	if err != nil {
		return err
	}
	return web.RedirectWithFlash(c, next, "identity-linked")
}

func (g *Handlers) stepUp(c *edge.Call, v verified, next string) error {
	u, err := g.Services.Identities.IdentityOwner(c.Context(), v.identity())
	switch {
	case domain.KindOf(err) == domain.NotFound || (err == nil && u.ID != c.Caller.User):
		return errOtherIdentity
	case err != nil:
		return domain.Wrap("gateway.oidcStepUp", err)
	case !account.CanStepUpAt(v.provider, &u):
		return errNoStepUp
	}
	if _, err := g.account.UpdateIdentity(c, u, v.identity(), v.granted()); err != nil {
		return err
	}
	if err := g.account.StepUp(c, v.methods()); err != nil {
		return err
	}
	return c.SeeOther(next)
}
