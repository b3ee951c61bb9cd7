package web

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"errors"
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

// valPageCSP lets a page load its own style sheets, scripts and images, submit its own forms, and nothing else. No page
// holds a script or a style of its own.
var valPageCSP = []byte("default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; " +
	"connect-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'")

// Excerpt cuts a text at a word's end.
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

// visitor is who looks at a page.
type visitor struct {
	ID, Picture         domain.ID
	Name, Handle        string
	Moderates, Operates bool
	Suspended           time.Time // until when they may not write; zero: they may
	RightsWithheld      bool      // a staff role does not count until the session has passed a second factor

	Sanction *domain.Sanction // that restricts them in the page's space
	muted    bool

	Unapproved string // says that their sign-up is not approved
}

// View is what every page knows.
type View struct {
	Title   string
	Quoted  bool   // the title is what a person wrote, and has no other language
	Tab     string // which link of the navigation this page belongs to
	Who     *visitor
	Here    string      // this page's path and query, for the link to sign in
	Token   string      // for the forms
	Leave   string      // for the form that signs out
	Key     string      // makes a form count once
	Notice  string      // what the step before did
	Refusal string      // see [edge.Call.FormRefusal]
	Undo    string      // where a form takes that back; "": it cannot be
	Undone  []domain.ID // the tickets that it is about
	Stale   bool        // what is on it may be old
	Wide    bool        // uses the whole width
	Assets  []string    // names of further style sheets and scripts in the static directory
	Admin   *adminNav   // nil outside the admin area
	Faults  *Faults
	Next    string // link to the next page
	First   string // link to the first page, on the others
	Action  string // this page's address, for forms that go where they came from
	Sent    string // key of the form that led here
	Tally   Tally
	Site    siteView
	Space   spaceView
	PopUp   string     // in the widget's sign-in pop-up, the host of the embedding site; the page has no navigation
	Others  []*edition // the languages to choose from
	Data    any

	// Policies are those that the page's forms offer, by default the ones of the request's space. A form submits the
	// policy's sentence. Policy is the ID of the one that is selected.
	Policies *domain.PolicySet
	Policy   string

	Branding brandingView
	Metadata *metadata // nil on a page that must not be indexed

	Post *domain.FeedPost // on the page of a thread; for link previews

	staff   bool   // the viewer moderates some space
	countIn string // the space whose open tickets Tally counts; empty for all that the viewer moderates

	AboutPrevious bool // Notice is about the ticket before the one on this page
}

// CanPost is false for a muted or banned visitor, who gets no controls for writing. Anonymous visitors get them,
// because they lead to the sign-in page.
func (v *View) CanPost() bool { return v.Who == nil || !v.Who.muted }

// Faults are what was wrong with a form.
type Faults struct {
	General string
	Calm    bool // nothing is wrong: the form only waits to be sent again
	Fields  []domain.FieldError
}

// Of returns what is wrong with a field, "" for nothing.
func (f *Faults) Of(field string) string {
	if f != nil {
		for _, e := range f.Fields {
			if e.Field == field {
				return e.Message
			}
		}
	}
	return ""
}

// field is one labelled input of a form.
type field struct {
	Name, Label, Type, Value, Hint, Fault, Complete string
	Max                                             int
	Optional                                        bool
}

// newField builds a field from pairs of names and values.
func newField(f *Faults, name, label, value string, more ...any) (field, error) {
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

// formKey makes a fresh one. It is no secret.
func formKey() string {
	var b [12]byte
	for i := range b {
		b[i] = byte(rand.Uint32())
	}
	return base64.RawURLEncoding.EncodeToString(b[:])
}

// nextKey is the key of an answer's forms: a fresh one, or the one that was sent if nobody knows whether that took effect. Then the same form
// may be sent again, and counts once.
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
	if c.Who != nil {
		roles := c.Self().Roles
		v.Who = &visitor{ID: c.Who.User, Name: c.Who.Name, Handle: c.Who.Handle, Moderates: roles.Moderates(),
			Operates: roles.Has(domain.RoleOperator), RightsWithheld: c.StaffRightsWithheld(), Picture: g.ownPicture(c)}
		if c.Suspended() {
			v.Who.Suspended = c.Who.Suspended
		}
		if s := c.Sanction(); s != nil && s.Kind >= domain.SanctionPremoderate {
			v.Who.Sanction = s
		}
		if err := c.CheckApproval(); err != nil {
			v.Who.Unapproved = edge.Sentence(err)
		}
		v.Who.muted = c.Restricted(domain.SanctionMute) || c.Who.Approval != ""
	} else if edge.IsTarget(c.Route) {
		v.Here = string(c.RequestURI())
	}
	if v.Token == "" {
		v.Token = g.FormToken(c)
	}
	v.Leave, v.Stale = v.Token, c.IsStale()
	if c.Route.PreSession && c.Who != nil {
		v.Leave = g.CSRF.Token(edge.SessionBinding(c.Who))
	}
	if v.Token != "" {
		v.Key = nextKey(c, status)
	}
	if v.Notice == "" && status == http.StatusOK {
		g.takeNotice(c, &v)
	}
	v.Refusal = c.FormRefusal()
	in := g.speak(c, name, &v)
	v.Site = g.siteOf(c)
	g.place(c, &v)
	if v.Policies == nil {
		v.Policies = v.Site.Policies(c.Slug())
	}
	v.Branding, v.Metadata = g.brandingView(c), g.metadataOf(c, status, &v)
	v.Action, v.Sent = string(c.RequestURI()), g.TakeSent(c, status)
	if c.Who != nil {
		moderated, _ := c.Reach(edge.Moderator) // no page fails because its navigation is incomplete
		if inAdminArea(c, moderated) {
			v.Admin = g.adminNavOf(c, moderated)
			v.countIn = v.Admin.Space.Slug
		}
		v.Tally, v.staff = g.tallyOf(c, moderated, v.countIn), moderated.Any()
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
	if takesGzip(c) {
		compressed(c, nil, fasthttp.AppendGzipBytesLevel(make([]byte, 0, len(page)/6), page, fasthttp.CompressBestSpeed))
	} else {
		compressed(c, bytes.Clone(page), nil)
	}
}

// titles are the errors' names in words.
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
	err := g.Render(c, status, "error.html", View{Title: title, Data: struct {
		Status            int
		Detail, RequestID string
		Typed             []string // what somebody has written into the form that failed
	}{status, detail, edge.RequestID(c.RequestCtx), typedIn(c)}})
	if err != nil {
		edge.Problem(c.RequestCtx, status, detail)
	}
}

// typedIn returns what somebody has written into the form that they sent, unless a program did.
func typedIn(c *edge.Call) []string {
	if c.Sent == nil || c.Route.Class == edge.Auth {
		return nil
	}
	return c.Sent.Typed()
}

// again reports whether an error is about what somebody entered, so that the form is shown once more, with the status
// and the faults. Every other error has a page of its own.
func (g *Web) again(c *edge.Call, err error) (status int, f *Faults, ok bool) {
	e, ok := AsError(err)
	if !ok {
		return 0, nil, false
	}
	switch e.Kind {
	case domain.Invalid:
		f = &Faults{Fields: e.Fields}
		for _, fe := range e.Fields {
			if fe.Field == "" {
				f.General = fe.Message
			}
		}
		if len(e.Fields) == 0 {
			f.General = e.Msg
		}
	case domain.BadRequest, domain.Conflict, domain.Precondition, domain.TooLarge, domain.Limited, domain.Unavailable:
		f = &Faults{General: e.Msg}
	case domain.Reused:
		f = &Faults{General: "You already submitted this form with different content. Submit it again to send both."}
	case domain.Unauthorized:
		if !c.Route.PreSession {
			return 0, nil, false
		}
		f = &Faults{General: e.Msg}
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

// AsError finds the error of ours in a chain.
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

// ShowAgain shows a form once more if the error is about what was entered, and passes every other error on.
func (g *Web) ShowAgain(c *edge.Call, err error, show func(status int, f *Faults) error) error {
	if status, f, ok := g.again(c, err); ok {
		return show(status, f)
	}
	return err
}

// Links sets the links of a list's page.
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
