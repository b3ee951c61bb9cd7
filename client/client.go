// Package client is the Go client for the HTTP API of a ticketing server. Every server documents the API at /docs.
//
// A client acts as one user of one server, or anonymously. [Client.SignIn] obtains tokens, which the client refreshes
// automatically. Every write carries an Idempotency-Key, so the client can safely retry it with the same key when the
// server is busy or asks it to wait. Retries stop when the context ends. Error responses are returned as [*Error].
//
// A client reads its own writes: it sends the positions of its recent writes with every read. To read another client's
// write, pass that write's [Meta].Position in a [Page].
package client

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"time"

	"ticketing/domain"
)

const (
	maxReply    = 64 << 20 // the maximum number of bytes read from a response
	maxAttempts = 8        // per request, while the server responds with 429 or 503
	maxWait     = 30 * time.Second
	callTimeout = 90 * time.Second // per attempt; the server allows an import 60 s
)

// Options configures a [Client]. The zero value gives an anonymous client that trusts the system's root certificates.
type Options struct {
	// Token is an existing bearer token, such as an API key or an access token.
	Token string
	// Refresh is a refresh token from an earlier client. The new client continues that session.
	Refresh string
	// CA holds PEM-encoded CA certificates to trust in addition to the system's.
	CA []byte
	// Fingerprint pins the server's certificate, so that no other certificate is trusted. It is the certificate's
	// SHA-256 hash in hexadecimal, with or without colons.
	Fingerprint string
	// Renewed is called whenever the tokens change, so that the caller can save them. It must not call the client.
	Renewed func(Tokens)
	// Kept returns the most recently saved tokens, or the zero value if there are none. The client calls it before each
	// refresh. Set it if several processes share a session, because reusing a refresh token that another process has
	// used revokes the session. It must not call the client.
	Kept func() Tokens
	// Format is the text format of the posts and comments that the client creates. The default is plain text.
	Format domain.TextFormat
	// Space is the slug of the space whose feed, search, queue, statistics, rules, API keys and webhooks the client
	// uses. If it is empty, the client uses the API key's space, or else the default space.
	Space string
	// UserAgent names the program in the user's list of sessions. The default is that of net/http.
	UserAgent string
}

// Client calls the API of one server, as a signed-in user or anonymously. It is safe for concurrent use.
type Client struct {
	base    string
	http    *http.Client
	stream  *http.Client // has no overall timeout
	renewed func(Tokens)
	kept    func() Tokens
	format  domain.TextFormat
	space   string
	agent   string
	writes  recentWrites

	renewing sync.Mutex // serializes refreshes, because a refresh token can be used only once
	mu       sync.Mutex
	tokens   Tokens
	email    string // saved by SignIn, to sign in again when the refresh token is rejected
	password string
}

// New returns a client for the server at a base URL such as http://127.0.0.1:8080. It does not connect.
func New(base string, o Options) (*Client, error) {
	u, err := url.Parse(base)
	if err != nil || (u.Scheme != "http" && u.Scheme != "https") || u.Host == "" || strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.User != nil {
		return nil, fmt.Errorf("%q is not a valid server URL, such as http://127.0.0.1:8080", base)
	}

	trust, err := tlsConfig(o)
	if err != nil {
		return nil, err
	}

	transport := &http.Transport{
		Proxy:                 http.ProxyFromEnvironment,
		MaxIdleConnsPerHost:   64,
		IdleConnTimeout:       30 * time.Second,
		TLSClientConfig:       trust,
		TLSHandshakeTimeout:   10 * time.Second,
		ExpectContinueTimeout: time.Second,
	}
	// The API never redirects, and following a redirect could send the token to another server.
	noRedirects := func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return &Client{
		base:    u.Scheme + "://" + u.Host,
		renewed: o.Renewed,
		kept:    o.Kept,
		format:  o.Format,
		space:   o.Space,
		agent:   o.UserAgent,
		tokens:  Tokens{Access: o.Token, Refresh: o.Refresh},
		http:    &http.Client{Timeout: callTimeout, CheckRedirect: noRedirects, Transport: transport},
		stream:  &http.Client{CheckRedirect: noRedirects, Transport: transport},
	}, nil
}

// request describes one API call.
type request struct {
	method, path string
	query        url.Values
	media        string // Content-Type
	body         []byte
	key          string // Idempotency-Key; generated if it is empty and keyed is set
	keyed        bool   // the operation accepts an idempotency key
	match        string // If-Match
	position     string
	anonymous    bool // send no token
	stale        bool // accept stale data if current data is unavailable
	slow         bool // only the context and the server limit its duration
	reads        bool // a POST that only reads
	repeatable   bool // the request is idempotent without a key
	large        bool // send Expect: 100-continue, so that an early error response is not lost
}

// reply holds the status and headers of a response.
type reply struct {
	status int
	header http.Header
}

func (r reply) meta() Meta {
	return Meta{ETag: r.header.Get("ETag"), Position: r.header.Get("Position")}
}

// call sends a request and decodes the response into out, unless out is nil. It refreshes the tokens once after a 401,
// and retries idempotent requests after a 429 or 503.
func (c *Client) call(ctx context.Context, r request, out any) (reply, error) {
	if r.keyed && r.key == "" {
		r.key = rand.Text()
	}
	repeat := r.repeatable || r.key != "" || r.method == http.MethodGet
	renewed := false
	for attempt := 1; ; attempt++ {
		used := c.access()
		rep, err := c.callOnce(ctx, r, used, out)
		var e *Error
		if !errors.As(err, &e) {
			return rep, err
		}
		if e.Status == http.StatusUnauthorized && !r.anonymous && !renewed && c.renewable() {
			renewed = true
			if err := c.renew(ctx, used); err != nil {
				return rep, err
			}
			continue
		}
		busy := e.Status == http.StatusServiceUnavailable || e.Status == http.StatusTooManyRequests
		if !busy || !repeat || attempt == maxAttempts || e.RetryAfter > maxWait {
			return rep, err
		}
		if err := pause(ctx, max(e.RetryAfter, 100*time.Millisecond)); err != nil {
			return rep, err
		}
	}
}

func pause(ctx context.Context, d time.Duration) error {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-t.C:
		return nil
	}
}

// prepare builds the HTTP request for one attempt.
func (c *Client) prepare(ctx context.Context, r request, token string) (*http.Request, error) {
	target := c.base + r.path
	if c.space != "" {
		query := url.Values{"space": {c.space}}
		maps.Copy(query, r.query)
		r.query = query
	}
	if len(r.query) > 0 {
		target += "?" + r.query.Encode()
	}
	req, err := http.NewRequestWithContext(ctx, r.method, target, bytes.NewReader(r.body))
	if err != nil {
		return nil, err
	}

	set := func(name, value string) {
		if value != "" {
			req.Header.Set(name, value)
		}
	}
	set("User-Agent", c.agent)
	set("Content-Type", r.media)
	set("Idempotency-Key", r.key)
	set("If-Match", r.match)
	set("Position", r.position)
	if r.position == "" && (r.method == http.MethodGet || r.reads) {
		c.writes.send(req.Header, time.Now())
	}
	if r.stale {
		set("Allow-Stale", "1")
	}
	if r.large {
		set("Expect", "100-continue")
	}
	if token != "" && !r.anonymous {
		set("Authorization", "Bearer "+token)
	}
	return req, nil
}

// callOnce is like call, but neither retries nor refreshes the tokens.
func (c *Client) callOnce(ctx context.Context, r request, token string, out any) (reply, error) {
	req, err := c.prepare(ctx, r, token)
	if err != nil {
		return reply{}, err
	}

	via := c.http
	if r.slow {
		via = c.stream
	}
	resp, err := via.Do(req)
	if err != nil {
		return reply{}, c.transportError(err)
	}
	defer resp.Body.Close()

	c.writes.record(resp.Header, time.Now())
	rep := reply{resp.StatusCode, resp.Header}
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxReply))
	if err != nil {
		return rep, fmt.Errorf("%s: the response was interrupted: %w", c.base, err)
	}
	if resp.StatusCode < 200 || resp.StatusCode > 299 {
		return rep, responseError(resp, body)
	}
	if raw, ok := out.(*[]byte); ok {
		*raw = body
		return rep, nil
	}
	if out == nil {
		return rep, nil
	}
	if err := json.Unmarshal(body, out); err != nil {
		return rep, fmt.Errorf("%s%s: unexpected response format for this client version: %w", c.base, r.path, err)
	}
	return rep, nil
}

func (c *Client) transportError(err error) error {
	var u *url.Error
	if errors.As(err, &u) {
		err = u.Err // drop the URL, which would otherwise be printed twice
	}
	return fmt.Errorf("no response from %s: %w", c.base, err)
}

// get sends a GET request.
func (c *Client) get(ctx context.Context, path string, query url.Values, out any) (reply, error) {
	return c.call(ctx, request{method: http.MethodGet, path: path, query: query}, out)
}

// send sends a request with in as its JSON body, or without a body if in is nil.
func (c *Client) send(ctx context.Context, r request, in, out any) (reply, error) {
	if in != nil {
		b, err := json.Marshal(in)
		if err != nil {
			return reply{}, err
		}
		r.media = "application/json"
		r.body = b
	}
	return c.call(ctx, r, out)
}

// Error is an error response from the server.
type Error struct {
	Status     int         // the HTTP status code
	Code       domain.Code // the machine-readable cause; empty if the server predates error codes
	Detail     string      // a human-readable message
	Fields     []domain.FieldError
	RequestID  string        // the ID to quote when reporting the error
	RetryAfter time.Duration // how long to wait, if Status is 429 or 503
}

// Error returns the detail, the field errors and the status code on one line.
func (e *Error) Error() string {
	s := e.Detail
	if s == "" {
		s = http.StatusText(e.Status)
	}
	for _, f := range e.Fields {
		switch {
		case f.Message == e.Detail: // the body repeats the detail when no field is at fault
		case f.Field == "":
			s += " " + f.Message
		default:
			s += " " + f.Field + ": " + f.Message
		}
	}
	return fmt.Sprintf("%s (%d)", s, e.Status)
}

// Field returns the error message for the named field, or "" if there is none.
func (e *Error) Field(name string) string {
	for _, f := range e.Fields {
		if f.Field == name {
			return f.Message
		}
	}
	return ""
}

// responseError parses a problem+json or OAuth error response. For any other body, the error still has the status.
func responseError(resp *http.Response, body []byte) error {
	var p struct {
		Code      domain.Code         `json:"code"`
		Detail    string              `json:"detail"`
		RequestID string              `json:"requestId"`
		Errors    []domain.FieldError `json:"errors"`

		OAuthCode   domain.Code `json:"error"`
		OAuthDetail string      `json:"error_description"`
	}
	_ = json.Unmarshal(body, &p)
	e := &Error{
		Status:    resp.StatusCode,
		Code:      cmp.Or(p.Code, p.OAuthCode),
		Detail:    cmp.Or(p.Detail, p.OAuthDetail),
		Fields:    p.Errors,
		RequestID: p.RequestID,
	}
	if n, err := strconv.Atoi(resp.Header.Get("Retry-After")); err == nil && n >= 0 {
		e.RetryAfter = time.Duration(min(n, 1<<20)) * time.Second
	}
	return e
}

// Page selects one page of a list. The zero value selects the first 20 items.
type Page struct {
	Limit    int    // 1 to 100, or 0 for the server's default
	Cursor   string // the Next value of the previous page
	Position string // Meta.Position of a write to wait for; empty means this client's recent writes

	// The remaining fields apply to lists of posts and comments. Servers that predate them ignore them.
	Newest bool        // sort comments newest first
	Top    bool        // sort comments by likes, most liked first
	Active bool        // sort the feed's posts by their latest activity
	Author domain.ID   // select only this author's content; zero selects all authors
	IDs    []domain.ID // select only these items, at most 100
}

func (p Page) query() url.Values {
	q := url.Values{}
	if p.Limit > 0 {
		q.Set("limit", strconv.Itoa(p.Limit))
	}
	if p.Cursor != "" {
		q.Set("cursor", p.Cursor)
	}
	if p.Newest {
		q.Set("sort", "newest")
	}
	if p.Top {
		q.Set("sort", "top")
	}
	if p.Active {
		q.Set("sort", "active")
	}
	if !p.Author.IsZero() {
		q.Set("author", p.Author.String())
	}
	if len(p.IDs) > 0 {
		q.Set("ids", joinIDs(p.IDs))
	}
	return q
}

// joinIDs returns the IDs as a comma-separated list.
func joinIDs(ids []domain.ID) string {
	all := make([]string, len(ids))
	for i, id := range ids {
		all[i] = id.String()
	}
	return strings.Join(all, ",")
}

// list fetches one page of a list. It omits query parameters whose value is empty.
func list[T any](ctx context.Context, c *Client, path string, query url.Values, p Page) (List[T], error) {
	all := p.query()
	for k, v := range query {
		if v[0] != "" {
			all[k] = v
		}
	}
	var out List[T]
	_, err := c.call(ctx, request{method: http.MethodGet, path: path, query: all, position: p.Position}, &out)
	return out, err
}
