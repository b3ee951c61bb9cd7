package account

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/url"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/secretbox"
)

// Between the two steps of a browser's sign-in, the result of the first step is kept in an encrypted cookie, so that
// any node can serve the second.
const (
	secondStepPath = "/login/verify"
	pendingCookie  = "signin"
	pendingLife    = 10 * time.Minute
)

var errSignInExpired = domain.Errorf(domain.Conflict, "Your sign-in has expired. Sign in again.")

// A SignInAttempt is a sign-in whose first factor has been verified.
type SignInAttempt struct {
	// Known.PasswordHash is set only if the password was checked.
	Known domain.Credentials
	// Methods are those that the caller has verified besides the password, such as [domain.AuthOIDC].
	Methods domain.AuthMethods
	// AuthTime is set if an identity provider has vouched for an earlier sign-in, which is then no recent proof.
	AuthTime time.Time
	// ProviderSession is as in [domain.Session].
	ProviderSession string
	// Code is the TOTP or recovery code that the user has entered, if any.
	Code string
	// Next is the local address to continue at. Form, if not nil, may carry a preserved form, which is resumed instead.
	Next string
	Form *edge.Form
}

// CompleteSignIn responds to every page request that has passed a first factor. It starts the session and redirects to
// in.Next, or asks for the second factor. The caller shows any error.
func (g *Handlers) CompleteSignIn(c *edge.Call, in SignInAttempt) error {
	page := secondStep{Next: g.SafeNext(in.Next)}
	if in.Form != nil {
		page.Kept = in.Form.Preserved()
	}
	us, err := g.OpenSession(c, in)
	if hasCode(err, domain.CodeSecondFactorRequired) {
		g.keepPending(c, in)
		if page.Kept != "" { // a redirect would lose the form
			return g.showSecondStep(c, http.StatusOK, in.Known.User.ID, page, nil)
		}
		return c.SeeOther(secondStepPath + "?next=" + url.QueryEscape(page.Next))
	} else if err != nil {
		return err
	}
	g.WriteCookie(c, g.PreSessionCookieName(), "", -1)
	if g.Cookie(c, pendingCookie) != "" {
		g.SetCookie(c, pendingCookie, "", -1)
	}
	if page.Kept != "" {
		return g.resume(c, us, page.Kept, page.Next)
	}
	if isRecoveryCode(in.Code) {
		return web.RedirectWithFlash(c, page.Next, "recovery-used")
	}
	return c.SeeOther(page.Next)
}

// OpenSession starts a browser's session and sets its cookie, without writing a response. It fails with
// [domain.CodeSecondFactorRequired] if the account has a second factor that the attempt lacks.
func (g *Handlers) OpenSession(c *edge.Call, in SignInAttempt) (us domain.UserSession, err error) {
	start := g.Starting(c, in.Known)
	start.Methods = in.Methods
	start.AuthTime = in.AuthTime
	start.ProviderSession = in.ProviderSession
	if start.SecondFactor, err = g.signInCode(c, in.Known.User, in.Code); err != nil {
		return us, err
	}
	fresh := !g.HasDeviceCookie(c, in.Known.User.Email)
	us, err = g.StartSessionWith(c, start)
	g.reportCode(c, in.Known.User, start.SecondFactor, err)
	if err != nil {
		return us, err
	}
	if fresh {
		g.notifyNewSignIn(c, us.User)
	}
	g.Audit(c, slog.LevelInfo, "signed in", us.User.ID, edge.SessionAttr(us.Session.ID))
	return us, nil
}

func hasCode(err error, code domain.Code) bool {
	e, ok := web.AsError(err)
	return ok && e.Code == code
}

// pendingSignIn is the content of pendingCookie.
type pendingSignIn struct {
	User    domain.ID
	Methods domain.AuthMethods
	// Password is the SHA-256 of the password hash that was checked, so that a password change voids the cookie.
	Password []byte
	Until    time.Time

	ProviderSession string `json:",omitempty"`
}

func (g *Handlers) pendingBox() secretbox.Box {
	return secretbox.New(g.Keys.Secret(), "ticketing pending sign-in 1")
}

func (g *Handlers) keepPending(c *edge.Call, in SignInAttempt) {
	p := pendingSignIn{User: in.Known.User.ID, Methods: in.Methods, Until: c.At.Add(pendingLife)}
	p.ProviderSession = in.ProviderSession
	if in.Known.PasswordHash != "" {
		sum := sha256.Sum256([]byte(in.Known.PasswordHash))
		p.Password = sum[:]
	}
	plain, _ := json.Marshal(&p) // cannot fail for this type
	g.SetCookie(c, pendingCookie, base64.RawURLEncoding.EncodeToString(g.pendingBox().Seal(plain, nil)),
		int(pendingLife/time.Second))
}

// PendingSignIn returns the browser's sign-in that is waiting for its second factor, without Next and Form. It is
// Conflict if there is none.
func (g *Handlers) PendingSignIn(c *edge.Call) (in SignInAttempt, err error) {
	var p pendingSignIn
	sealed, _ := base64.RawURLEncoding.DecodeString(g.Cookie(c, pendingCookie))
	plain, ok := g.pendingBox().Open(sealed, nil)
	if !ok || json.Unmarshal(plain, &p) != nil || !domain.WithinLifetime(c.At, p.Until, pendingLife) {
		return in, errSignInExpired
	}
	in.Methods = p.Methods
	in.ProviderSession = p.ProviderSession
	if in.Known.User, err = g.Services.Users.User(c.Context(), p.User); err != nil || p.Password == nil {
		return in, domain.Wrap("gateway.PendingSignIn", err)
	}
	in.Known, err = g.Services.Users.Credentials(c.Context(), in.Known.User.Email)
	if err != nil && domain.KindOf(err) != domain.NotFound {
		return in, domain.Wrap("gateway.PendingSignIn", err)
	}
	if sum := sha256.Sum256([]byte(in.Known.PasswordHash)); string(sum[:]) != string(p.Password) {
		return SignInAttempt{}, errSignInExpired
	}
	return in, nil
}

// secondStep is the data of second_step.html.
type secondStep struct {
	Next string
	Kept edge.PreservedForm

	TOTP, TOTPLost bool
	PasskeyForm    *passkeyForm
}

// SecondStepPage asks for the second factor.
func (g *Handlers) SecondStepPage(c *edge.Call) error {
	next, err := c.Query("next")
	if err != nil {
		return err
	}
	page := secondStep{Next: g.SafeNext(next)}
	in, err := g.PendingSignIn(c)
	switch {
	case err == nil:
		return g.showSecondStep(c, http.StatusOK, in.Known.User.ID, page, nil)
	case c.Caller != nil: // went back after signing in
		return c.SeeOther(page.Next)
	}
	return g.restartSignIn(c, page, err)
}

// restartSignIn shows the first step again, with the reason.
func (g *Handlers) restartSignIn(c *edge.Call, page secondStep, err error) error {
	return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
		return g.showSignIn(c, status, authView{Next: page.Next, Kept: page.Kept}, faults)
	})
}

// SecondStepForm completes a sign-in with a TOTP or recovery code.
func (g *Handlers) SecondStepForm(c *edge.Call) error {
	return g.finishSecondStep(c, func(in *SignInAttempt) error {
		if in.Code = in.Form.Get("code"); in.Code == "" {
			return errCodeMissing
		}
		return nil
	})
}

// finishSecondStep serves a form of the second-step page. prove adds the second factor to the pending sign-in.
func (g *Handlers) finishSecondStep(c *edge.Call, prove func(*SignInAttempt) error) error {
	f, err := c.Form()
	if err != nil {
		return err
	}
	page := secondStep{Next: g.SafeNext(f.Get("next")), Kept: f.Preserved()}
	in, err := g.PendingSignIn(c)
	if err != nil {
		return g.restartSignIn(c, page, err)
	}
	in.Next = page.Next
	in.Form = f
	if err = prove(&in); err == nil {
		err = g.CompleteSignIn(c, in)
	}
	return g.RedisplayForm(c, asFieldError(err), func(status int, faults *web.FormErrors) error {
		return g.showSecondStep(c, status, in.Known.User.ID, page, faults)
	})
}

func (g *Handlers) showSecondStep(c *edge.Call, status int, user domain.ID, page secondStep,
	faults *web.FormErrors) error {
	f, err := g.FactorsOf(c, user)
	if err != nil {
		return err
	}
	page.TOTP, page.TOTPLost = len(f.TOTP) > 0, f.TOTPLost()
	v := web.View{Title: "Two-factor authentication", Tab: "login", Here: page.Next, Errors: faults, Data: &page}
	v.PopUp = g.popUpSite(c, page.Next)
	if page.PasskeyForm, err = g.offerOwnPasskeys(c, &v, &f.User, secondStepPath+"/passkey"); err != nil {
		return err
	}
	return g.Render(c, status, "second_step.html", v)
}
