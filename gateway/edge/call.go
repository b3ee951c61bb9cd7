package edge

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/valyala/fasthttp"
	"go.opentelemetry.io/otel/trace"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/text/locale"
)

// Call is the state of one request in the pipeline. It is invalid after the handler returns; see [Call.Detach].
type Call struct {
	*fasthttp.RequestCtx
	Edge   *Edge
	Route  *Route
	Caller *Identity     // the caller, with their roles in Space; nil if anonymous
	self   *Identity     // the caller, with server roles only; nil means Caller
	Space  *domain.Space // the request's space; nil is the default space
	// Outsider means that the path names a resource in a space that the caller cannot read. The request does not enter
	// that space, but former members can still read their tickets and delete their own content.
	Outsider bool

	refusingBan *domain.Sanction // the reason why the request could not enter its space
	Use         Use              // the kind of credential that identified Caller
	Sent        *Form            // cached by Form
	PageSize    int              // page size if the request has no limit; 0 means DefaultLimit
	At          time.Time        // timestamp of all the request's writes; UTC, in milliseconds
	ctx         context.Context
	cancel      context.CancelFunc
	span        trace.Span // nil if the request is not traced
	stale       bool       // stale reads are allowed
	Late        bool       // the wait for the request's position failed
	// staleUsed reports whether a stale read occurred. It is nil before the first service call, or if stale is false.
	staleUsed func() bool
	tagged    bool      // the response already has an ETag
	read      []string  // the query parameters that were read
	few       [3]string // initial backing array of read

	// LastEvent is the ID of the newest event before a page's handler ran, at which the page's stream starts. It is
	// empty for visitors, and for parts of pages.
	LastEvent string

	turn readTurn // zero unless the request passed the read gate

	audit *auditDraft // nil: the request is not recorded in the audit log

	retryNote any // see [Call.SetRetryNote]

	written  domain.Positions  // of all commands that the request has sent
	position domain.Position   // see [Call.SetPosition]
	received []domain.Position // the positions that the request waited for
	discreet bool              // see [Call.OmitPosition]
}

// Context returns the context for service calls, which has the route's timeout. The embedded RequestCtx is unsuitable:
// fasthttp reuses it, and cancels it only when the server stops.
func (c *Call) Context() context.Context {
	if c.ctx == nil {
		parent := domain.WithPositions(context.Background(), &c.written)
		if c.span != nil {
			parent = trace.ContextWithSpan(parent, c.span)
		}
		c.ctx, c.cancel = context.WithTimeout(c.allowStale(parent), c.Route.Timeout)
	}
	return c.ctx
}

// ServeSubrequest serves a subrequest of a batch. The subrequest shares the outer request's timestamp, context and
// remote address.
func (g *Edge) ServeSubrequest(c *Call, in *fasthttp.Request, handle func(*Call) error) *fasthttp.Response {
	ctx := new(fasthttp.RequestCtx)
	ctx.Init(in, c.RemoteAddr(), nil)
	one := &Call{RequestCtx: ctx, Edge: g, Route: c.Route, At: c.At, ctx: c.Context()}
	if err := handle(one); err != nil {
		g.fail(one, err)
	}
	return &ctx.Response
}

// Viewer returns the caller for visibility checks. An anonymous caller is the zero Viewer.
func (c *Call) Viewer() domain.Viewer { return c.Caller.Viewer() }

// Author returns the caller as the author of new content.
func (c *Call) Author() domain.Author { return domain.Author{ID: c.Caller.User, Name: c.Caller.Name} }

// FreshMeta returns metadata with a random command ID, for commands without an idempotency key.
func (c *Call) FreshMeta() domain.Meta {
	return domain.Meta{ID: domain.NewCommandID(c.At, Entropy()), At: c.At, Fresh: true}
}

// Entropy returns random bits for IDs. They are not suitable for secrets.
func Entropy() uint64 { return rand.Uint64() }

// Meta returns the metadata of the request's command. With an Idempotency-Key, the command ID is derived from the key
// and bound to a hash of the body. The ID also covers the path, so one key used on two items yields two commands.
func (c *Call) Meta() (domain.Meta, error) {
	if c.Resumed() {
		return domain.Meta{}, errResumed(c)
	}

	key, err := c.IdempotencyKey()
	if err != nil || key == "" {
		return c.FreshMeta(), err
	}

	var user domain.ID
	if c.Caller != nil {
		user = c.Caller.User
	}
	c.audit.edit(func() { c.audit.body = sha256.Sum256(c.IdempotentBody()) })
	note, err := c.encodeRetryNote()
	return domain.Meta{
		ID:        domain.KeyCommandID(user, c.Route.Method+" "+string(c.URI().PathOriginal()), key),
		Body:      domain.Hash64(c.IdempotentBody()),
		At:        c.At,
		RetryNote: note,
	}, err
}

// RetryMeta is [Call.Meta] for routes that were released without idempotency keys, and so must not refuse one. It
// accepts any key, and recognizes a retry only if the URL and the body are also the same.
func (c *Call) RetryMeta() domain.Meta {
	key := c.Request.Header.Peek("Idempotency-Key")
	if len(key) == 0 {
		return c.FreshMeta()
	}
	return domain.Meta{
		At: c.At,
		ID: domain.DerivedCommandID("retry", c.Caller.User[:], c.Method(), c.RequestURI(), key, c.IdempotentBody()),
	}
}

// Locale returns the locale of new content: named if it is set, otherwise the preference in Accept-Language.
func (c *Call) Locale(named string) (string, error) {
	if named != "" {
		return locale.Parse(named)
	}
	return locale.Preferred(string(c.Request.Header.Peek("Accept-Language"))), nil
}

// NewID returns the ID of the item that a command creates. Its random bits come from the command ID, so a retry with
// the same idempotency key refers to the same item.
func (c *Call) NewID(slot domain.Slot, m domain.Meta) domain.ID {
	e := binary.BigEndian.Uint64(m.ID[8:])
	return domain.NewID(slot, c.At, e)
}

// ID parses a path parameter as an ID. A malformed ID is NotFound.
func (c *Call) ID(param string) (domain.ID, error) {
	s, _ := c.UserValue(param).(string)
	id, err := domain.ParseID(s)
	if err != nil {
		return domain.ID{}, NotFound()
	}
	return id, nil
}

// PathName reads a path parameter that names a plugin or a rule.
func (c *Call) PathName() (string, error) {
	s, err := c.NewName()
	if err != nil {
		return "", NotFound()
	}
	return s, nil
}

// NewName returns the plugin name in the path, which need not exist yet. A malformed name is Invalid.
func (c *Call) NewName() (string, error) {
	s, _ := c.UserValue("name").(string)
	return strings.Clone(s), domain.CheckPluginName(s) // fasthttp reuses the buffer of s
}

// Query returns a query parameter, or "" if it is absent. A repeated parameter is Invalid.
func (c *Call) Query(name string) (string, error) {
	if !c.QueryArgs().Has(name) {
		return "", nil
	}
	if c.read == nil {
		c.read = c.few[:0]
	}
	if !slices.Contains(c.read, name) {
		c.read = append(c.read, name)
	}
	var value []byte
	found := false
	for k, v := range c.QueryArgs().All() {
		if string(k) != name {
			continue
		}
		if found {
			return "", domain.InvalidField(name, "Specify %s only once.", name)
		}
		value = v
		found = true
	}

	if !utf8.Valid(value) {
		return "", domain.InvalidField(name, "This value is not valid UTF-8.")
	}
	return string(value), nil
}

// Limit parses the page size in the parameter "limit".
func (c *Call) Limit() (int, error) {
	s, err := c.Query("limit")
	if err != nil {
		return 0, err
	}
	if s == "" && c.PageSize > 0 {
		return c.PageSize, nil
	}
	return parseLimit(s)
}

func parseLimit(s string) (int, error) {
	if s == "" {
		return domain.DefaultLimit, nil
	}
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 || n > domain.MaxLimit || s[0] == '+' || s[0] == '0' {
		return 0, domain.InvalidField("limit", "The limit must be a number from 1 to %d.", domain.MaxLimit)
	}
	return n, nil
}

// Page reads ?limit= and ?cursor=. scope identifies the list and its filter; a cursor is valid only in its own scope.
func (c *Call) Page(scope string) (domain.Page, error) {
	limit, err := c.Limit()
	if err != nil {
		return domain.Page{}, err
	}
	cursor, err := c.Query("cursor")
	if err != nil || cursor == "" {
		return domain.Page{Limit: limit}, err
	}
	after, err := c.Edge.Cursors.open(scope, c.Viewer(), cursor)
	return domain.Page{Limit: limit, After: after}, err
}

// Next returns the signed cursor of the next page, or "" if after is empty.
func (c *Call) Next(scope, after string) string {
	if after == "" {
		return ""
	}
	return c.Edge.Cursors.seal(scope, c.Viewer(), after)
}

// Respond returns err if it is set, and otherwise responds with 200 and v as JSON.
func (c *Call) Respond(v any, err error) error {
	if err != nil {
		return err
	}
	return c.Reply(200, v)
}

// NoContent returns err if it is set, and otherwise responds with 204.
func (c *Call) NoContent(err error) error {
	if err == nil {
		c.SetStatusCode(204)
	}
	return err
}

// Reply marshals v as the JSON response. Hot routes use the Append functions instead.
func (c *Call) Reply(status int, v any) error {
	b, err := json.Marshal(v, replies)
	if err != nil {
		return domain.Wrap("gateway.reply", err)
	}
	c.SendLine(status, b)
	return nil
}

// replies holds the JSON options of Reply. Hits are encoded as in search results, and a nil decision is omitted.
var replies = json.JoinOptions(json.Deterministic(true), json.WithMarshalers(json.JoinMarshalers(
	json.MarshalToFunc(func(e *jsontext.Encoder, h api.Hit) error { return e.WriteValue(appendHit(nil, &h)) }),
	json.MarshalToFunc(func(e *jsontext.Encoder, p api.Past) error {
		return json.MarshalEncode(e, struct {
			Item     api.Hit          `json:"item"`
			Decision *domain.Decision `json:"decision,omitzero"`
		}(p))
	}),
)))

// SendLine sends encoded JSON with a trailing newline, which keeps responses apart in a terminal.
func (c *Call) SendLine(status int, b []byte) { c.Send(status, append(b, '\n')) }

// Send sends encoded JSON without copying it. The caller must not modify b afterwards.
func (c *Call) Send(status int, b []byte) {
	c.SetStatusCode(status)
	c.SetContentTypeBytes(TypeJSON)
	c.Response.SetBodyRaw(b)
}

var (
	TypeJSON    = []byte("application/json")
	HdrETag     = []byte("ETag")
	hdrLocation = []byte("Location")
)

// SetETag sets the ETag to a resource's version, which clients can send back in If-Match.
func (c *Call) SetETag(version uint64) {
	var buf [24]byte
	b := append(buf[:0], '"')
	b = strconv.AppendUint(b, version, 10)
	c.Response.Header.SetCanonical(HdrETag, append(b, '"'))
}

// SetLocation sets the Location of a created item. path must be a trusted, local path.
func (c *Call) SetLocation(path string, id domain.ID) {
	var buf [128]byte
	c.Response.Header.SetCanonical(hdrLocation, id.Append(append(buf[:0], path...)))
}

// mediaType returns the request's media type without parameters.
func (c *Call) mediaType() []byte {
	t, _, _ := bytes.Cut(c.Request.Header.ContentType(), []byte{';'})
	return bytes.TrimSpace(t)
}

// Status reads ?status=. Zero means all statuses.
func (c *Call) Status() (s domain.Status, err error) {
	text, err := c.Query("status")
	if err != nil || text == "" {
		return 0, err
	}
	if s.UnmarshalText([]byte(text)) != nil {
		return 0, domain.InvalidField("status", "The status must be pending, approved, rejected or held.")
	}
	return s, nil
}

// OptionalID parses an optional ID. An empty string is the zero ID, and a malformed ID is NotFound.
func OptionalID(s string) (domain.ID, error) {
	if s == "" {
		return domain.ID{}, nil
	}
	id, err := domain.ParseID(s)
	if err != nil {
		return id, NotFound()
	}
	return id, nil
}

// IsOperator reports whether the caller is an operator. Only operators handle tickets about rules.
func (c *Call) IsOperator() bool { return c.Caller != nil && c.Caller.Roles.Has(domain.RoleOperator) }
