package edge

import (
	"net/url"
	"strings"
	"unicode/utf8"

	"github.com/valyala/fasthttp"
)

// Home is where a sign-in leads that has nowhere else to go.
const Home = "/dashboard"

// SafeNext returns where a browser may be sent after signing in: a page of ours, by its local path and query, or Home.
// It is asked when a link with next is made and again when it is used.
func (g *Edge) SafeNext(next string) string {
	if len(next) == 0 || len(next) > 512 || next[0] != '/' {
		return Home
	}
	for i := 0; i < len(next); i++ {
		if c := next[i]; c <= ' ' || c >= 0x7f || c == '\\' {
			return Home
		}
	}
	u, err := url.Parse(next)
	if err != nil || u.Scheme != "" || u.Host != "" || u.User != nil || u.Opaque != "" || u.Fragment != "" || strings.Contains(next, "#") {
		return Home
	}
	raw, _, _ := strings.Cut(next, "?")
	if !originForm([]byte(next)) || !canonicalPath([]byte(raw), []byte(u.Path)) || !utf8.ValidString(u.Path) || !g.isPage(u.Path) {
		return Home
	}
	return (&url.URL{Path: u.Path, RawQuery: u.RawQuery}).String()
}

// isPage reports whether a path is one of our pages that a browser may be sent to.
func (g *Edge) isPage(path string) bool {
	for _, pattern := range g.targets {
		if matches(pattern, path) {
			return true
		}
	}
	return false
}

// IsTarget reports whether a browser may be sent to a route's page: a page to read, that is no part of signing in.
func IsTarget(rt *Route) bool {
	return rt.Page && rt.Method == fasthttp.MethodGet && !rt.PreSession && !strings.HasSuffix(rt.Pattern, "/{file}")
}

// matches reports whether a path fits a route's pattern, in which a segment in braces stands for any.
func matches(pattern, path string) bool {
	want, got := strings.Split(pattern, "/"), strings.Split(path, "/")
	if len(want) != len(got) {
		return false
	}
	for i := range want {
		if strings.HasPrefix(want[i], "{") {
			if got[i] == "" {
				return false
			}
		} else if want[i] != got[i] {
			return false
		}
	}
	return true
}

// SeeOther sends a browser to a page of ours by GET. fasthttp's own redirects are built from the client's Host header.
func (c *Call) SeeOther(local string) error {
	c.Response.Header.Set("Location", local)
	c.SetStatusCode(fasthttp.StatusSeeOther)
	return nil
}

// askSignIn asks somebody without a session to sign in. What they have typed stays on the page.
func (g *Edge) askSignIn(c *Call) {
	kept := c.keep()
	if len(kept) == 0 {
		g.toSignIn(c)
		return
	}
	if c.Who != nil { // who sends it for them cannot have it done by their password
		if err := g.CheckToken(c); err != nil {
			g.fail(c, err)
			return
		}
	}
	rt := *c.Route
	rt.PreSession = true // the page's own form is the one for signing in
	c.Route, c.Sent = &rt, nil
	if err := g.SignInPage(c, g.SafeNext(localPart(string(c.Request.Header.Referer()))), kept); err != nil {
		g.fail(c, err)
	}
}

// toSignIn sends somebody without a session to the page for signing in, which leads back to where they were. A script
// cannot follow a redirect to another page: htmx is told by header.
func (g *Edge) toSignIn(c *Call) {
	next := string(c.RequestURI())
	if c.Request.Header.Peek("HX-Request") != nil {
		next = localPart(string(c.Request.Header.Peek("HX-Current-URL")))
	} else if unsafeMethod(c.Method()) {
		next = localPart(string(c.Request.Header.Referer()))
	}
	to := "/login?next=" + url.QueryEscape(g.SafeNext(next))
	if c.Who != nil {
		to += "&again=1" // the session is good, but the password was given too long ago
	}
	if c.Request.Header.Peek("HX-Request") != nil {
		c.Response.Header.Set("HX-Redirect", to)
		c.SetStatusCode(fasthttp.StatusUnauthorized)
		return
	}
	c.SeeOther(to)
}

// localPart takes scheme and host from an address that a browser names.
func localPart(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return (&url.URL{Path: u.Path, RawQuery: u.RawQuery}).String()
}
