package account

import (
	"crypto/rand"
	"encoding/base64"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/secretbox"
)

// SignUpWithIdentity creates the account of a provider's user from the profile's Name, Email and Verified. The address
// is normalized, or empty. A name that is refused or held does not stop the sign-up. It is Conflict if an account has
// the address.
func (g *Handlers) SignUpWithIdentity(c *edge.Call, identity domain.LinkedIdentity, profile domain.SignUp) (
	domain.User, error) {
	const op = "gateway.SignUpWithIdentity"
	email := profile.Email
	name := profile.Name
	cmd := domain.SignUp{
		Meta:     c.FreshMeta(),
		Email:    email,
		Verified: email != "" && profile.Verified,
		Roles:    domain.RoleUser,
		Language: g.LanguageOf(c),
	}
	var err error
	if email == "" {
		cmd.Email = strings.ToLower(rand.Text()) + "@app.invalid"
	} else if _, err = g.checkNewAddress(email); err != nil {
		return domain.User{}, err
	}
	if cmd.ID, err = g.Services.Users.UserID(c.Context(), cmd.Email, c.At); err != nil {
		return domain.User{}, domain.Wrap(op, err)
	}
	var held string
	if cmd.Name, held, err = g.nameByApp(c, domain.User{ID: cmd.ID, Roles: cmd.Roles}, name); err != nil {
		return domain.User{}, err
	}
	in := applicant{Invitation: g.Cookie(c, invitationCookie), address: email}
	u, err := g.createAccount(&edge.Spending{Call: c, Meta: cmd.Meta}, in, "",
		func(a domain.Application) (domain.User, error) {
			cmd.Application = a
			return g.Services.Identities.SignUpWithIdentity(c.Context(), cmd, identity)
		})
	if err != nil {
		return u, domain.Wrap(op, err)
	}
	recordSignUp(c, &u)
	g.Audit(c, slog.LevelInfo, "signed up", u.ID, slog.String("provider", identity.Provider))
	if email != "" && !u.Verified && g.CanMail() && mayGreet(c, email, 0) {
		_ = g.sendVerification(c, u.ID, u.Email) // the outbox keeps trying
	}
	if held != "" {
		_, _ = g.requestNameReview(c, u, name, held) // otherwise the user chooses a name again
	}
	return u, nil
}

// UpdateIdentity stores what a provider has said about a linked identity, and applies the roles that it grants, by
// space. If granted is nil, the groups are unknown and the roles stay as they are.
func (g *Handlers) UpdateIdentity(c *edge.Call, before domain.User, identity domain.LinkedIdentity,
	granted map[string]domain.Roles) (domain.User, error) {
	if before.SignUpReview.State != "" { // the roles follow at the first sign-in after the approval
		granted = nil
	}
	identity.Roles = granted[""]
	if err := g.keepLastOperator(c, &before, &identity); err != nil {
		return before, err
	}

	u, err := g.Services.Identities.UpdateIdentity(c.Context(),
		domain.UpdateIdentity{Meta: c.FreshMeta(), User: before.ID, Identity: identity, KeepRoles: granted == nil})
	if err != nil {
		return u, domain.Wrap("gateway.UpdateIdentity", err)
	}
	if u.Roles != before.Roles || u.LapsedRoles != before.LapsedRoles {
		g.RoleChanged(u.ID)
	}
	if u.Roles != before.Roles {
		g.notifyRoleChange(c, u.ID, domain.FirstSpace, before.Roles, u.Roles)
		g.Audit(c, slog.LevelWarn, "roles changed", u.ID, slog.String("provider", identity.Provider),
			slog.Any("roles", u.Roles.Names()))
	}
	if granted == nil {
		return u, nil
	}
	spaces := maps.Clone(granted)
	delete(spaces, "")
	return u, g.mapMemberships(c, u.ID, identity.Provider, spaces)
}

// keepLastOperator lets an identity keep the operator role that its groups no longer grant, if nobody else has it.
func (g *Handlers) keepLastOperator(c *edge.Call, u *domain.User, identity *domain.LinkedIdentity) error {
	if identity.Roles.Has(domain.RoleOperator) || !u.Roles.Has(domain.RoleOperator) {
		return nil
	}

	staff, err := g.ActiveStaff(c.Context(), domain.FirstSpace)
	if err != nil || slices.ContainsFunc(staff, func(p domain.Principal) bool {
		return p.ID != u.ID && p.Roles.Has(domain.RoleOperator)
	}) {
		return err
	}

	linked, err := g.Services.Identities.Identities(c.Context(), u.ID)
	identity.Roles |= linked.MappedRoles & domain.RoleOperator
	return domain.Wrap("gateway.keepLastOperator", err)
}

func (g *Handlers) mapMemberships(c *edge.Call, user domain.ID, provider string, roles map[string]domain.Roles) error {
	if !g.AnySpace() {
		return nil
	}
	return domain.Wrap("gateway.mapMemberships", g.ChangeMemberships(c, user, func() error {
		return g.Services.Spaces.MapMemberships(c.Context(),
			domain.MapMemberships{Meta: c.FreshMeta(), User: user, Provider: provider, Roles: roles})
	}))
}

// ShowSignInError shows the sign-in page with the reason why a sign-in at a provider failed.
func (g *Handlers) ShowSignInError(c *edge.Call, status int, next, message string) error {
	return g.showSignIn(c, status, authView{Next: g.SafeNext(next)}, &web.FormErrors{General: message})
}

// While password sign-in is off, a user whose account predates single sign-on still has to sign in once to link it.
// After a provider has verified the account's address, a cookie permits that for a short time.
const (
	linkingCookie = "linking"
	linkingLife   = 10 * time.Minute
)

func (g *Handlers) linkingBox() secretbox.Box {
	return secretbox.New(g.Keys.Secret(), "ticketing account linking 1")
}

// AllowPasswordForLinking lets the browser use the password of the account whose address a provider has verified.
func (g *Handlers) AllowPasswordForLinking(c *edge.Call, email string) {
	until, _ := c.At.Add(linkingLife).MarshalBinary() // cannot fail for UTC
	sealed := g.linkingBox().Seal(until, []byte(email))
	g.SetCookie(c, linkingCookie, base64.RawURLEncoding.EncodeToString(sealed), int(linkingLife/time.Second))
}

// AskToSignInAndLink responds to a provider's user whose address belongs to an existing account.
func (g *Handlers) AskToSignInAndLink(c *edge.Call, email, next string) error {
	return g.showSignIn(c, http.StatusConflict, authView{Email: email, Next: g.SafeNext(next), Local: true},
		&web.FormErrors{
			Calm:    true,
			General: "An account with your email address already exists. Sign in to it first, then link the two.",
		})
}

// passwordWorks reports whether an account's password is a way to sign in.
func (g *Handlers) passwordWorks(u *domain.User) bool {
	return g.PasswordSignIn() || u.Roles.Has(domain.RoleOperator)
}

// mayUsePassword is passwordWorks with the exception for linking.
func (g *Handlers) mayUsePassword(c *edge.Call, u *domain.User) bool {
	if g.passwordWorks(u) {
		return true
	}
	var until time.Time
	sealed, _ := base64.RawURLEncoding.DecodeString(g.Cookie(c, linkingCookie))
	plain, ok := g.linkingBox().Open(sealed, []byte(u.Email))
	return ok && until.UnmarshalBinary(plain) == nil && domain.WithinLifetime(c.At, until, linkingLife)
}

var (
	// errPasswordsOff also stands for a wrong password, so that it does not reveal who is an operator.
	errPasswordsOff = domain.CodeWrongPassword.Errorf("Incorrect email address or password, or this account has to " +
		"use single sign-on. Only operators can sign in with a password.")
	errPasswordSignUp = domain.Errorf(domain.Forbidden,
		"This site uses single sign-on. You cannot create an account with a password.")
)

// offerProviders completes the sign-in or sign-up page.
func (g *Handlers) offerProviders(c *edge.Call, v *web.View, in *authView) {
	in.Providers, in.PasswordsOff = g.providerLinks("login", in.Next, nil), !g.PasswordSignIn()
	if len(in.Providers) > 0 {
		v.Assets = append(v.Assets, "sso.css")
	}
	local, _ := c.Query("local")
	in.Local = in.Local || local != "" || in.Email != ""
}
