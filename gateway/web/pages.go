package web

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"errors"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// valPageCSP is the Content Security Policy of pages. It limits resources and form targets to the same origin, apart
// from data: images. No page has inline scripts or styles.
var valPageCSP = []byte("default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
	"connect-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'")

// Excerpt shortens a text to 280 characters and an ellipsis, at a word boundary if possible.
func Excerpt(s string) string {
	const most = 280
	if utf8.RuneCountInString(s) <= most {
		return s
	}
	cut := 0
	for i := range s {
		cut++
		if cut > most {
			s = s[:i]
			break
		}
	}
	if i := strings.LastIndexByte(s, ' '); i > len(s)/2 {
		s = s[:i]
	}
	return s + "…"
}

// visitor is the signed-in user who views a page.
type visitor struct {
	ID, Picture             domain.ID
	Name, Handle            string
	IsModerator, IsOperator bool
	Suspended               time.Time // the end of their suspension; zero if there is none
	RightsWithheld          bool      // a staff role does not count until the session has passed a second factor

	Sanction *domain.Sanction // that restricts them in the page's space
	muted    bool

	Unapproved string // says that their sign-up is not approved
	LastEvent  string // see [edge.Call.LastEvent]
}

// View is the data that every page template receives.
type View struct {
	Title   string
	Quoted  bool   // the title is user content, and must not be translated
	Home    bool   // the site's name alone is the title of the browser's tab
	Tab     string // the current navigation tab
	Visitor *visitor
	Here    string      // this page's path and query, for the link to sign in
	Token   string      // the CSRF token for forms
	Leave   string      // the CSRF token for the sign-out form
	Key     string      // the idempotency key for forms
	Notice  string      // the flash message
	Refusal string      // see [edge.Call.FormRefusal]
	Undo    string      // the target of the flash message's undo form; "" if there is none
	Undone  []domain.ID // the tickets that the undo applies to
	Stale   bool        // the page's data may be out of date
	Wide    bool        // uses the whole width
	Assets  []string    // names of further style sheets and scripts in the static directory
	Admin   *adminNav   // nil outside the admin area
	Errors  *FormErrors
	Next    string // link to the next page
	First   string // link to the first page; empty on that page
	Action  string // this page's URL, for forms that post back to it
	Sent    string // the idempotency key of the form that led here
	Tally   Tally
	Site    siteView
	Space   spaceView
	PopUp   string     // in the widget's sign-in pop-up, the name of the embedding site; the page has no navigation
	Others  []*edition // the languages to choose from
	Data    any

	UndoFields map[string]string // further fields of the undo form
	Skipped    *SkippedLines     // of the list that the flash message is about

	// Policies are those that the page's forms offer, by default the ones of the request's space. A form submits the
	// policy's sentence. Policy is the ID of the one that is selected.
	Policies *domain.PolicySet
	Policy   string
	// Ground takes the place of Policy on a page that removes content after a legal notice.
	Ground *GroundChoice

	Metadata *metadata // nil on a page that must not be indexed

	Post *domain.FeedPost // on the page of a thread; for link previews

	web     *Web
	call    *edge.Call
	out     io.Writer // receives the page while it is rendered
	staff   bool      // the viewer moderates some space
	countIn string    // the space whose open tickets Tally counts; empty for all that the viewer moderates

	credentials func() ([]domain.Credential, error) // caches them for [View.HeldBy]

	AboutPrevious bool      // Notice is about the ticket before the one on this page
	Backtest      *Backtest // of the change that Notice is about
}

// CanPost is false for a muted or banned visitor, who gets no controls for writing. Anonymous visitors get them,
// because they lead to the sign-in page.
func (v *View) CanPost() bool { return v.Visitor == nil || !v.Visitor.muted }

// FormErrors holds the errors of a submitted form.
type FormErrors struct {
	General string
	Calm    bool // not an error: the form only needs to be submitted again
	Fields  []domain.FieldError
}

// Of returns the error message for a field, or "".
func (f *FormErrors) Of(field string) string {
	if f != nil {
		for _, e := range f.Fields {
			if e.Field == field {
				return e.Message
			}
		}
	}
	return ""
}

// field is one labeled input of a form.
type field struct {
	Name, Label, Type, Value, Hint, Fault, Complete string
	Max                                             int
	Optional                                        bool
}

// newField builds a field from pairs of names and values.
func newField(f *FormErrors, name, label, value string, more ...any) (field, error) {
	out := field{Name: name, Label: label, Type: "text", Value: value, Fault: f.Of(name)}
	for i := 0; i+1 < len(more); i += 2 {
		switch more[i] {
		case "type":
			out.Type, _ = more[i+1].(string)
		case "hint":
			out.Hint, _ = more[i+1].(string)
		case "complete":
			out.Complete, _ = more[i+1].(string)
		case "max":
			out.Max, _ = more[i+1].(int)
		case "optional":
			out.Optional, _ = more[i+1].(bool)
		default:
			return out, errors.New("gateway: unknown form field attribute")
		}
	}
	return out, nil
}

// formKey returns a new idempotency key for a form. The key need not be secret.
func formKey() string {
	var b [12]byte
	for i := range b {
		b[i] = byte(rand.Uint32())
	}
	return base64.RawURLEncoding.EncodeToString(b[:])
}

// nextKey returns the idempotency key for a response's forms. After a 503, the request may have taken effect, so its
// key is reused to make resubmitting safe. Otherwise the key is new.
func nextKey(c *edge.Call, status int) string {
	if status == http.StatusServiceUnavailable {
		if key, err := c.IdempotencyKey(); err == nil && key != "" {
			return key
		}
	}
	return formKey()
}

// Render responds with a template. A file, such as "queue.html", gets the page layout. A defined block is sent alone.
func (g *Web) Render(c *edge.Call, status int, name string, v View) error {
	if c.Caller != nil {
		roles := c.Self().Roles
		v.Visitor = &visitor{
			ID:             c.Caller.User,
			Name:           c.Caller.Name,
			Handle:         c.Caller.Handle,
			IsModerator:    roles.Moderates(),
			IsOperator:     roles.Has(domain.RoleOperator),
			RightsWithheld: c.StaffRightsWithheld(),
			Picture:        g.ownPicture(c),
			LastEvent:      c.LastEvent,
		}
		if c.Suspended() {
			v.Visitor.Suspended = c.Caller.Suspended
		}
		if s := c.Sanction(); s != nil && s.Kind >= domain.SanctionPremoderate {
			v.Visitor.Sanction = s
		}
		if err := c.CheckApproval(); err != nil {
			v.Visitor.Unapproved = edge.Sentence(err)
		}
		v.Visitor.muted = c.Restricted(domain.SanctionMute) || c.Caller.Approval != ""
	} else if v.Here == "" && edge.IsTarget(c.Route) {
		v.Here = string(c.RequestURI())
	}
	if v.Token == "" {
		v.Token = g.FormToken(c)
	}
	v.Leave = v.Token
	v.Stale = c.IsStale()
	if c.Route.PreSession && c.Caller != nil {
		v.Leave = g.CSRF.Token(edge.SessionBinding(c.Caller))
	}
	if v.Token != "" {
		v.Key = nextKey(c, status)
	}
	if v.Notice == "" && status == http.StatusOK {
		g.takeNotice(c, &v)
	}
	v.Refusal = c.FormRefusal()
	in := g.localize(c, name, &v)
	v.web = g
	v.call = c
	v.Site = g.siteOf(c)
	g.setSpace(c, &v)
	if v.Policies == nil {
		v.Policies = v.Site.Policies(c.Slug())
	}
	v.Metadata = g.metadataOf(c, status, &v)
	v.Action = string(c.RequestURI())
	v.Sent = g.TakeSent(c, status)
	if c.Caller != nil {
		moderated, _ := c.AccessibleSpaces(edge.Moderator) // no page fails because its navigation is incomplete
		if inAdminArea(c, moderated) {
			v.Admin = g.adminNavOf(c, moderated, &v.Site)
			v.countIn = v.Admin.Space.Slug
		}
		v.Tally = g.tallyOf(c, moderated, v.countIn)
		v.staff = moderated.Any()
	}
	b := pageBuffers.Get().(*bytes.Buffer)
	defer pageBuffers.Put(b)
	b.Reset()
	parts := []string{name}
	if strings.HasSuffix(name, ".html") {
		parts = []string{"page start", name, "page end"}
	}
	for _, part := range parts {
		if err := g.execute(b, in, part, &v); err != nil {
			return domain.Wrap("gateway.render", err)
		}
	}
	c.Response.Header.SetCanonical(edge.HdrCSP, valPageCSP)
	c.SetStatusCode(status)
	c.SetContentType("text/html; charset=utf-8")
	sendPage(c, b.Bytes())
	c.Response.Header.SetCanonical(hdrVary, valPageVary)
	return nil
}

// pageBuffers holds the buffers that pages are rendered into, which would otherwise be most of a page's garbage.
var pageBuffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

// sendPage sends a copy of a page, compressed if the client takes it. The tokens in a page differ at every rendering, so
// that its length says nothing about them.
func sendPage(c *edge.Call, page []byte) {
	if acceptsGzip(c) {
		sendNegotiated(c, nil, fasthttp.AppendGzipBytesLevel(make([]byte, 0, len(page)/6), page, fasthttp.CompressBestSpeed))
	} else {
		sendNegotiated(c, bytes.Clone(page), nil)
	}
}

// titles maps status codes to the titles of error pages.
var titles = map[int]string{
	http.StatusUnauthorized:        "Sign in required",
	http.StatusForbidden:           "Permission denied",
	http.StatusNotFound:            "Page not found",
	http.StatusMethodNotAllowed:    "Action not supported",
	http.StatusConflict:            "Conflicting change",
	http.StatusPreconditionFailed:  "This page is out of date",
	http.StatusTooManyRequests:     "Too many requests",
	http.StatusServiceUnavailable:  "Temporarily unavailable",
	http.StatusInternalServerError: "Something went wrong",
}

// failPage shows an error as a page.
func (g *Web) failPage(c *edge.Call, status int, detail string) {
	if detail == "" {
		detail = edge.Details[status]
	}
	title := cmp.Or(titles[status], "Request failed")
	if status == http.StatusForbidden && c.Caller != nil && !c.Route.NonMembers && c.Excluded() {
		title = "This forum is private"
	}

	err := g.Render(c, status, "error.html", View{
		Title: title,
		Data: struct {
			Status            int
			Detail, RequestID string
			Typed             []string // the text that the user entered in the failed form
		}{status, detail, edge.RequestID(c.RequestCtx), typedIn(c)},
	})
	if err != nil {
		edge.Problem(c.RequestCtx, status, detail)
	}
}

// typedIn returns the text that the user entered in the submitted form. It returns nil without a form, and on
// authentication routes.
func typedIn(c *edge.Call) []string {
	if c.Sent == nil || c.Route.Class == edge.Auth {
		return nil
	}
	return c.Sent.Typed()
}

// formErrors converts an error that the user can correct or retry into a status and messages for the form. ok is false
// for errors that need an error page.
func (g *Web) formErrors(c *edge.Call, err error) (status int, f *FormErrors, ok bool) {
	e, ok := AsError(err)
	if !ok {
		return 0, nil, false
	}
	switch e.Kind {
	case domain.Invalid:
		f = &FormErrors{Fields: e.Fields}
		for _, fe := range e.Fields {
			if fe.Field == "" {
				f.General = fe.Message
			}
		}
		if len(e.Fields) == 0 {
			f.General = e.Msg
		}
	case domain.BadRequest, domain.Conflict, domain.Precondition, domain.TooLarge, domain.Limited, domain.Unavailable:
		f = &FormErrors{General: e.Msg}
	case domain.Reused:
		f = &FormErrors{General: "You already submitted this form with different content. Submit it again to send both."}
	case domain.Forbidden:
		if e.Code != domain.CodeProviderRequired { // the sign-in page has the provider's button
			return 0, nil, false
		}
		f = &FormErrors{General: e.Msg}
	case domain.Unauthorized:
		if !c.Route.PreSession {
			return 0, nil, false
		}
		f = &FormErrors{General: e.Msg}
	default:
		return 0, nil, false
	}
	status = edge.StatusFor(e.Kind)
	if f.General == "" && len(f.Fields) == 0 {
		f.General = edge.Details[status]
	}
	f.Calm = c.Resumed()
	edge.RetryAfter(c, status, e)
	return status, f, true
}

// AsError returns the first [domain.Error] in err's chain.
func AsError(err error) (e *domain.Error, ok bool) {
	ok = errors.As(err, &e)
	return e, ok
}

// CommandForm parses a form, and returns it with the metadata of the command that it submits.
func CommandForm(c *edge.Call) (f *edge.Form, meta domain.Meta, err error) {
	if f, err = c.Form(); err == nil {
		meta, err = c.Meta()
	}
	return f, meta, err
}

// ItemCommandForm is [CommandForm] for a form about the item {id}.
func ItemCommandForm(c *edge.Call) (id domain.ID, f *edge.Form, meta domain.Meta, err error) {
	if id, f, err = c.ItemForm(); err == nil {
		meta, err = c.Meta()
	}
	return id, f, meta, err
}

// RedisplayForm calls show to render a form again if the user can correct or retry the error. It returns any other
// error unchanged, except the question from [Web.BacktestBeforeSaving], which it asks.
func (g *Web) RedisplayForm(c *edge.Call, err error, show func(status int, f *FormErrors) error) error {
	if asked, err := g.askAboutBacktest(c, err); asked {
		return err
	}
	if status, f, ok := g.formErrors(c, err); ok {
		return show(status, f)
	}
	return err
}

// Links sets a view's pagination links.
func Links(c *edge.Call, v *View, path string, p domain.Page, next string) {
	join := "?"
	if strings.Contains(path, "?") {
		join = "&"
	}
	if next != "" {
		v.Next = path + join + "cursor=" + url.QueryEscape(next)
	}
	if p.After != "" {
		v.First = path
	}
}
