package account

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"net/url"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// passkeyField is the form field into which passkeys.js puts the authenticator's response.
const passkeyField = "passkey"

// passkeyForm is the data of the templates passkey-form and passkey-unavailable.
type passkeyForm struct {
	Action   string
	Options  string // JSON for the browser; empty if passkeys cannot work at this address
	Autofill bool
	// Elsewhere is an address of this page at which passkeys do work, if Options is empty and one is known.
	Elsewhere string
}

// ceremonyOf returns the ceremony of the form with the given CSRF token. The edge has checked the request's host.
func (g *Handlers) ceremonyOf(c *edge.Call, token string) ceremony {
	origin := g.Origin(c)
	return ceremony{
		origin: origin,
		host:   relyingPartyID(origin),
		token:  token,
		now:    c.At,
		key:    edge.Derive(g.Keys.Secret(), "ticketing passkey challenge 1"),
	}
}

// newPasskeyForm prepares a page for a ceremony. It fixes the page's CSRF token, to which the challenge is bound.
func (g *Handlers) newPasskeyForm(c *edge.Call, v *web.View, action string,
	options func(ceremony) string) *passkeyForm {
	v.Token = g.FormToken(c)
	y := g.ceremonyOf(c, v.Token)
	if y.host == "" {
		return &passkeyForm{Elsewhere: g.namedOrigin(c)}
	}
	v.Assets = append(v.Assets, "passkeys.js")
	return &passkeyForm{Action: action, Options: options(y)}
}

// namedOrigin returns an origin of this server that has a host name, for a request that came to an IP address.
func (g *Handlers) namedOrigin(c *edge.Call) string {
	if relyingPartyID(g.Home()) != "" {
		return g.Home()
	}
	u, err := url.Parse(g.Origin(c))
	if err != nil {
		return ""
	}
	if ip, err := netip.ParseAddr(u.Hostname()); err != nil || !ip.IsLoopback() {
		return ""
	}
	return u.Scheme + "://" + strings.TrimSuffix(net.JoinHostPort("localhost", u.Port()), ":")
}

// offerPasskeySignIn returns the form with which anyone signs in without a password, or nil.
func (g *Handlers) offerPasskeySignIn(c *edge.Call, v *web.View) *passkeyForm {
	form := g.newPasskeyForm(c, v, "/login/passkey", func(y ceremony) string { return y.requestOptions(nil) })
	form.Autofill = true
	return form
}

// offerOwnPasskeys returns the form with which a known user presents a passkey, or nil if the account has none.
func (g *Handlers) offerOwnPasskeys(c *edge.Call, v *web.View, u *domain.User, action string) (*passkeyForm, error) {
	if !u.Methods.Has(domain.AuthPasskey) {
		return nil, nil
	}
	own, err := g.Services.Passkeys.Passkeys(c.Context(), u.ID)
	if err != nil {
		return nil, domain.Wrap("gateway.offerOwnPasskeys", err)
	}
	return g.newPasskeyForm(c, v, action, func(y ceremony) string { return y.requestOptions(own) }), nil
}

// usePasskey verifies the assertion in a form, uses up its challenge, and returns the passkey's owner. If user is not
// zero, the passkey must be that user's.
func (g *Handlers) usePasskey(c *edge.Call, f *edge.Form, user domain.ID) (_ domain.User, err error) {
	defer func() { g.logPasskeyRefusal(c, user, err) }()
	y := g.ceremonyOf(c, f.Get("csrf_token"))
	a, err := y.parseAssertion(f.Get(passkeyField))
	if err != nil {
		return domain.User{}, err
	}
	alone := user.IsZero()
	if alone {
		user = a.user
	}
	own, err := g.Services.Passkeys.Passkeys(c.Context(), user)
	if err != nil {
		return domain.User{}, domain.Wrap("gateway.usePasskey", err)
	}
	var used domain.PasskeyChanged
	cmd := domain.ChangePasskey{Meta: c.FreshMeta(), User: user, Challenge: a.challenge, Alone: alone}
	if cmd.Passkey, err = y.verifyAssertion(a, user, own); err == nil {
		used, err = g.Services.Passkeys.UsePasskey(c.Context(), cmd)
	}
	return used.User, domain.Wrap("gateway.usePasskey", err)
}

// logPasskeyRefusal records why a response was refused. err may be nil.
func (g *Handlers) logPasskeyRefusal(c *edge.Call, user domain.ID, err error) {
	if err == nil || domain.KindOf(err) == domain.Unavailable {
		return
	}
	why := edge.Sentence(err)
	for cause := err; cause != nil; cause = errors.Unwrap(cause) {
		if _, ours := cause.(*domain.Error); !ours {
			why = fmt.Sprintf("%.300s", cause) // it may quote the response
			break
		}
	}
	g.Audit(c, slog.LevelWarn, "passkey refused", user, slog.String("why", why))
}

// PasskeySignInForm signs in with a passkey alone.
func (g *Handlers) PasskeySignInForm(c *edge.Call, f *edge.Form) error {
	page := authView{Next: g.SafeNext(f.Get("next")), Kept: f.Preserved()}
	u, err := g.usePasskey(c, f, domain.ID{})
	if err == nil && u.Disabled {
		g.Audit(c, slog.LevelWarn, "sign-in to a disabled account", u.ID)
		err = domain.CodeAccountDisabled.Errorf("This account has been disabled. Contact the site operator.")
	}
	if err == nil {
		err = g.CompleteSignIn(c, SignInAttempt{
			Known:   domain.Credentials{User: u},
			Methods: domain.AuthPasskey,
			Next:    page.Next,
			Form:    f,
		})
	}
	return g.RedisplayForm(c, err, func(status int,
		f *web.FormErrors) error {
		return g.showSignIn(c, status, page, f)
	})
}

// PasskeySecondStepForm completes a sign-in with a passkey as its second factor.
func (g *Handlers) PasskeySecondStepForm(c *edge.Call) error {
	return g.finishSecondStep(c, func(in *SignInAttempt) error {
		in.Methods |= domain.AuthPasskey
		_, err := g.usePasskey(c, in.Form, in.Known.User.ID)
		return err
	})
}
