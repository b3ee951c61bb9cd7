package cluster

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"
)

// Client sends API requests to the nodes as one user. It is safe for concurrent use.
type Client struct {
	user *account // nil for an anonymous client
	home int      // index of the preferred node
	http *http.Client
}

// account holds a user's credentials, so that clients can sign in again when the token expires.
type account struct {
	email, password string

	mu    sync.Mutex
	token string
}

func (a *account) present() string {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.token
}

// renew replaces a token that the server rejected.
func (a *account) renew(ctx context.Context, n *Node, refused string) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.token != refused {
		return nil // another goroutine has already renewed it
	}
	r, err := newClient(patience).Do(ctx, n, http.MethodPost, "/api/token",
		map[string]string{"email": a.email, "password": a.password})
	if err == nil && r.Status != http.StatusOK {
		err = fmt.Errorf("signing in again: status %d: %s", r.Status, r.Raw)
	}
	if err == nil {
		a.token = r.Str("accessToken")
	}
	return err
}

// Reply is an HTTP response with its decoded JSON body.
type Reply struct {
	Status int
	Header http.Header
	Body   map[string]any
	Raw    string
}

// Str returns a string field of the body, or "" if there is none.
func (r Reply) Str(key string) string { s, _ := r.Body[key].(string); return s }

// newClient returns an anonymous client with the given request timeout.
func newClient(timeout time.Duration) *Client {
	return &Client{http: &http.Client{
		Timeout:   timeout,
		Transport: &http.Transport{DialContext: dial, MaxIdleConnsPerHost: 64},
	}}
}

// patience is the default request timeout. It exceeds the server's own limit of 10 s.
const patience = 12 * time.Second

// with returns a client for the same user, with a different timeout and its own connections.
func (c *Client) with(timeout time.Duration) *Client {
	o := newClient(timeout)
	o.user = c.user
	return o
}

// Token returns the user's current access token.
func (c *Client) Token() string { return c.user.present() }

// expire invalidates the token, so that the next request has to renew it.
func (c *Client) expire() {
	c.user.mu.Lock()
	defer c.user.mu.Unlock()
	c.user.token = "ended"
}

// Do sends a request to a node. An error means that the outcome is unknown.
func (c *Client) Do(ctx context.Context, n *Node, method, path string, body any, header ...string) (Reply, error) {
	if c.user == nil {
		return c.send(ctx, n, "", method, path, body, header...)
	}
	token := c.user.present()
	r, err := c.send(ctx, n, token, method, path, body, header...)
	if err != nil || r.Status != http.StatusUnauthorized {
		return r, err
	}
	if err := c.user.renew(ctx, n, token); err != nil {
		return Reply{}, err
	}
	return c.send(ctx, n, c.user.present(), method, path, body, header...)
}

func (c *Client) send(ctx context.Context, n *Node, token, method, path string, body any,
	header ...string) (Reply, error) {
	var rd io.Reader
	if body != nil {
		b, err := json.Marshal(body)
		if err != nil {
			return Reply{}, err
		}
		rd = bytes.NewReader(b)
	}
	req, err := http.NewRequestWithContext(ctx, method, n.URL+path, rd)
	if err != nil {
		return Reply{}, err
	}
	req.GetBody = nil // disable automatic retries, so that the caller sees a closed connection
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	for i := 0; i+1 < len(header); i += 2 {
		req.Header.Set(header[i], header[i+1])
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return Reply{}, err
	}
	defer resp.Body.Close()
	raw, err := io.ReadAll(resp.Body)
	if err != nil {
		return Reply{}, err
	}
	r := Reply{Status: resp.StatusCode, Header: resp.Header, Raw: string(raw)}
	_ = json.Unmarshal(raw, &r.Body)
	return r, nil
}

// must sends a request and fails the test unless the response has the wanted status. It retries 503 responses and
// connection errors for up to two minutes, with the same headers and thus the same idempotency key.
func (c *Client) must(tb testing.TB, n *Node, want int, method, path string, body any, header ...string) Reply {
	tb.Helper()
	for end := time.Now().Add(2 * time.Minute); ; pause() {
		r, err := c.Do(context.Background(), n, method, path, body, header...)
		if err == nil && r.Status == want {
			return r
		}
		if (err == nil && r.Status != http.StatusServiceUnavailable) || time.Now().After(end) {
			tb.Fatalf("%s: %s %s: status %d, want %d: %s %v", n.Name, method, path, r.Status, want, r.Raw, err)
		}
	}
}

// mustEither is like must for a GET request, but accepts both 200 and 404.
func (c *Client) mustEither(tb testing.TB, n *Node, path string) Reply {
	tb.Helper()
	for end := time.Now().Add(2 * time.Minute); ; pause() {
		r, err := c.Do(context.Background(), n, http.MethodGet, path, nil)
		if err == nil && (r.Status == http.StatusOK || r.Status == http.StatusNotFound) {
			return r
		}
		if (err == nil && r.Status != http.StatusServiceUnavailable) || time.Now().After(end) {
			tb.Fatalf("%s: GET %s: status %d: %s %v", n.Name, path, r.Status, r.Raw, err)
		}
	}
}

// SignUp creates an account through a node, and returns a signed-in client.
func (c *Cluster) SignUp(n *Node, name string) *Client {
	c.tb.Helper()
	email := name + "@example.org"
	newClient(patience).must(c.tb, n, 201, "POST", "/api/users/signup",
		map[string]string{
			"email":    email,
			"name":     name,
			"password": "a long passphrase",
		}, "Idempotency-Key", "sign-up-"+name)
	return c.SignIn(n, email, "a long passphrase")
}

// SignIn returns a client for an existing account.
func (c *Cluster) SignIn(n *Node, email, password string) *Client {
	c.tb.Helper()
	cl := newClient(patience)
	token := cl.must(c.tb, n, 200, "POST", "/api/token",
		map[string]string{"email": email, "password": password}).Str("accessToken")
	cl.user = &account{email: email, password: password, token: token}
	return cl
}

// Operator returns the operator's client.
func (c *Cluster) Operator() *Client {
	c.tb.Helper()
	c.opMu.Lock() // not mu: signing in depends on the proxies, which lock mu
	defer c.opMu.Unlock()
	if c.op == nil {
		for _, n := range c.Live() {
			if n.Ready() {
				c.op = c.SignIn(n, operatorEmail, operatorPassword)
				break
			}
		}
	}
	if c.op == nil {
		c.tb.Fatal("no node is there to sign in at")
	}
	return c.op
}

// command runs a CLI command against a node as the operator, and returns its combined output.
func (c *Cluster) command(n *Node, args ...string) (string, error) {
	c.tb.Helper()
	cmd := exec.Command(Binary(c.tb), append(args, "--url", n.URL, "--email", operatorEmail)...)
	cmd.Env = append(os.Environ(), "TICKETING_PASSWORD="+operatorPassword)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

var errNobody = errors.New("no node answers")
