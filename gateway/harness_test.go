package gateway

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/cleanup"
	"ticketing/test/testutil/poll"
)

// Valid IDs that name nothing.
const (
	exampleUser    = "0d8g38g88vz00mpm4aw6ne0za4"
	examplePost    = "0dgg38g8939c1s1xcqn6f6bfc4"
	exampleComment = "03a038g896yj1jkb91b97w84tg"
)

// A clock moves only when a test advances it.
type clock struct {
	mu sync.Mutex
	t  time.Time
}

func (c *clock) now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.t
}

func (c *clock) advance(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.t = c.t.Add(d)
}

// A site is a running gateway in front of a real node. Features are tested on a whole server, in test/server.
type site struct {
	http  *http.Client // not shared, because closing idle connections would disturb parallel tests
	t     testing.TB
	g     *Gateway
	node  *testNode
	clock *clock
	addr  string
	logs  *logBuffer
	state nodeState
}

type logBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *logBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *logBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

// newSite starts a gateway on a new node.
func newSite(t testing.TB, change ...func(*edge.Config)) *site {
	t.Helper()
	return newSiteOf(t, newNode(t), change...)
}

// newStatelessSite starts a gateway for a test that stores nothing, and so can share its node.
func newStatelessSite(t testing.TB, change ...func(*edge.Config)) *site {
	t.Helper()
	return newSiteOf(t, sharedNode(t), change...)
}

// newSiteOf starts a gateway on a node whose services the test may have wrapped.
func newSiteOf(t testing.TB, n *testNode, change ...func(*edge.Config)) *site {
	t.Helper()
	s := &site{t: t, node: n, clock: n.clock, logs: &logBuffer{}, state: nodeState{Health: n.node}}
	c := edge.Config{Dev: true, Now: s.clock.now}
	if _, isTest := t.(*testing.T); isTest { // benchmarks measure the real cost
		c.PasswordMemory = 64
	}
	s.http = &http.Client{Transport: &http.Transport{ExpectContinueTimeout: time.Minute}}
	for _, f := range change {
		f(&c)
	}
	log := slog.New(slog.NewJSONHandler(s.logs, &slog.HandlerOptions{Level: slog.LevelDebug}))
	var err error
	if s.g, err = New(c, n.Services, newKeyring(), &s.state, log); err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s.addr = ln.Addr().String()
	done := make(chan error, 1)
	go func() { done <- s.g.Serve(ln) }()
	s.awaitStart()
	cleanup.Add(t, func() {
		s.http.CloseIdleConnections()
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := s.g.Shutdown(ctx); err != nil {
			t.Error(err)
		}
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return s
}

// awaitStart waits until the server accepts requests, because an earlier shutdown would block forever. Its request is
// neither logged nor counted.
func (s *site) awaitStart() {
	s.t.Helper()
	req, err := http.NewRequest(http.MethodOptions, "http://"+s.addr+"/", http.NoBody)
	if err != nil {
		s.t.Fatal(err)
	}
	resp, err := s.http.Do(req)
	if err != nil {
		s.t.Fatal(err)
	}
	resp.Body.Close()
}

// A client sends requests with a session cookie, a bearer token or neither.
type client struct {
	*site
	cookie, bearer string
	user           domain.ID
}

// A response has been read completely.
type response struct {
	t      testing.TB
	Status int
	Header http.Header
	Body   []byte
}

func (s *site) anonymous() *client { return &client{site: s} }

// request builds a request with the client's credentials. The headers are pairs of names and values.
func (c *client) request(method, path, body string, headers ...string) *http.Request {
	c.t.Helper()
	req, err := http.NewRequest(method, "http://"+c.addr+path, strings.NewReader(body))
	if err != nil {
		c.t.Fatal(err)
	}
	if body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	if c.cookie != "" {
		req.Header.Set("Cookie", "session="+c.cookie)
		if id := sessionOf(c.cookie); !id.IsZero() && isUnsafe(method) {
			req.Header.Set(csrfHeader, c.g.edge.CSRF.Token(edge.SessionBinding(&edge.Identity{Session: id})))
		}
	}
	if c.bearer != "" {
		req.Header.Set("Authorization", "Bearer "+c.bearer)
	}
	for i := 0; i+1 < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
		if headers[i] == "Host" {
			req.Host = headers[i+1]
		}
	}
	return req
}

// do sends a [client.request], and validates the exchange against the OpenAPI description.
func (c *client) do(method, path, body string, headers ...string) response {
	c.t.Helper()
	req := c.request(method, path, body, headers...)
	resp, err := c.http.Do(req)
	if err != nil {
		c.t.Fatal(method, path, err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		c.t.Fatal(err)
	}
	checkExchange(c.t, req, body, resp, b)
	c.awaitEffects(method, resp.StatusCode)
	for _, k := range resp.Cookies() {
		if k.Name == "session" {
			c.cookie = k.Value
		}
	}
	return response{c.t, resp.StatusCode, resp.Header, b}
}

// awaitEffects waits for the effects of a request that may have written, so that a test can read them next.
func (s *site) awaitEffects(method string, status int) {
	s.t.Helper()
	if refused := status/100 == 4; isUnsafe(method) && !refused {
		s.node.waitIdle(s.t)
	}
}

// want ends the test unless the response has the status.
func (a response) want(status int) response {
	a.t.Helper()
	if a.Status != status {
		a.t.Fatalf("status %d, want %d: %s", a.Status, status, a.Body)
	}
	return a
}

// contains checks that the body has the parts, and returns it.
func (a response) contains(parts ...string) string {
	a.t.Helper()
	assert.Contains(a.t, "the response", string(a.Body), parts...)
	return string(a.Body)
}

// json decodes the body.
func (a response) json() map[string]any {
	a.t.Helper()
	var v map[string]any
	if err := json.Unmarshal(a.Body, &v); err != nil {
		a.t.Fatalf("%v: %s", err, a.Body)
	}
	return v
}

func (a response) str(field string) string {
	a.t.Helper()
	s, _ := a.json()[field].(string)
	return s
}

func (a response) id(field string) domain.ID {
	a.t.Helper()
	id, err := domain.ParseID(a.str(field))
	if err != nil {
		a.t.Fatalf("%s: %v in %s", field, err, a.Body)
	}
	return id
}

func (a response) items() []any {
	a.t.Helper()
	items, ok := a.json()["items"].([]any)
	if !ok {
		a.t.Fatalf("no items: %s", a.Body)
	}
	return items
}

// signedIn creates an account and a cookie session, without hashing a password.
func (s *site) signedIn(name string, roles domain.Roles) *client {
	s.t.Helper()
	us := s.node.signUp(s.t, name, roles)
	return &client{site: s, cookie: must(s.g.edge.Tokens.Issue(edge.ForBrowser, us)), user: us.User.ID}
}

// accessToken issues a bearer token for the session in the client's cookie.
func (c *client) accessToken() string {
	us := must(c.node.real.Users.Session(c.t.Context(), c.user, sessionOf(c.cookie)))
	return must(c.g.edge.Tokens.Issue(edge.ForAPI, us))
}

// beside starts a second gateway on the same node.
func (s *site) beside(change ...func(*edge.Config)) *site {
	s.t.Helper()
	return newSiteOf(s.t, s.node, change...)
}

// withTimeout returns the client on a second gateway that has a request timeout. A short one would make the
// preparation of a test fail on a busy machine.
func (c *client) withTimeout(d time.Duration) *client {
	c.t.Helper()
	hurried := *c
	hurried.site = c.beside(func(c *edge.Config) { c.RequestTimeout = d })
	c.eventually("the session is confirmed", func() bool { return hurried.do("GET", "/api/users/me", "").Status == 200 })
	return &hurried
}

// post creates an approved post. It advances the clock, because lists are sorted by time.
func (c *client) post(title string) domain.ID {
	c.t.Helper()
	c.clock.advance(time.Millisecond)
	return c.do("POST", "/api/posts", `{"title":`+quote(title)+`,"body":"A body."}`).want(201).id("id")
}

func (c *client) comment(post domain.ID, text string) domain.ID {
	c.t.Helper()
	c.clock.advance(time.Millisecond)
	return c.do("POST", "/api/posts/"+post.String()+"/comments", `{"text":`+quote(text)+`}`).want(201).id("id")
}

func quote(s string) string {
	b, err := json.Marshal(s)
	if err != nil {
		panic(err) // encoding a string cannot fail
	}
	return string(b)
}

// isUnsafe reports whether a method may change state.
func isUnsafe(method string) bool { return method != http.MethodGet && method != http.MethodHead }

// sessionOf returns the session ID in a cookie without verifying it, or zero.
func sessionOf(cookie string) domain.ID {
	parts := strings.Split(cookie, ".")
	if len(parts) != 3 {
		return domain.ID{}
	}
	var claims struct {
		Session domain.ID `json:"sid"`
	}
	if raw, err := base64.RawURLEncoding.DecodeString(parts[1]); err != nil || json.Unmarshal(raw, &claims) != nil {
		return domain.ID{}
	}
	return claims.Session
}

// eventually waits for another goroutine to make a condition true.
func (s *site) eventually(what string, cond func() bool) {
	s.t.Helper()
	poll.Until(s.t, what, cond)
}
