package account

import (
	"cmp"
	"net/http"
	"net/url"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// authView is the data of the sign-in and sign-up pages, and of the landing pages of emailed links.
type authView struct {
	Email, Name string
	Handle      string
	HasHandles  bool
	Next        string             // the return URL
	Token       string             // from an emailed link
	Claim       bool               // the password reset page is about an imported account
	Guest       bool               // the link confirms a guest's address for replies
	Again       bool               // a signed-in user is reauthenticating
	Kept        edge.PreservedForm // the form that was submitted before sign-in
	PasskeyForm *passkeyForm

	Providers    []providerLink
	PasswordsOff bool
	Local        bool // show the password form even so

	Invitation, Message string
	NeedsApproval       bool
	BadInvitation       bool   // the visitor came with an invitation that is not valid, and can apply without it
	Refusal             string // why the visitor cannot sign up
}

// readAuthQuery reads the query parameters of the sign-in and sign-up pages. It also reports whether the caller can
// skip the page, because they are signed in and need not reauthenticate.
func (g *Handlers) readAuthQuery(c *edge.Call) (in authView, there bool, err error) {
	next, err := c.Query("next")
	if err != nil {
		return in, false, err
	}
	again, err := c.Query("again")
	in.Next = g.SafeNext(next)
	in.Again = again != "" && c.Caller != nil
	return in, c.Caller != nil && !in.Again, err
}

func (g *Handlers) SignInPage(c *edge.Call) error {
	in, there, err := g.readAuthQuery(c)
	if err != nil {
		return err
	}
	if there {
		return c.SeeOther(in.Next)
	}
	if in.Again {
		return g.showStepUp(c, http.StatusOK, stepUpView{Next: in.Next}, nil)
	}
	return g.showSignIn(c, http.StatusOK, in, nil)
}

// showSignInWithForm asks the sender of a form to sign in or reauthenticate, and preserves the submitted values.
func (g *Handlers) showSignInWithForm(c *edge.Call, next string, kept edge.PreservedForm) error {
	if c.Caller != nil {
		return g.showStepUp(c, http.StatusUnauthorized, stepUpView{Next: next, Kept: kept}, nil)
	}
	return g.showSignIn(c, http.StatusUnauthorized, authView{Next: next, Kept: kept}, nil)
}

func (g *Handlers) showSignIn(c *edge.Call, status int, in authView, f *web.FormErrors) error {
	v := web.View{Title: "Sign in", Tab: "login", Here: in.Next, Errors: f, Data: &in}
	v.PopUp = g.popUpSite(c, in.Next)
	in.PasskeyForm = g.offerPasskeySignIn(c, &v)
	g.offerProviders(c, &v, &in)
	return g.Render(c, status, "login.html", v)
}

func (g *Handlers) SignInForm(c *edge.Call, f *edge.Form) error {
	in := authView{Email: f.Get("email"), Next: g.SafeNext(f.Get("next")), Kept: f.Preserved()}
	known, err := g.verifyCredentials(c, credentials{Email: in.Email, Password: f.Get("password")})
	if err == nil {
		err = g.CompleteSignIn(c, SignInAttempt{Known: known, Next: in.Next, Form: f})
	}
	return g.RedisplayForm(c, err, func(status int, f *web.FormErrors) error { return g.showSignIn(c, status, in, f) })
}

func (g *Handlers) SignUpPage(c *edge.Call) error {
	in, there, err := g.readAuthQuery(c)
	if err != nil {
		return err
	}
	if there {
		return c.SeeOther(in.Next)
	}
	if in.Invitation, err = c.Query("invitation"); err != nil {
		return err
	}
	in.Invitation = cmp.Or(in.Invitation, g.Cookie(c, invitationCookie))
	return g.showSignUp(c, http.StatusOK, in, nil)
}

func (g *Handlers) showSignUp(c *edge.Call, status int, in authView, f *web.FormErrors) error {
	v := web.View{Title: "Create an account", Tab: "signup", Here: in.Next, Errors: f, Data: &in}
	v.PopUp = g.popUpSite(c, in.Next)
	in.HasHandles = v.PopUp == ""
	v.Assets = []string{"challenge.js"}
	invitation, err := g.checkMode(c, in.Invitation)
	invited := invitation.Uses < invitation.MaxUses
	switch mode := g.SignUpSettings().Mode(); {
	case err != nil && domain.KindOf(err) != domain.Forbidden:
		return err
	case invited:
		in.Invitation = g.invitationToken(invitation.ID)
		g.SetCookie(c, invitationCookie, in.Invitation, int(time.Hour/time.Second))
	case mode.Restricted():
		in.Refusal = edge.Sentence(cmp.Or(err, errBadInvitation))
		v.Errors = nil
	default:
		in.NeedsApproval = mode == domain.SignUpsApproval
		in.Invitation, in.BadInvitation = "", in.Invitation != "" && in.NeedsApproval
	}
	g.offerProviders(c, &v, &in)
	return g.Render(c, status, "signup.html", v)
}

func (g *Handlers) SignUpForm(c *edge.Call, f *edge.Form) error {
	in := authView{Email: f.Get("email"), Name: f.Get("name"), Next: g.SafeNext(f.Get("next"))}
	account := newAccount{credentials: credentials{Email: in.Email, Password: f.Get("password")}, Name: in.Name}
	in.Handle = f.Get("handle")
	account.Handle = typedHandle(f)
	in.Invitation = f.Get("invitation")
	in.Message = f.Get("message")
	account.applicant = applicant{Invitation: in.Invitation, Message: in.Message, Solution: f.Get("altcha")}
	known, err := g.register(c, account)
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showSignUp(c, status, in, f)
		})
	}
	if in.Invitation != "" {
		g.SetCookie(c, invitationCookie, "", -1)
	}
	if known.User.ID.IsZero() {
		g.keepNext(c, in.Next)
		return g.showMessage(c, "Check your email", g.signUpEmailedText())
	}
	g.WriteCookie(c, g.PreSessionCookieName(), "", -1)
	if known.User.SignUpReview.State != "" { // every page says so
		return c.SeeOther(in.Next)
	}
	return web.RedirectWithFlash(c, in.Next, "welcome")
}

func (g *Handlers) SignOutForm(c *edge.Call) error {
	if err := g.endCurrentSession(c); err != nil {
		return err
	}
	return web.RedirectWithFlash(c, "/", "signed-out")
}

// nextCookie carries the destination of a sign-up or password reset across the visit to the mailbox.
const nextCookie = "next"

func (g *Handlers) keepNext(c *edge.Call, next string) {
	if next != edge.Home {
		g.SetCookie(c, nextCookie, url.QueryEscape(next), int(time.Hour/time.Second))
	}
}

// resumeAt returns the sign-in page that leads to the destination that keepNext saved, or otherwise if there is none.
func (g *Handlers) resumeAt(c *edge.Call, otherwise string) string {
	next, _ := url.QueryUnescape(g.Cookie(c, nextCookie))
	if next == "" {
		return otherwise
	}
	g.SetCookie(c, nextCookie, "", -1)
	return "/login?next=" + url.QueryEscape(g.SafeNext(next))
}

// showMessage renders a page with only a title and a message.
func (g *Handlers) showMessage(c *edge.Call, title, text string) error {
	return g.Render(c, http.StatusOK, "message.html", web.View{Title: title, Data: text})
}

// readLinkToken returns a view with the token from the request's query.
func readLinkToken(c *edge.Call) (authView, error) {
	token, err := c.Query("token")
	return authView{Token: token}, err
}

// ResetPage asks for an email address or, if the URL has a reset token, for a new password.
func (g *Handlers) ResetPage(c *edge.Call) error {
	in, err := readLinkToken(c)
	if err != nil {
		return err
	}
	next, err := c.Query("next")
	if err != nil {
		return err
	}
	in.Next = g.SafeNext(next)
	in.Claim = c.QueryArgs().Has("claim") || g.isClaimLink(c, in.Token)
	if in.Token == "" && !g.CanMail() {
		return g.showMessage(c, "Reset your password", noMailText)
	}
	return g.showReset(c, http.StatusOK, in, nil)
}

func (g *Handlers) showReset(c *edge.Call, status int, in authView, f *web.FormErrors) error {
	title := "Reset your password"
	if in.Claim {
		title = "Claim your account"
	}
	return g.Render(c, status, "reset.html", web.View{
		Title:  title,
		Here:   in.Next,
		Errors: f,
		Data:   &in,
		PopUp:  g.popUpSite(c, in.Next),
	})
}

func (g *Handlers) ResetForm(c *edge.Call, f *edge.Form) error {
	in := authView{Email: f.Get("email"), Token: f.Get("token"), Next: g.SafeNext(f.Get("next"))}
	in.Claim = f.Get("claim") != ""
	if in.Token == "" {
		if err := g.requestReset(c, in.Email); err != nil {
			return g.RedisplayForm(c, err, func(status int,
				f *web.FormErrors) error {
				return g.showReset(c, status, in, f)
			})
		}
		g.keepNext(c, in.Next)
		return g.showMessage(c, "Check your email", g.resetText())
	}
	if _, err := g.resetPassword(c, in.Token, f.Get("password")); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showReset(c, status, in, f)
		})
	}
	if in.Claim {
		return web.RedirectWithFlash(c, g.resumeAt(c, "/login"), "account-claimed")
	}
	return web.RedirectWithFlash(c, g.resumeAt(c, "/login"), "reset")
}

// VerifyPage shows a confirmation button instead of verifying at once, so that email link scanners do not consume the
// token.
func (g *Handlers) VerifyPage(c *edge.Call) error {
	in, err := readLinkToken(c)
	if err != nil {
		return err
	}
	if isGuestToken(in.Token) {
		return g.showGuestConfirmation(c, in)
	}
	return g.showVerify(c, http.StatusOK, in, nil)
}

func (g *Handlers) showVerify(c *edge.Call, status int, in authView, f *web.FormErrors) error {
	return g.Render(c, status, "verify.html", web.View{Title: "Confirm your email address", Errors: f, Data: &in})
}

func (g *Handlers) VerifyForm(c *edge.Call, f *edge.Form) error {
	in := authView{Token: f.Get("token")}
	if isGuestToken(in.Token) {
		return g.confirmGuestEmail(c, in.Token)
	}
	if _, err := g.verifyEmail(c, in.Token); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showVerify(c, status, in, f)
		})
	}
	return web.RedirectWithFlash(c, g.resumeAt(c, edge.Home), "verified")
}

func (g *Handlers) SetupPage(c *edge.Call) error {
	in, err := readLinkToken(c)
	if err != nil {
		return err
	}
	if !g.setupOpen(in.Token) {
		return errSetup
	}
	return g.showSetup(c, http.StatusOK, in, nil)
}

func (g *Handlers) showSetup(c *edge.Call, status int, in authView, f *web.FormErrors) error {
	return g.Render(c, status, "setup.html", web.View{Title: "Create the first operator account", Errors: f, Data: &in})
}

func (g *Handlers) SetupForm(c *edge.Call, f *edge.Form) error {
	in := authView{Email: f.Get("email"), Name: f.Get("name"), Token: f.Get("token")}
	account := newAccount{credentials: credentials{Email: in.Email, Password: f.Get("password")}, Name: in.Name}
	if _, err := g.claimSetup(c, in.Token, account); err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showSetup(c, status, in, f)
		})
	}
	g.WriteCookie(c, g.PreSessionCookieName(), "", -1)
	return web.RedirectWithFlash(c, "/admin", "welcome")
}

// accountView is the data of the caller's account page.
type accountView struct {
	Email    string
	Name     string
	Verified bool
	CanMail  bool
	Since    time.Time
	Sessions []api.Session
	// Suspension is the user's active suspension, or nil.
	Suspension *api.Suspension
	// WantedName is a display name that awaits review.
	WantedName string
	Renamed    bool // by a moderator
	// AskPassword means that sensitive forms have a password field. Otherwise they use the step-up page.
	HasPassword, AskPassword bool
	// Managed means that the account signs in only through an SSO app.
	Managed bool
	Methods *methodsView
	// KeepsImages means that the account's posts and comments keep their images if it is deleted.
	KeepsImages bool

	Handle      string
	TypedHandle string // in a form that was refused
	Muted       []domain.Author
}

func (g *Handlers) AccountPage(c *edge.Call) error {
	return g.showAccount(c, http.StatusOK, c.Caller.Name, nil)
}

func (g *Handlers) showAccount(c *edge.Call, status int, name string, f *web.FormErrors) error {
	return g.renderAccount(c, status, accountView{Name: name}, f)
}

// renderAccount completes a view that has the values of the forms.
func (g *Handlers) renderAccount(c *edge.Call, status int, out accountView, f *web.FormErrors) (err error) {
	if out.Sessions, err = g.SessionsOf(c); err != nil {
		return err
	}
	if out.Muted, err = g.MutedAuthors(c); err != nil {
		return err
	}
	out.Email = c.Caller.Email
	out.Verified = c.Caller.Verified
	out.CanMail = g.CanMail()
	out.Since = c.Caller.User.Time()
	us, err := g.Services.Users.Session(c.Context(), c.Caller.User, c.Caller.Session)
	if err != nil {
		return domain.Wrap("gateway.showAccount", err)
	}
	if out.Methods, err = g.signInMethods(c); err != nil {
		return err
	}
	u := us.User
	known, err := g.ownCredentials(c)
	if err != nil {
		return err
	}
	if out.HasPassword = known.PasswordHash != ""; !out.HasPassword && !HasMailbox(out.Email) {
		out.Email = ""
	}
	out.AskPassword = out.HasPassword && !isConfirmed(c, &us, &known)
	out.KeepsImages = g.HasFormat(domain.Format12)
	out.Managed = !out.HasPassword && u.Methods == 0
	out.Handle = u.Handle
	out.WantedName = u.Wish.Name
	out.Renamed = u.Renamed
	out.Suspension = SuspensionOf(&u, c.At)
	return g.Render(c, status, "account.html", web.View{
		Title:  "Your account",
		Tab:    "dashboard",
		Errors: f,
		Data:   &out,
		Assets: []string{"account.css"},
	})
}

// accountForm finishes a form of the account page. It shows the page again after an input error, and redirects with the
// message done on success.
func (g *Handlers) accountForm(c *edge.Call, name string, err error, done string) error {
	if err != nil {
		return g.RedisplayForm(c, err, func(status int,
			f *web.FormErrors) error {
			return g.showAccount(c, status, name, f)
		})
	}
	return web.RedirectWithFlash(c, "/account", done)
}

func (g *Handlers) NameForm(c *edge.Call) error {
	f, meta, err := web.CommandForm(c)
	if err != nil {
		return err
	}
	u, err := g.rename(c, meta, f.Get("name"))
	if err == nil && u.Wish.Name != "" {
		return web.RedirectWithFlash(c, "/account", "name-waits")
	}
	return g.accountForm(c, f.Get("name"), err, "name")
}

func (g *Handlers) PasswordForm(c *edge.Call, f *edge.Form) error {
	_, _, err := g.changePassword(c, f.Get("current"), f.Get("new"))
	return g.accountForm(c, c.Caller.Name, err, "password")
}

func (g *Handlers) SendLinkForm(c *edge.Call) error {
	return g.accountForm(c, c.Caller.Name, g.resendVerification(c), "sent")
}

// EndSessionForm revokes one of the caller's sessions, all of them, or all but the current one.
func (g *Handlers) EndSessionForm(c *edge.Call, f *edge.Form) (err error) {
	switch which := f.Get("session"); which {
	case "others":
		err = g.revokeOthers(c)
	case "all":
		if err = g.revokeAll(c); err == nil {
			return web.RedirectWithFlash(c, "/login", "ended-all")
		}
	default:
		var id domain.ID
		if id, err = domain.ParseID(which); err != nil {
			return edge.NotFound()
		}
		err = g.revokeOne(c, id)
	}
	return g.accountForm(c, c.Caller.Name, err, "ended")
}

func (g *Handlers) RemoveAccountForm(c *edge.Call, f *edge.Form) error {
	if err := g.removeOwnAccount(c, deletionProof{ownerProof: ownerProof{Password: f.Get("password")}}); err != nil {
		return g.accountForm(c, c.Caller.Name, err, "")
	}
	return web.RedirectWithFlash(c, "/", "removed")
}
