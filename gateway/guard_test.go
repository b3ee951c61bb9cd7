package gateway

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// raw sends bytes and returns the statuses of all replies until the server closes the connection or stops answering.
func (s *site) raw(t *testing.T, in string) []int {
	t.Helper()
	nc, err := net.Dial("tcp", s.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer nc.Close()
	nc.SetDeadline(time.Now().Add(10 * time.Second))
	if _, err := io.WriteString(nc, strings.ReplaceAll(in, "HOST", s.addr)); err != nil {
		t.Fatal(err)
	}
	var statuses []int
	r := bufio.NewReader(nc)
	for {
		resp, err := http.ReadResponse(r, nil)
		if err != nil {
			return statuses
		}
		statuses = append(statuses, resp.StatusCode)
		if resp.StatusCode == http.StatusContinue {
			continue
		}
		b, _ := io.ReadAll(resp.Body)
		if resp.StatusCode >= 400 && !strings.Contains(string(b), `"errors":[{"message":`) {
			t.Errorf("the body of %d is no problem: %q", resp.StatusCode, b)
		}
		if got := resp.Header.Get("X-Content-Type-Options"); got != "nosniff" {
			t.Errorf("a reply without protection: %v", resp.Header)
		}
		if resp.Close {
			return statuses
		}
	}
}

func TestHead(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	a := s.anonymous().do("HEAD", "/api/feed", "").want(200)
	if len(a.Body) != 0 {
		t.Errorf("a body: %q", a.Body)
	}
}

func TestMethodNotAllowedNamesMethods(t *testing.T) {
	t.Parallel()
	a := newStatelessSite(t).anonymous().do("DELETE", "/api/feed", "").want(405)
	if got := a.Header.Get("Allow"); !strings.Contains(got, "GET") {
		t.Errorf("Allow: %q", got)
	}
}

func TestCrossOrigin(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	c := s.signedIn("ann", 0)
	own := "http://" + s.addr
	for _, tc := range []struct {
		name    string
		headers []string
		want    int
	}{
		{"no browser", nil, 201},
		{"own page", []string{"Sec-Fetch-Site", "same-origin", "Origin", own}, 201},
		{"old browser", []string{"Origin", own}, 201},
		{"cross-site", []string{"Sec-Fetch-Site", "cross-site"}, 403},
		{"sub-domain", []string{"Sec-Fetch-Site", "same-site"}, 403},
		{"origin null", []string{"Origin", "null"}, 403},
		{"foreign origin", []string{"Origin", "http://evil.example"}, 403},
		{"other scheme", []string{"Origin", "https://" + s.addr}, 403},
		{"own site, foreign origin", []string{"Sec-Fetch-Site", "none", "Origin", "http://evil.example"}, 403},
	} {
		t.Run(tc.name, func(t *testing.T) {
			c.do("POST", "/api/posts", `{"title":"t","body":"b"}`, tc.headers...).want(tc.want)
		})
	}
	t.Run("sign-in", func(t *testing.T) {
		s.anonymous().do("POST", "/api/users/signin", `{"email":"a@b.org","password":"x"}`, "Sec-Fetch-Site", "cross-site").want(403)
	})
}

func TestRequestIDAndErrorBody(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	a := s.anonymous().do("GET", "/api/posts/zzz", "", "X-Request-Id", "my-request-1").want(404)
	if a.Header.Get("Content-Type") != "application/problem+json" || a.str("requestId") != "my-request-1" || a.str("instance") != "/api/posts/zzz" {
		t.Errorf("%v %s", a.Header, a.Body)
	}
	a = s.anonymous().do("GET", "/api/tickets", "", "X-Request-Id", "bad id!").want(401)
	if id := a.Header.Get("X-Request-Id"); len(id) != 26 || a.Header.Get("WWW-Authenticate") == "" {
		t.Errorf("%v", a.Header)
	}
}

type panickingPosts struct{ domain.PostService }

func (panickingPosts) CreatePost(context.Context, domain.CreatePost) (domain.Created, error) {
	panic("secret detail")
}

func TestPanicIsAnInternalError(t *testing.T) {
	t.Parallel()
	n := newNode(t)
	n.Posts = panickingPosts{n.Posts}
	s := newSiteOf(t, n)
	c := s.signedIn("ann", 0)
	a := c.do("POST", "/api/posts", `{"title":"t","body":"b"}`).want(500)
	if strings.Contains(string(a.Body), "secret detail") || !strings.Contains(s.logs.String(), "secret detail") {
		t.Errorf("the panic belongs into the log, not into %s", a.Body)
	}
}

func TestShutdownDoesNotWaitForSilentConnections(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t, func(c *edge.Config) { c.ReadTimeout, c.IdleTimeout = time.Hour, time.Hour })
	nc, err := net.Dial("tcp", s.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer nc.Close()
	s.anonymous().do("GET", "/healthz", "").want(200) // accepted later, so that the silent one is, too
	s.http.CloseIdleConnections()
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	if err := s.g.Shutdown(ctx); err != nil {
		t.Fatal(err)
	}
}

// Load balancers ask by the node's address; the answer holds nothing that is not for everybody. An operator may ask the node that is here.
func TestHostsThatAreAnswered(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t, func(c *edge.Config) { c.Dev, c.Hosts = false, []string{"example.org"} })
	_, port, _ := net.SplitHostPort(s.addr)
	for request, want := range map[string]int{
		"GET /healthz HTTP/1.1\r\nHost: 10.1.2.3\r\n":                200,
		"GET /readyz HTTP/1.0\r\n":                                   200,
		"GET /api/feed HTTP/1.1\r\nHost: 10.1.2.3\r\n":               421,
		"GET /api/feed HTTP/1.1\r\nHost: example.org:443\r\n":        200,
		"GET /api/feed HTTP/1.1\r\nHost: localhost:" + port + "\r\n": 200,
	} {
		if got := s.raw(t, request+"Connection: close\r\n\r\n"); len(got) != 1 || got[0] != want {
			t.Errorf("%q: %v, want %d", request, got, want)
		}
	}
}
