package edge

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// Access is the minimum authorization that a route requires.
type Access uint8

const (
	Open      Access = iota // credentials are ignored
	Anyone                  // with or without a session
	User                    // any authenticated caller
	Moderator               // a moderator or an operator
	Operator
)

func (a Access) grants(r domain.Roles) bool {
	switch a {
	case Moderator:
		return r.Moderates()
	case Operator:
		return r.Has(domain.RoleOperator)
	}
	return true
}

// ProofLife is how long after a sign-in or reauthentication a session may take sensitive actions. It limits what
// someone can do at an unlocked screen.
const ProofLife = 15 * time.Minute

// ErrProofNeeded asks the user to reauthenticate. A browser is sent to the page for that, and back.
var ErrProofNeeded = domain.CodeProofNeeded.Errorf("Sign in again or confirm your identity to continue.")

// cookieName returns the name of the session cookie. The __Host- prefix makes browsers require Secure, no Domain, and
// Path=/.
func (g *Edge) cookieName() string {
	if g.Config.Dev {
		return "session"
	}
	return "__Host-session"
}

// presented returns a request's credential: the bearer token if there is one, otherwise the session cookie, otherwise
// an empty token. A repeated header or cookie, or an unknown scheme, is Unauthorized.
func (g *Edge) presented(h *fasthttp.RequestHeader) (Use, []byte, error) {
	if all := h.PeekAll(fasthttp.HeaderAuthorization); len(all) > 0 {
		token, ok := bearer(all[0])
		if !ok || len(all) > 1 {
			return ForAPI, nil, domain.CodeTokenInvalid.Errorf(
				"Send a single Authorization header in the form \"Bearer <access token>\".")
		}
		if bytes.HasPrefix(token, []byte(domain.KeyPrefix)) {
			return ForKey, token, nil
		}
		return ForAPI, token, nil
	}

	token, count := OneCookie(h, g.cookieName())
	if count > 1 {
		return ForBrowser, nil, unauthorized()
	}
	return ForBrowser, token, nil
}

// hasCookie reports whether the request has a session cookie, valid or not.
func (c *Call) hasCookie() bool {
	value, _ := OneCookie(&c.Request.Header, c.Edge.cookieName())
	return len(value) > 0
}

// bearer returns the token of an Authorization header.
func bearer(value []byte) ([]byte, bool) {
	const scheme = "Bearer "
	if len(value) <= len(scheme) || !bytes.EqualFold(value[:len(scheme)], []byte(scheme)) {
		return nil, false
	}
	return value[len(scheme):], true
}

// authenticate identifies the caller and checks their access to the route. If the route allows anonymous callers, an
// invalid cookie counts as absent. So does a cookie that cannot be verified, unless the route sets StrictCookie. An
// invalid bearer token is always an error.
func (g *Edge) authenticate(c *Call) error {
	if c.Route.Access == Open && c.needsMember() {
		c.Route = c.Route.withCredentials()
	}

	a := c.Route.Access
	if a == Open {
		return nil
	}

	u, token, err := g.presented(&c.Request.Header)
	if err != nil {
		return err
	}
	if len(token) > 0 {
		strict := c.Route.StrictCookie || c.needsMember()
		id, err := g.identify(c, u, token)
		if err == nil {
			c.Caller = g.withUsableRoles(c.Context(), id)
			c.Use = u
			if err := id.checkRoute(c.Route); err != nil {
				return err
			}
		} else if a > Anyone || u != ForBrowser || (strict && domain.KindOf(err) != domain.Unauthorized) {
			return err
		}
	}
	if c.Caller == nil && a > Anyone {
		return unauthorized()
	}
	if err := c.checkMembership(); err != nil {
		return err
	}

	switch err := g.admit(c); {
	case err != nil || a == Anyone:
		return c.explainRefusal(err)
	case c.Route.Publishes && c.sanctioned():
		return c.refuseSanctioned()
	case c.Route.RecentAuth && !c.HasRecentAuth():
		return ErrProofNeeded
	}
	return nil
}

// identify verifies a token, and applies the revocations and user changes since it was issued. An expired cookie is
// renewed if its session is still valid.
func (g *Edge) identify(c *Call, u Use, token []byte) (*Identity, error) {
	if u == ForKey {
		return g.authenticateKey(c, token)
	}
	if g.Services.Site.Age() > TokenLife+staleLife { // the signing key may have been rotated out
		c.awaitSettings()
		if g.Services.Site.Age() > TokenLife+staleLife {
			return nil, errUnconfirmed
		}
	}

	id, err := g.Tokens.verify(u, token)
	expired := errors.Is(err, errExpired)
	switch {
	case err == nil, expired && (u == ForBrowser || c.stale):
	case expired:
		return nil, domain.CodeTokenExpired.Errorf("")
	case u == ForAPI:
		return nil, domain.CodeTokenInvalid.Errorf("")
	default:
		return nil, unauthorized()
	}

	if err := g.checkProviders(id); err != nil { // first, because it may change the user's roles
		return nil, err
	}

	ended, changed := g.marks.standing(id)
	switch {
	case ended, c.PredatesSpace(id.Session, id.scope):
		return nil, domain.CodeSessionEnded.Errorf("")
	case expired:
		return g.handleExpired(c, u, id)
	case changed || !c.knowsRevocations(id.User) || g.needsConfirmation(id):
		asked := g.Now()
		us, err := g.Services.Users.Session(c.Context(), id.User, id.Session)
		if err != nil {
			return nil, domain.Wrap("gateway.identify", err)
		}
		if c.IsStale() { // a stale read must not be cached
			return identityOf(us, g.Now()), nil
		}
		if u == ForAPI && id.clockResets < us.ClockResets { // the token may have expired before the clock was set back
			return nil, domain.CodeTokenExpired.Errorf("")
		}
		return g.Tokens.refresh(u, token, id, us, asked), nil
	}
	return id, nil
}

// checkProviders refuses a session if an identity provider decides about its account, and requires a new sign-in.
func (g *Edge) checkProviders(id *Identity) error {
	if id.Guest || !g.HasProviders() {
		return nil
	}
	if ended, _ := g.marks.standing(id); ended {
		return nil // the caller refuses it
	}
	return g.Providers.CheckSession(id.User)
}

// needsConfirmation reports whether a token's session must be looked up, which happens once unless the users service
// is unreachable. Revocations are forgotten when their tokens expire, and a clock that is set back undoes that expiry.
func (g *Edge) needsConfirmation(id *Identity) bool {
	return !id.confirmed && g.health.HearsOf(id.User)
}

// renew extends the session and issues a new cookie from its stored record.
func (g *Edge) renew(c *Call, id *Identity) (*Identity, error) {
	us, err := g.Services.Users.RenewSession(c.Context(), domain.RenewSession{
		Meta:    c.FreshMeta(),
		User:    id.User,
		Session: id.Session,
	})
	if err != nil {
		return nil, domain.Wrap("gateway.renew", err)
	}
	if err := g.SetSessionCookie(c, us); err != nil {
		return nil, err
	}
	return identityOf(us, g.Now()), nil
}

func identityOf(us domain.UserSession, now time.Time) *Identity {
	id := &Identity{
		Handle:    us.User.Handle,
		Challenge: us.User.Challenge,
		Approval:  us.User.SignUpReview.State,
		User:      us.User.ID,
		Session:   us.Session.ID,
		Email:     us.User.Email,
		Name:      us.User.Name,
		Roles:     us.User.Roles,
		Verified:  us.User.Verified,
		Suspended: us.User.Suspension.Until,
		proven:    us.Session.Proven(),
		known:     now,
		Expires:   now.Add(TokenLife),
		byApp:     !us.Session.App.IsZero(),
		Methods:   us.Session.Methods,
	}
	id.restrict(us.Session.Scope, us.User.Guest)
	return id
}

// presentsOperator reports whether the request's headers alone identify an operator. The result only selects early
// limits, and must not be used for authorization.
func (g *Edge) presentsOperator(h *fasthttp.RequestHeader) bool {
	u, token, err := g.presented(h)
	if err != nil || len(token) == 0 {
		return false
	}
	if u == ForKey {
		return g.presentsKey(token, domain.ScopeRules|domain.ScopeJudge)
	}
	id, err := g.Tokens.verify(u, token)
	if err != nil && !errors.Is(err, errExpired) {
		return false
	}
	ended, _ := g.marks.standing(id)
	return !ended && id.Roles.Has(domain.RoleOperator)
}

// Starting returns the command that starts a session for a user who has just authenticated.
func (g *Edge) Starting(c *Call, known domain.Credentials) domain.StartSession {
	var secret [8]byte
	rand.Read(secret[:]) // never fails
	return domain.StartSession{
		Meta:         c.FreshMeta(),
		User:         known.User.ID,
		PasswordHash: known.PasswordHash,
		ID:           domain.NewID(known.User.ID.Slot(), c.At, binary.BigEndian.Uint64(secret[:])),
		Agent:        domain.CleanAgent(string(c.Request.Header.UserAgent())),
		Address:      g.addressOf(c),
	}
}

// addressOf returns the client's address as text, without the port.
func (g *Edge) addressOf(c *Call) string { return g.clientAddr(c.RequestCtx).String() }

// CreateSession stores a session. A password or a passkey is no way around an identity provider that decides about the
// account.
func (g *Edge) CreateSession(c *Call, start domain.StartSession) (domain.UserSession, error) {
	if start.Parent.IsZero() && g.HasProviders() {
		if err := g.Providers.CheckSignIn(start.User); err != nil {
			return domain.UserSession{}, err
		}
	}
	return g.Services.Users.StartSession(c.Context(), start)
}

// StartSession starts a browser session, and ends the browser's previous session.
func (g *Edge) StartSession(c *Call, known domain.Credentials) (domain.UserSession, error) {
	return g.StartSessionWith(c, g.Starting(c, known))
}

// StartSessionWith is StartSession for a command from [Edge.Starting] that the caller has completed.
func (g *Edge) StartSessionWith(c *Call, start domain.StartSession) (domain.UserSession, error) {
	us, err := g.CreateSession(c, start)
	if err != nil {
		return us, domain.Wrap("gateway.enter", err)
	}
	if u, token, err := g.presented(&c.Request.Header); err == nil && u == ForBrowser && len(token) > 0 {
		if old, err := g.Tokens.verify(u, token); err == nil || errors.Is(err, errExpired) {
			g.TerminateSession(c, old) // best effort: it expires anyway
		}
	}
	if err := g.SetSessionCookie(c, us); err != nil {
		return us, err
	}
	g.rememberDevice(c, us.User.Email)
	return us, nil
}

// RotateSession replaces the browser's session after it has gained rights, so that a stolen copy of its cookie does not
// gain them too. The rest of the request runs in the new session. On failure the old session continues.
func (g *Edge) RotateSession(c *Call) {
	if c.Use != ForBrowser {
		return
	}
	start := g.Starting(c, domain.Credentials{User: domain.User{ID: c.Caller.User}})
	start.Parent = c.Caller.Session
	us, err := g.StartSessionWith(c, start)
	if err != nil {
		g.Log.Warn("failed to rotate a session", "request", RequestID(c.RequestCtx), "error", err.Error())
		return
	}
	c.Caller = g.withUsableRoles(c.Context(), identityOf(us, g.Now()))
	c.self = nil
}

// TerminateSession revokes a session in the cluster. The revocation takes effect on this node immediately.
func (g *Edge) TerminateSession(c *Call, id *Identity) error {
	err := g.Services.Users.EndSession(c.Context(), domain.EndSession{
		Meta:    c.FreshMeta(),
		User:    id.User,
		Session: id.Session,
	})
	if err != nil {
		return domain.Wrap("gateway.end", err)
	}
	g.Revoke(id.User, id.Session, c.At)
	return nil
}

// SetSessionCookie issues a token and stores it in the session cookie. The cookie outlives the token, so that the token
// can be renewed while the session is valid.
func (g *Edge) SetSessionCookie(c *Call, us domain.UserSession) error {
	token, err := g.Tokens.Issue(ForBrowser, us)
	if err != nil {
		return err
	}
	g.WriteCookie(c, g.cookieName(), token, int((domain.SessionIdle+TokenLife)/time.Second))
	return nil
}

// ClearSessionCookie deletes the session cookie without revoking the session.
func (g *Edge) ClearSessionCookie(c *Call) { g.WriteCookie(c, g.cookieName(), "", -1) }

// WriteCookie sets an HttpOnly cookie for age seconds. A negative age deletes the cookie.
func (g *Edge) WriteCookie(c *Call, name, value string, age int) {
	k := fasthttp.AcquireCookie()
	defer fasthttp.ReleaseCookie(k)
	k.SetKey(name)
	k.SetValue(value)
	k.SetPath("/")
	k.SetHTTPOnly(true)
	k.SetSecure(!g.Config.Dev)
	k.SetSameSite(fasthttp.CookieSameSiteLaxMode)
	if age < 0 {
		k.SetExpire(fasthttp.CookieExpireDelete)
	} else {
		k.SetMaxAge(age)
	}
	c.Response.Header.SetCookie(k)
}

// FlashCookieName returns the name of the cookie that carries a flash message to the next page.
func (g *Edge) FlashCookieName() string { return g.hostCookie("notice") }

// DismissalCookieName returns the name of the cookie that records a dismissed announcement.
func (g *Edge) DismissalCookieName() string { return g.hostCookie("away") }

// hostCookie adds the __Host- prefix, which restricts a cookie to this host and to HTTPS, except with Dev.
func (g *Edge) hostCookie(name string) string {
	if g.Config.Dev {
		return name
	}
	return "__Host-" + name
}

// SetCookie stores a non-secret value in a cookie for age seconds. A negative age deletes the cookie.
func (g *Edge) SetCookie(c *Call, name, value string, age int) {
	g.WriteCookie(c, g.hostCookie(name), value, age)
}

// Cookie returns the value that [Edge.SetCookie] stored, or "".
func (g *Edge) Cookie(c *Call, name string) string {
	value, _ := OneCookie(&c.Request.Header, g.hostCookie(name))
	return string(value)
}

// Suspended reports whether the caller's account is currently suspended.
func (c *Call) Suspended() bool { return c.Caller != nil && c.At.Before(c.Caller.Suspended) }

// suspended returns the error for a suspended caller, with the end time and the reason.
func (g *Edge) suspended(c *Call) error {
	why := ""
	if u, err := g.Services.Users.User(c.Context(), c.Caller.User); err == nil && u.Suspension.Reason != "" {
		why = " Reason: " + u.Suspension.Reason
	}
	return domain.CodeSuspended.Errorf(
		"You are banned until %s. You can still contact the moderators, but you cannot post.%s",
		c.Caller.Suspended.UTC().Format("2 January 2006, 15:04 UTC"), why)
}

// HasRecentAuth reports whether the caller may take sensitive actions, such as changing rules, without
// reauthenticating.
func (c *Call) HasRecentAuth() bool {
	return c.Use != ForBrowser || c.At.Sub(c.Caller.proven).Abs() <= ProofLife
}
