package sso

import (
	"context"
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/oidcclient"
	"ticketing/internal/secretbox"
)

// While the user is at the provider, the flow is kept in an encrypted cookie. That binds the state, the nonce and the
// PKCE verifier to the browser, and lets any node serve the callback.
const (
	flowCookie = "oidc"
	flowLife   = 15 * time.Minute
)

// purpose is why a browser goes to a provider.
type purpose string

const (
	toSignIn purpose = "sign-in"
	toLink   purpose = "link"
	toStepUp purpose = "step-up"
	toTest   purpose = "test"
)

type flow struct {
	oidcclient.Attempt
	Purpose purpose `json:"purpose"`
	Next    []byte  `json:"next"` // as bytes, because JSON would escape each & of a string
	// Session has started the flow and must finish it. It is zero for a sign-in.
	Session domain.ID `json:"session,omitzero"`
	// KeepToken says that the provider may have to be asked again. Otherwise its refresh token is not stored.
	KeepToken bool `json:"keep,omitzero"`
}

// message is the data of sso_message.html.
type message struct{ Text, Link, Button string }

func (g *Handlers) flowBox() secretbox.Box {
	return secretbox.New(g.Keys.Secret(), "ticketing OIDC flow 1")
}

func flowOwner(p *edge.OIDCProvider) []byte { return []byte(p.Name + " " + p.Issuer) }

// SignIn sends a visitor to a provider.
func (g *Handlers) SignIn(c *edge.Call) error { return g.start(c, toSignIn) }

// Reauthenticate sends a signed-in user to a provider for a fresh proof of identity.
func (g *Handlers) Reauthenticate(c *edge.Call) error { return g.start(c, toStepUp) }

// LinkForm sends a signed-in user to a provider, to link the account that they have there.
func (g *Handlers) LinkForm(c *edge.Call) error {
	if err := g.account.RequireRecentProof(c); err != nil {
		return err
	}
	return g.start(c, toLink)
}

// TestForm sends an operator to a provider, to see what it returns.
func (g *Handlers) TestForm(c *edge.Call) error { return g.start(c, toTest) }

// LinkPage asks for confirmation. Linking must not start with a GET request, which another site could cause.
func (g *Handlers) LinkPage(c *edge.Call) error {
	p, err := g.provider(c)
	if err != nil {
		return err
	}
	if err := g.account.RequireRecentProof(c); err != nil {
		return err
	}
	next, err := c.Query("next")
	if err != nil {
		return err
	}
	return g.Render(c, http.StatusOK, "sso_link.html", web.View{
		Title: "Link an account",
		Data:  struct{ Label, Next string }{p.Label, g.SafeNext(next)},
	})
}

func (g *Handlers) start(c *edge.Call, why purpose) error {
	p, err := g.provider(c)
	if err != nil {
		return err
	}
	if p.Disabled && why != toTest {
		return errNoProvider
	}
	next, err := c.Query("next")
	if err != nil {
		return err
	}
	f := &flow{
		Attempt: oidcclient.NewAttempt(g.redirectURI(c, p.Name), c.At),
		Purpose: why,
		Next:    []byte(g.SafeNext(next)),
	}
	f.Reauthenticate = why == toStepUp
	if why != toSignIn {
		f.Session = c.Caller.Session
	}
	if f.KeepToken, err = g.account.MayDecide(c.Context(), p); err != nil {
		return domain.Wrap("gateway.oidcStart", err)
	}

	f.Offline = f.KeepToken
	return g.sendToProvider(c, p, f)
}

// sendToProvider stores a flow in the browser, and sends that to the provider.
func (g *Handlers) sendToProvider(c *edge.Call, p *edge.OIDCProvider, f *flow) error {
	var address string
	err := g.call(c, p, func(ctx context.Context, client *oidcclient.Client, p oidcclient.Provider) (err error) {
		address, err = client.AuthURL(ctx, p, f.Attempt)
		return err
	})
	if err != nil {
		return g.fail(c, p, f, err)
	}
	plain, _ := json.Marshal(f) // cannot fail for this type
	sealed := g.flowBox().Seal(plain, flowOwner(p))
	g.SetCookie(c, flowCookie, base64.RawURLEncoding.EncodeToString(sealed), int(flowLife/time.Second))
	if !c.IsPost() {
		return c.SeeOther(address)
	}
	// The form-action policy would block a redirect to the provider, and any further redirect from there.
	c.Response.Header.Set("Refresh", "0; url="+address)
	return g.showMessage(c, http.StatusOK, message{fmt.Sprintf("Taking you to %s…", p.Label), address, "Continue"})
}

// call runs an exchange with a provider, leaving time for the rest of the request.
func (g *Handlers) call(c *edge.Call, p *edge.OIDCProvider,
	do func(context.Context, *oidcclient.Client, oidcclient.Provider) error) error {
	client, provider, err := g.connect(p)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(c.Context(), providerTimeout)
	defer cancel()
	return do(ctx, client, provider)
}

// takeFlow returns the browser's flow if the response belongs to it, and deletes the cookie.
func (g *Handlers) takeFlow(c *edge.Call, p *edge.OIDCProvider, state string) (f *flow, ok bool) {
	sealed, _ := base64.RawURLEncoding.DecodeString(g.Cookie(c, flowCookie))
	plain, ok := g.flowBox().Open(sealed, flowOwner(p))
	if !ok || json.Unmarshal(plain, &f) != nil || subtle.ConstantTimeCompare([]byte(f.State), []byte(state)) != 1 {
		return nil, false
	}
	g.SetCookie(c, flowCookie, "", -1)
	sameSession := f.Purpose == toSignIn || (c.Caller != nil && c.Caller.Session == f.Session)
	return f, sameSession && c.At.Sub(f.Started).Abs() < flowLife && (!p.Disabled || f.Purpose == toTest)
}

// Callback is the redirect URI.
func (g *Handlers) Callback(c *edge.Call) error {
	p, err := g.provider(c)
	if err != nil {
		return err
	}
	var state string
	var r oidcclient.Response
	for name, value := range map[string]*string{
		"state":             &state,
		"code":              &r.Code,
		"iss":               &r.Issuer,
		"error":             &r.Error,
		"error_description": &r.ErrorDescription,
	} {
		if *value, err = c.Query(name); err != nil {
			return err
		}
	}
	f, ok := g.takeFlow(c, p, state)
	if !ok {
		if f == nil {
			f = &flow{}
		}
		return g.showFailure(c, f, http.StatusBadRequest,
			"This sign-in has expired, or was started in another browser. Try again.")
	}
	if (r.Error == "invalid_scope" && f.Offline) || (r.Error != "" && f.Consent) { // this client gets no refresh token
		f.restart(c)
		return g.sendToProvider(c, p, f)
	}

	var u *oidcclient.User
	err = g.call(c, p, func(ctx context.Context, client *oidcclient.Client, p oidcclient.Provider) (err error) {
		u, err = client.Finish(ctx, p, f.Attempt, r)
		return err
	})
	if err == nil && g.needsConsent(c, f, u) {
		f.restart(c)
		f.Offline = true
		f.Consent = true
		return g.sendToProvider(c, p, f)
	}
	if err == nil {
		err = g.finish(c, p, f, u)
	}
	if err != nil {
		return g.fail(c, p, f, err)
	}
	return nil
}

// restart prepares another visit to the provider, which asks for no refresh token.
func (f *flow) restart(c *edge.Call) {
	reauthenticate := f.Reauthenticate
	f.Attempt = oidcclient.NewAttempt(f.RedirectURI, c.At)
	f.Reauthenticate = reauthenticate
}

// fail explains why a flow has failed. Only operators and the log get the provider's details.
func (g *Handlers) fail(c *edge.Call, p *edge.OIDCProvider, f *flow, err error) error {
	var status int
	var text string
	if e, ok := errors.AsType[*oidcclient.Error](err); ok {
		status, text = explain(e.Failure, p.Label)
	} else if e, ok := web.AsError(err); ok && e.Kind != domain.Internal {
		status, text = edge.StatusFor(e.Kind), edge.Sentence(err)
	} else {
		return err
	}
	g.Audit(c, slog.LevelWarn, "single sign-on failed", domain.ID{}, slog.String("provider", p.Name),
		slog.String("purpose", string(f.Purpose)), slog.String("why", err.Error()))
	if f.Purpose == toTest && c.IsOperator() {
		return g.showTest(c, status, testResult{Provider: p, RedirectURI: f.RedirectURI, Failure: err.Error()})
	}
	return g.showFailure(c, f, status, text)
}

// explain avoids 5xx statuses. Proxies replace such pages with their own, or take the node out of rotation.
func explain(failure oidcclient.Failure, provider string) (status int, text string) {
	switch failure {
	case oidcclient.Unreachable:
		return http.StatusFailedDependency, fmt.Sprintf("%s is not responding. Try again in a few minutes.", provider)
	case oidcclient.Denied:
		return http.StatusForbidden,
			fmt.Sprintf("The sign-in with %s was canceled, or your account there has no access to this site.", provider)
	case oidcclient.Stale:
		return http.StatusForbidden,
			fmt.Sprintf("%s did not confirm that you signed in again. Use another method.", provider)
	case oidcclient.Refused:
		return http.StatusFailedDependency,
			fmt.Sprintf("%s returned an error. Try again, or contact the site operator.", provider)
	}
	return http.StatusFailedDependency,
		fmt.Sprintf("The response from %s could not be verified. Try again, or contact the site operator.", provider)
}

func (g *Handlers) showFailure(c *edge.Call, f *flow, status int, text string) error {
	if c.Caller == nil {
		return g.account.ShowSignInError(c, status, string(f.Next), text)
	}
	return g.showMessage(c, status, message{text, g.SafeNext(string(f.Next)), "Go back"})
}

func (g *Handlers) showMessage(c *edge.Call, status int, m message) error {
	return g.Render(c, status, "sso_message.html", web.View{Title: "Single sign-on", Data: m})
}
