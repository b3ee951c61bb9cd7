package account

import (
	"log/slog"
	"net/http"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Sensitive actions need a fresh proof of identity, by any of the account's methods. If the account has a second
// factor, the session must also have passed one, so that a session from before the enrollment cannot undo it.

// ownerProof is the proof that a request carries in its body. All fields are optional.
type ownerProof = api.FactorProof

var (
	errSecondFactorProof = domain.CodeSecondFactorRequired.Errorf(
		"This account uses two-factor authentication. Enter a code from your authenticator app or a recovery code.")
	errAppSession = domain.Errorf(domain.Forbidden,
		"You are signed in through another site. Sign in here directly to change your sign-in methods.")
)

// ownFactors returns how the caller's account signs in, also before the cluster has second factors.
func (g *Handlers) ownFactors(c *edge.Call) (domain.Factors, error) {
	return g.FactorsOf(c, c.Caller.User)
}

// lacksSecondFactor reports whether the account has a second factor that the caller's session has not passed.
func lacksSecondFactor(c *edge.Call, u *domain.User) bool {
	return u.Methods.MultiFactor() && !c.Caller.Methods.MultiFactor()
}

// RequireRecentProof returns [edge.ErrProofNeeded] unless the caller has signed in or reauthenticated recently.
func (g *Handlers) RequireRecentProof(c *edge.Call) error {
	if c.Caller.ByApp() {
		return errAppSession
	}
	us, err := g.Services.Users.Session(c.Context(), c.Caller.User, c.Caller.Session)
	if err == nil && !isRecent(c, &us) {
		return edge.ErrProofNeeded
	}
	return domain.Wrap("gateway.RequireRecentProof", err)
}

func isRecent(c *edge.Call, us *domain.UserSession) bool {
	return c.At.Sub(us.Session.Proven()).Abs() <= edge.ProofLife && us.Session.App.IsZero() &&
		(us.Session.Methods.MultiFactor() || !us.User.Methods.MultiFactor())
}

// isConfirmed reports whether the session may omit the password where a request normally carries it. A recent sign-in
// is enough only if the account has no password.
func isConfirmed(c *edge.Call, us *domain.UserSession, known *domain.Credentials) bool {
	return isRecent(c, us) && (us.Session.Reauthenticated || known.PasswordHash == "")
}

// confirmOwner checks the proof of a sensitive request, and returns the account's credentials. The hash is empty if the
// account has no password. A wrong password is an error in the given field.
func (g *Handlers) confirmOwner(c *edge.Call, field string, proof ownerProof) (domain.Credentials, error) {
	known, err := g.ownCredentials(c)
	if err != nil {
		return known, err
	}
	us, err := g.Services.Users.Session(c.Context(), c.Caller.User, c.Caller.Session)
	if err != nil {
		return known, domain.Wrap("gateway.confirmOwner", err)
	}
	known.User = us.User
	if proof == (ownerProof{}) && !c.Caller.ByApp() && (known.PasswordHash != "" || us.User.Methods != 0) {
		if isConfirmed(c, &us, &known) {
			return known, nil
		}
		hasNoField := c.Route.Page && c.Sent != nil && !c.Sent.Values.Has(field)
		if known.PasswordHash == "" || hasNoField {
			return known, edge.ErrProofNeeded
		}
	}
	if proof.Password != "" || proof.Code == "" { // first, so that a wrong password does not use up the code
		if err := g.verifyPassword(c, field, known.PasswordHash, proof.Password); err != nil {
			return known, err
		}
	}
	if proof.Code != "" {
		return known, g.verifyCode(c, proof.Code)
	}
	if us.User.Methods.MultiFactor() && !us.Session.Methods.MultiFactor() {
		return known, errSecondFactorProof
	}
	return known, nil
}

// StepUp replaces the browser's session after the caller has verified another proof by the given methods.
func (g *Handlers) StepUp(c *edge.Call, methods domain.AuthMethods) error {
	_, _, err := g.stepUp(c, methods, ownerProof{})
	return err
}

// stepUp checks the proof, unless methods are already verified, and replaces the session with one that inherits its
// methods. A new session, rather than an upgraded one, leaves a stolen copy of the old token worthless. refresh is set
// for a bearer token's session.
func (g *Handlers) stepUp(c *edge.Call, methods domain.AuthMethods, proof ownerProof) (
	us domain.UserSession, refresh refreshToken, err error) {
	known, code, err := g.readProof(c, methods, proof)
	if err != nil {
		return us, refresh, err
	}
	start := g.Starting(c, known)
	if c.Use == edge.ForAPI {
		start, refresh = g.newClientSession(c, known)
	}
	start.Parent = c.Caller.Session
	start.Methods = methods
	start.SecondFactor = code
	start.Reauthenticated = true
	if c.Use != edge.ForAPI {
		us, err = g.StartSessionWith(c, start)
	} else if us, err = g.CreateSession(c, start); err == nil {
		_ = g.TerminateSession(c, c.Caller) // the client needs its new tokens even if the old session has to expire by itself
	}
	g.reportCode(c, known.User, code, err)
	if err != nil {
		return us, refresh, asFieldError(domain.Wrap("gateway.stepUp", err))
	}
	g.Audit(c, slog.LevelInfo, "reauthenticated", us.User.ID, edge.SessionAttr(us.Session.ID))
	return us, refresh, nil
}

// readProof checks a proof's password, and prepares its code. The returned hash is set only if it was checked.
func (g *Handlers) readProof(c *edge.Call, methods domain.AuthMethods, proof ownerProof) (
	known domain.Credentials, code *domain.FactorCode, err error) {
	if c.Caller.ByApp() {
		return known, nil, errAppSession
	}
	if proof.Password != "" || (proof.Code == "" && methods == 0) {
		if known, err = g.ownCredentials(c); err == nil {
			err = g.verifyPassword(c, "password", known.PasswordHash, proof.Password)
		}
	}
	known.User.ID = c.Caller.User
	known.User.Email = c.Caller.Email
	if err == nil && proof.Code != "" {
		code, err = g.readCode(c, c.Caller.User, proof.Code)
	}
	return known, code, asFieldError(err)
}

// Reauthenticate is the API's step-up. Like a password change, it returns a new cookie or new tokens.
func (g *Handlers) Reauthenticate(c *edge.Call) error {
	var proof ownerProof
	if err := c.JSON(&proof); err != nil {
		return err
	}
	us, refresh, err := g.stepUp(c, 0, proof)
	if err != nil {
		return err
	}
	return g.replyNewSession(c, us, refresh)
}

// stepUpView is the data of reauthenticate.html.
type stepUpView struct {
	Next  string
	Kept  edge.PreservedForm
	Email string
	// Proven means that the user only has to confirm the preserved form.
	Proven bool
	// SecondFactor means that only a second factor will do.
	SecondFactor         bool
	Password, TOTP, Code bool // which forms to show
	PasskeyForm          *passkeyForm
	Providers            []providerLink
}

func (g *Handlers) showStepUp(c *edge.Call, status int, page stepUpView, faults *web.FormErrors) error {
	f, err := g.ownFactors(c)
	if err != nil {
		return err
	}
	page.Email, page.SecondFactor = c.Caller.Email, lacksSecondFactor(c, &f.User)
	// An account without any method gets the password form too, which links to the password reset.
	page.Password = (f.HasPassword || f.User.Methods == 0) && !page.SecondFactor
	page.TOTP = len(f.TOTP) > 0
	page.Code = page.TOTP || f.RecoveryCodes > 0
	v := web.View{Title: "Confirm your identity", Here: page.Next, Errors: faults, Data: &page}
	if page.PasskeyForm, err = g.offerOwnPasskeys(c, &v, &f.User, "/login/confirm"); err != nil {
		return err
	}
	if page.Providers, err = g.stepUpProviders(c, &f.User, page.Next); err != nil {
		return err
	} else if len(page.Providers) > 0 {
		v.Assets = append(v.Assets, "sso.css")
	}
	if page.Kept != "" {
		v.Assets = append(v.Assets, "reauthenticate.js")
	}
	return g.Render(c, status, "reauthenticate.html", v)
}

// resume continues with a preserved form once the user has proven their identity.
func (g *Handlers) resume(c *edge.Call, us domain.UserSession, kept edge.PreservedForm, next string) error {
	unconfirmed, err := g.Resume(c, us, kept)
	if err != nil || unconfirmed == "" {
		return err
	}
	return g.Render(c, http.StatusOK, "reauthenticate.html", web.View{
		Title: "Submit your form",
		Here:  next,
		Data:  &stepUpView{Next: next, Kept: unconfirmed, Proven: true},
	})
}

// ReauthenticateForm serves all forms of the step-up page.
func (g *Handlers) ReauthenticateForm(c *edge.Call, f *edge.Form) (err error) {
	page := stepUpView{Next: g.SafeNext(f.Get("next")), Kept: f.Preserved()}
	if c.Caller == nil || c.Use != edge.ForBrowser {
		return g.showSignIn(c, http.StatusUnauthorized, authView{Next: page.Next, Kept: page.Kept}, nil)
	}
	var methods domain.AuthMethods
	if f.Values.Has(passkeyField) {
		methods = domain.AuthPasskey
		_, err = g.usePasskey(c, f, c.Caller.User)
	}
	var us domain.UserSession
	if err == nil {
		us, _, err = g.stepUp(c, methods, ownerProof{Password: f.Get("password"), Code: f.Get("code")})
	}
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showStepUp(c, status, page, f)
		})
	}
	g.WriteCookie(c, g.PreSessionCookieName(), "", -1)
	if page.Kept != "" {
		return g.resume(c, us, page.Kept, page.Next)
	}
	return c.SeeOther(page.Next)
}
