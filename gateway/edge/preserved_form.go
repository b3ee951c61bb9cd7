package edge

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/internal/secretbox"
)

// A form that is refused for lack of a sign-in or a recent proof of identity travels through the prompt in an encrypted
// hidden field, and is then replayed to its own route. This needs no scripts, no state on a node, and nothing from the
// form or its route.
//
// A form is executed only for the user whose CSRF token it had. If the session had ended, the sender is unknown: a
// draft is then shown again, and any other form has to be confirmed.

const (
	keptField      = "kept"       // in each form of a prompt
	largeKeptField = "kept_large" // see [Kept.Large]

	// keptLife is how long a preserved form is executed without another confirmation.
	keptLife = time.Hour
	// maxInlineKept leaves room for the prompt's own fields within bodyLimit.
	maxInlineKept = bodyLimit - 64<<10
)

// PromptLimit is the body limit of a route with [Route.Prompt]. It fits the largest plugin in base64.
const PromptLimit = 22 << 20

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

// PreservedForm is an encrypted preserved form, or empty.
type PreservedForm string

// Large reports whether a prompt must include the preserved form only once, in the field "kept_large".
func (k PreservedForm) Large() bool { return len(k) > maxInlineKept }

// Preserved returns the preserved form that the form of a prompt carries.
func (f *Form) Preserved() PreservedForm {
	return PreservedForm(cmp.Or(f.Get(largeKeptField), f.Get(keptField)))
}

// preservedForm is a refused request. Its plaintext is a line of JSON, followed by the body.
type preservedForm struct {
	URL, Referer, ContentType string
	At                        time.Time
	Sender                    domain.ID // zero if the session had ended
	Draft                     bool      // the route shows the form again instead of executing it

	body []byte
}

func (g *Edge) formBox() secretbox.Box {
	return secretbox.New(g.Keys.Secret(), "ticketing preserved form 1")
}

func (g *Edge) sealForm(p *preservedForm) PreservedForm {
	head, _ := json.Marshal(p) // cannot fail for this type
	sealed := g.formBox().Seal(slices.Concat(head, []byte("\n"), p.body), nil)
	return PreservedForm(base64.RawURLEncoding.EncodeToString(sealed))
}

func (g *Edge) openForm(kept PreservedForm) (p preservedForm, ok bool) {
	sealed, _ := base64.RawURLEncoding.DecodeString(string(kept)) // Open refuses a damaged value
	plain, ok := g.formBox().Open(sealed, nil)
	if !ok {
		return p, false
	}

	head, body, _ := bytes.Cut(plain, []byte("\n"))
	p.body = body
	err := json.Unmarshal(head, &p)
	return p, err == nil
}

// preserveForm returns the form of a refused request, or "" if there is none to preserve. A script cannot show the
// prompt, so app.js repeats its request as an ordinary form.
func (g *Edge) preserveForm(c *Call) (PreservedForm, error) {
	h := &c.Request.Header
	if !c.IsPost() || h.Peek("HX-Request") != nil {
		return "", nil
	}

	p := &preservedForm{
		URL:         string(c.RequestURI()),
		Referer:     string(h.Referer()),
		ContentType: string(h.ContentType()),
		At:          c.At,
		Draft:       c.Resumed(),
		body:        c.PostBody(),
	}
	if c.Caller == nil {
		return g.preserveAnonymousForm(c, p), nil
	}

	if err := g.CheckToken(c); err != nil {
		return "", err
	}
	p.Sender = c.Caller.User
	return g.sealForm(p), nil
}

// preserveAnonymousForm preserves a form whose CSRF token cannot be verified. Forms with credentials are dropped,
// because another user may sign in.
func (g *Edge) preserveAnonymousForm(c *Call, p *preservedForm) PreservedForm {
	f, err := c.Form()
	if err != nil || c.Route.Class == Auth {
		return ""
	}

	fromOwnPage := f.Get(csrfField) != "" && len(c.Request.Header.PeekBytes(hdrOrigin)) > 0 // run has checked the origin
	if len(f.Typed()) > 0 && f.FileName == "" {
		p.Draft = true
		p.ContentType = "application/x-www-form-urlencoded"
		p.body = []byte(f.Values.Encode())
	} else if !fromOwnPage {
		return ""
	}

	if kept := g.sealForm(p); !kept.Large() { // a signed-out browser cannot send more
		return kept
	}
	return ""
}

// replayedDraft is the user value that marks a replayed form. It holds [preservedForm.Draft].
const replayedDraft = "replayedDraft"

// Resume replays a preserved form to its route, in the given session. If the user has to confirm the form first, Resume
// writes no response, and returns the form for the confirmation page.
func (g *Edge) Resume(c *Call, us domain.UserSession, kept PreservedForm) (unconfirmed PreservedForm, err error) {
	c.Caller = g.withUsableRoles(c.Context(), identityOf(us, g.Now()))
	c.Use = ForBrowser
	c.self = nil

	p, ok := g.openForm(kept)
	if !ok || (!p.Sender.IsZero() && p.Sender != us.User.ID) {
		g.fail(c, errFormLost())
		return "", nil
	}
	if !p.Draft && (p.Sender.IsZero() || c.At.Sub(p.At).Abs() > keptLife) {
		p.Sender = us.User.ID
		p.At = c.At
		return g.sealForm(&p), nil
	}

	token, err := g.Tokens.Issue(ForBrowser, us)
	if err != nil {
		return "", err
	}

	c.Request.Header.SetCookie(g.cookieName(), token)
	g.replay(c, &p)
	return "", nil
}

// replay turns the request into a preserved form, and serves that in the caller's session.
func (g *Edge) replay(c *Call, p *preservedForm) {
	h := &c.Request.Header
	h.SetContentType(p.ContentType)
	h.SetReferer(p.Referer)
	h.Set(csrfHeader, g.CSRF.Token(SessionBinding(c.Caller)))
	c.Request.SetRequestURI(p.URL)
	c.Request.SetBody(p.body)
	c.SetUserValue(replayedDraft, p.Draft)
	g.router(c.RequestCtx)
}

// Resumed reports whether the request replays a form that must be shown again but not executed.
func (c *Call) Resumed() bool {
	draft, _ := c.UserValue(replayedDraft).(bool)
	return draft
}

func errFormLost() error {
	return domain.Errorf(domain.Conflict, "Your form was not submitted. Open its page and send it again.")
}

// errResumed is the error that keeps a display-only form from being executed.
func errResumed(c *Call) error {
	if c.Answer() == Declined {
		return domain.Errorf(domain.Conflict, "Your changes are not saved yet.")
	}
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
