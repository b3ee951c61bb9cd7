package edge

import (
	"net/url"
	"strings"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// Form preservation keeps a user's input across a sign-in, without scripts. The sign-in page carries the refused form's
// fields as hidden fields, and the form is replayed to its own route afterwards. If the session had ended, the route
// only shows the form again, because a different user may have signed in. After a reauthentication, the route executes
// the form.

// keptField holds the target URL of a preserved form. Each of the form's fields is stored as "kept.NAME".
const keptField = "kept"

// preserveField requests preservation for a form whose field names are generated, and so are not in typed.
const preserveField = "preserve"

// secretField is never sent back to the browser. If it had a value, the preserved form gets SecretOmittedField instead.
const secretField = "secret"

// SecretOmittedField tells a form's handler that the user has to enter the secret again.
const SecretOmittedField = "secretOmitted"

// typed lists the free-text fields.
var typed = []string{"title", "body", "text", "note", "config", "why", "reason", "words", "name", "script"}

// Typed returns the non-blank values of the form's free-text fields, in the order of typed.
func (f *Form) Typed() (all []string) {
	for _, name := range typed {
		if text := f.Get(name); strings.TrimSpace(text) != "" {
			all = append(all, text)
		}
	}
	return all
}

// Kept is a hidden field of the sign-in page that carries part of a preserved form.
type Kept struct{ Name, Value string }

// Kept returns the preserved fields in a sign-in form.
func (f *Form) Kept() (all []Kept) {
	for name, values := range f.Values {
		if name == keptField || strings.HasPrefix(name, keptField+".") {
			for _, v := range values {
				all = append(all, Kept{name, v})
			}
		}
	}
	return all
}

// preserveForm converts a refused form to hidden fields for the sign-in page. It returns nil if the form has no text to
// preserve, or has a file, which the user would have to choose again.
func (c *Call) preserveForm() (all []Kept) {
	h := &c.Request.Header
	if c.Route.Class == Auth || !unsafeMethod(h.Method()) || h.Peek("HX-Request") != nil {
		return nil
	}

	f, err := c.Form()
	if err != nil || (len(f.Typed()) == 0 && f.Get(preserveField) == "") || f.FileName != "" {
		return nil
	}

	all = []Kept{{keptField, string(c.RequestURI())}}
	for name, values := range f.Values {
		for _, v := range values {
			switch {
			case name == secretField && v != "":
				all = append(all, Kept{keptField + "." + SecretOmittedField, "1"})
			case name != csrfField:
				all = append(all, Kept{keptField + "." + name, v})
			}
		}
	}
	return all
}

// resumed is the user value that marks a replayed form as display-only.
const resumed = "resumed"

// Resume replays a preserved form to its route, in the session that the request has just started. The form is executed
// if act is set, and otherwise only shown again.
func (g *Edge) Resume(c *Call, us domain.UserSession, signIn *Form, act bool) error {
	token, err := g.Tokens.Issue(ForBrowser, us)
	if err != nil {
		return err
	}

	said := url.Values{csrfField: {g.CSRF.Token(SessionBinding(&Identity{Session: us.Session.ID}))}}
	for _, k := range signIn.Kept() {
		if name, ok := strings.CutPrefix(k.Name, keptField+"."); ok && name != csrfField {
			said[name] = append(said[name], k.Value)
		}
	}

	to := signIn.Get(keptField)
	if path, _, _ := strings.Cut(to, "?"); !originForm([]byte(to)) || !canonicalPath([]byte(path), []byte(path)) || strings.HasPrefix(path, "/login") || path == "/signup" {
		return NotFound()
	}

	c.Request.SetRequestURI(to)
	c.Request.Header.SetContentType("application/x-www-form-urlencoded")
	c.Request.Header.SetCookie(g.cookieName(), token)
	c.Request.SetBodyString(said.Encode())
	if !act {
		c.SetUserValue(resumed, true)
	}
	g.router(c.RequestCtx)
	return nil
}

// Resumed reports whether the request replays a form that must be shown again but not executed.
func (c *Call) Resumed() bool { return c.UserValue(resumed) != nil }

// errResumed is the error that keeps a display-only form from being executed.
func errResumed() error {
	return domain.Errorf(domain.Conflict,
		"You are signed in. Your draft has been restored but has not been submitted yet.")
}

const (
	sentCookie = "sent"
	sentAge    = 30 // seconds
)

// markSent stores a successful form's idempotency key in a cookie, so that the next page can discard the browser's
// draft of that form.
func (g *Edge) markSent(c *Call) {
	if c.Sent == nil || c.Route.PreSession || c.Response.StatusCode() != fasthttp.StatusSeeOther {
		return
	}
	if key, err := c.IdempotencyKey(); err == nil && key != "" {
		g.WriteCookie(c, g.hostCookie(sentCookie), key, sentAge)
	}
}

// TakeSent returns the idempotency key of the successful form that led to this page, or "". It clears the cookie.
func (g *Edge) TakeSent(c *Call, status int) string {
	if c.Sent != nil && status == fasthttp.StatusOK && !c.Route.PreSession {
		key, _ := c.IdempotencyKey()
		return key
	}
	key, count := OneCookie(&c.Request.Header, g.hostCookie(sentCookie))
	if count != 1 || c.Request.Header.Peek("HX-Request") != nil {
		return ""
	}
	g.WriteCookie(c, g.hostCookie(sentCookie), "", -1)
	return string(key)
}
