package edge

import (
	"net/url"
	"strings"
	"unicode/utf8"

	"github.com/valyala/fasthttp"
)

// Home is the default destination after a sign-in.
const Home = "/dashboard"

// SafeNext prevents open redirects after a sign-in. It returns next if that is the local path and query of a known
// page, and otherwise Home. It is called both when a link is generated and when the link is followed.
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

// isPage reports whether path is a page that a redirect may lead to.
func (g *Edge) isPage(path string) bool {
	for _, pattern := range g.targets {
		if matches(pattern, path) {
			return true
		}
	}
	return false
}

// IsTarget reports whether a redirect may lead to a route: a GET page that is not a file or part of signing in.
func IsTarget(rt *Route) bool {
	return rt.Page && rt.Method == fasthttp.MethodGet && !rt.PreSession && !strings.HasSuffix(rt.Pattern, "/{file}")
}

// matches reports whether path matches a route pattern. A segment in braces matches any non-empty segment.
func matches(pattern, path string) bool {
	want := strings.Split(pattern, "/")
	got := strings.Split(path, "/")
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

// SeeOther sends a 303 redirect to a local path, or to a URL that the caller has checked. fasthttp's own redirect would
// build the URL from the untrusted Host header.
func (c *Call) SeeOther(local string) error {
	c.Response.Header.Set("Location", local)
	c.SetStatusCode(fasthttp.StatusSeeOther)
	return nil
}

// askSignIn responds to an unauthenticated page request with the sign-in page, and preserves any form input.
func (g *Edge) askSignIn(c *Call) {
	kept, err := g.preserveForm(c)
	if err != nil {
		g.fail(c, err)
		return
	}
	if kept == "" {
		g.toSignIn(c)
		return
	}

	rt := *c.Route
	rt.PreSession = true // the response contains the sign-in form
	c.Route = &rt
	c.Sent = nil
	if err := g.SignInPage(c, g.SafeNext(localPart(string(c.Request.Header.Referer()))), kept); err != nil {
		g.fail(c, err)
	}
}

// toSignIn redirects to the sign-in page, which then returns to the current page. htmx requests get an HX-Redirect
// header, because a script that follows a redirect does not navigate.
func (g *Edge) toSignIn(c *Call) {
	next := string(c.RequestURI())
	if c.Request.Header.Peek("HX-Request") != nil {
		next = localPart(string(c.Request.Header.Peek("HX-Current-URL")))
	} else if unsafeMethod(c.Method()) {
		next = localPart(string(c.Request.Header.Referer()))
	}

	to := "/login?next=" + url.QueryEscape(g.SafeNext(next))
	if c.Caller != nil {
		to += "&again=1" // the session is valid, but needs reauthentication
	}
	if c.Request.Header.Peek("HX-Request") != nil {
		c.Response.Header.Set("HX-Redirect", to)
		c.SetStatusCode(fasthttp.StatusUnauthorized)
		return
	}

	c.SeeOther(to)
}

// localPart strips the scheme and host from a URL.
func localPart(address string) string {
	u, err := url.Parse(address)
	if err != nil {
		return ""
	}
	return (&url.URL{Path: u.Path, RawQuery: u.RawQuery}).String()
}
