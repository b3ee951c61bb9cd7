package edge

import (
	"cmp"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"net/http"
	"net/url"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// CSRF protection has three layers: net/http's checks of Sec-Fetch-Site and Origin, an exact match of the scheme in
// Origin, and a token that only the server's own pages contain. An API request without a session cookie cannot be
// forged, and needs no token.
const (
	csrfField  = "csrf_token"   // form field
	csrfHeader = "X-CSRF-Token" // header for requests from scripts
	csrfRandom = 16             // bytes
	preBytes   = 16             // length of a pre-session ID
	preAge     = 3600           // lifetime of a pre-session in seconds
)

// CSRF issues and verifies CSRF tokens. A token is the base64url encoding of a 16-byte random nonce, followed by the
// HMAC-SHA-256 of its binding and the nonce. Every rendering gets a new nonce, so page compression cannot leak the
// token.
type CSRF struct {
	key     []byte
	origins http.CrossOriginProtection
}

func newCSRF(secret []byte) *CSRF {
	mac := hmac.New(sha256.New, secret)
	mac.Write([]byte("ticketing csrf 1"))
	return &CSRF{key: mac.Sum(nil)}
}

// Binding identifies the session or pre-session for which a token is valid.
type Binding []byte

// SessionBinding binds a token to a session. preBinding binds it to the pre-session of a signed-out browser.
func SessionBinding(id *Identity) Binding { return append([]byte("session\x00"), id.Session[:]...) }
func preBinding(pre []byte) Binding       { return append([]byte("pre\x00"), pre...) }
func (k *CSRF) sum(to, nonce []byte) []byte {
	mac := hmac.New(sha256.New, k.key)
	mac.Write(to)
	mac.Write([]byte{0})
	mac.Write(nonce)
	return mac.Sum(nil)
}

// Token returns a fresh token.
func (k *CSRF) Token(to Binding) string {
	var raw [csrfRandom + sha256.Size]byte
	rand.Read(raw[:csrfRandom]) // never fails
	copy(raw[csrfRandom:], k.sum(to, raw[:csrfRandom]))
	return base64.RawURLEncoding.EncodeToString(raw[:])
}

// valid reports whether token is valid for the binding. The comparison takes constant time.
func (k *CSRF) valid(to Binding, token string) bool {
	var raw [csrfRandom + sha256.Size]byte
	if base64.RawURLEncoding.DecodedLen(len(token)) != len(raw) {
		return false
	}
	if n, err := base64.RawURLEncoding.Strict().Decode(raw[:], []byte(token)); err != nil || n != len(raw) {
		return false
	}
	return hmac.Equal(raw[csrfRandom:], k.sum(to, raw[:csrfRandom]))
}

// sameOrigin reports whether Sec-Fetch-Site and Origin show a same-origin request. A request without either header
// passes, because it does not come from a browser and so cannot be forged. The scheme must match too: an HTTP page is a
// different origin.
func (g *Edge) sameOrigin(ctx *fasthttp.RequestCtx) bool {
	h := &ctx.Request.Header
	site := h.PeekBytes(hdrSite)
	origin := h.PeekBytes(hdrOrigin)
	if len(site) == 0 && len(origin) == 0 {
		return true
	}
	if len(h.PeekAll("Sec-Fetch-Site")) > 1 || len(h.PeekAll("Origin")) > 1 {
		return false
	}

	r := http.Request{
		Method: string(h.Method()),
		Host:   string(h.Host()),
		Header: http.Header{},
		URL:    &url.URL{Path: string(ctx.Path())},
	}
	if len(site) > 0 {
		r.Header["Sec-Fetch-Site"] = []string{string(site)}
	}
	if len(origin) > 0 {
		r.Header["Origin"] = []string{string(origin)}
	}
	if g.CSRF.origins.Check(&r) != nil {
		return false
	}
	return len(origin) == 0 || g.isOwnOrigin(ctx, origin)
}

// forgeable reports whether a request is subject to CSRF: its method is unsafe, and it has no Authorization header.
// Another site cannot make a browser send a bearer token.
func forgeable(c *Call) bool {
	return unsafeMethod(c.Method()) && len(c.Request.Header.Peek(fasthttp.HeaderAuthorization)) == 0
}

// CheckToken refuses a forgeable request that lacks a required CSRF token. It runs after authentication.
func (g *Edge) CheckToken(c *Call) error {
	to := g.bindingOf(c)
	if to == nil && !c.Route.Page {
		return nil // no session cookie
	}

	token := string(c.Request.Header.Peek(csrfHeader))
	if c.Route.Page && (token == "" || c.UserValue(replayedDraft) != nil) { // handlers rely on the parsed form
		f, err := c.Form()
		if err != nil {
			return err
		}
		token = cmp.Or(token, f.Get(csrfField))
	}
	if token == "" && !c.Route.Page {
		return domain.CodeCSRFNeeded.Errorf("Requests that use the session cookie require an X-CSRF-Token header. " +
			"Get a token from GET /api/csrf, or use a bearer token instead.")
	}
	if to == nil || !g.CSRF.valid(to, token) {
		return domain.CodeCSRFInvalid.Errorf(
			"This page has expired, or the request did not come from it. Reload the page and try again.")
	}
	return nil
}

// bindingOf returns the binding that the request's token must have, or nil if there is none. Sign-in and sign-up pages
// use the pre-session, even if the browser also has a session.
func (g *Edge) bindingOf(c *Call) Binding {
	if c.Route.PreSession {
		if pre := g.preSession(&c.Request.Header); pre != nil {
			return preBinding(pre)
		}
		return nil
	}
	if c.Caller != nil {
		return SessionBinding(c.Caller)
	}
	if c.Route.Access != Open {
		return nil
	}

	// Open routes skip authentication, so check the cookie here. An invalid or revoked cookie counts as absent.
	u, cookie, err := g.presented(&c.Request.Header)
	if err != nil || u != ForBrowser || len(cookie) == 0 {
		return nil
	}

	id, _ := g.Tokens.verify(u, cookie)
	if id == nil {
		return nil
	}
	if ended, _ := g.marks.standing(id); ended {
		return nil
	}
	return SessionBinding(id)
}

// PreSessionCookieName returns the name of the pre-session cookie, which sign-in and sign-up pages set. A pre-session
// never becomes a session.
func (g *Edge) PreSessionCookieName() string { return g.hostCookie("pre") }

// preSession returns the request's pre-session ID, or nil if the cookie is missing, malformed or repeated.
func (g *Edge) preSession(h *fasthttp.RequestHeader) []byte {
	value, count := OneCookie(h, g.PreSessionCookieName())
	if count != 1 {
		return nil
	}
	pre, err := base64.RawURLEncoding.Strict().DecodeString(string(value))
	if err != nil || len(pre) != preBytes {
		return nil
	}
	return pre
}

// OneCookie returns the value of the last cookie with a name, and the number of cookies with that name.
func OneCookie(h *fasthttp.RequestHeader, name string) (value []byte, count int) {
	for k, v := range h.Cookies() {
		if string(k) == name {
			value = v
			count++
		}
	}
	return value, count
}

// FormToken returns the CSRF token for the forms on the response's page, or "" if none is needed. On a sign-in or
// sign-up page, it starts or extends the pre-session.
func (g *Edge) FormToken(c *Call) string {
	if c.Route.PreSession {
		pre := g.preSession(&c.Request.Header)
		if pre == nil {
			pre = make([]byte, preBytes)
			rand.Read(pre) // never fails
		}
		g.WriteCookie(c, g.PreSessionCookieName(), base64.RawURLEncoding.EncodeToString(pre), preAge)
		return g.CSRF.Token(preBinding(pre))
	}
	if c.Caller != nil && c.Use == ForBrowser {
		return g.CSRF.Token(SessionBinding(c.Caller))
	}
	return ""
}

// CSRFToken serves the token that scripts must send with the session cookie.
func (g *Edge) CSRFToken(c *Call) error {
	return c.Reply(200, struct {
		Token string `json:"csrfToken"`
	}{g.CSRF.Token(SessionBinding(c.Caller))})
}
