package edge

import (
	"net/url"
	"strings"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// What somebody has typed outlives their session, without scripts: the page for signing in that answers their form holds what it said, and brings
// it along. Then the form's own route gets it. If their session had ended, it only shows the form again, as somebody else may have signed in; if
// their password was wanted once more, it does what they asked for.

// keptField names where a kept form was going. What it says has this name, a point, and its own.
const keptField = "kept"

// preserveField asks to keep a form whose field names are generated, and so are not among the typed ones.
const preserveField = "preserve"

// secretField is never sent back to the browser. A kept form that had a value in it gets SecretOmittedField instead.
const secretField = "secret"

// SecretOmittedField tells a form's handler that the user has to enter the secret again.
const SecretOmittedField = "secretOmitted"

// typed are the fields in which people write.
var typed = []string{"title", "body", "text", "note", "config", "why", "reason", "words", "name", "script"}

// Typed returns what somebody has written into the form, in the order of the fields above.
func (f *Form) Typed() (all []string) {
	for _, name := range typed {
		if text := f.Get(name); strings.TrimSpace(text) != "" {
			all = append(all, text)
		}
	}
	return all
}

// Kept is a field of the page for signing in that holds a part of another form.
type Kept struct{ Name, Value string }

// Kept returns the other form that a form for signing in holds.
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

// keep returns a form that was refused as fields for the page for signing in; none if nobody has written anything into it, or if browsers must
// choose its file again.
func (c *Call) keep() (all []Kept) {
	h := &c.Request.Header
	if c.Route.Class == Auth || !unsafeMethod(h.Method()) || h.Peek("HX-Request") != nil {
		return nil
	}
	f, err := c.Form()
	if err != nil || len(f.Typed()) == 0 && f.Get(preserveField) == "" || f.FileName != "" {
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

// resumed marks the request of a form that is only to be shown again.
const resumed = "resumed"

// Resume gives a kept form to its own route, in the session that a request has just opened. It does what the form asks for only if act is set.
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

// Resumed reports whether a form is only to be shown again.
func (c *Call) Resumed() bool { return c.UserValue(resumed) != nil }

// errResumed is why nothing is done.
func errResumed() error {
	return domain.Errorf(domain.Conflict,
		"You are signed in. Your draft has been restored but has not been submitted yet.")
}

const (
	sentCookie = "sent"
	sentAge    = 30 // seconds
)

// markSent remembers which form has done its work, for the page that follows: what the browser keeps of it is then of no use any more.
func (g *Edge) markSent(c *Call) {
	if c.Sent == nil || c.Route.PreSession || c.Response.StatusCode() != fasthttp.StatusSeeOther {
		return
	}
	if key, err := c.IdempotencyKey(); err == nil && key != "" {
		g.WriteCookie(c, g.hostCookie(sentCookie), key, sentAge)
	}
}

// TakeSent returns the key of the form that led to a page, once; "" for none.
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
