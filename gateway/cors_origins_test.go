package gateway

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"ticketing/gateway/edge"
)

func TestOriginPatterns(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t, func(c *edge.Config) {
		c.Origins = []string{"https://*.example.org", "http://*.example.net:8080", "capacitor://localhost"}
	})
	for origin, allowed := range map[string]bool{
		"https://app.example.org": true, "https://a.b.example.org": true, "http://a.example.net:8080": true,
		"capacitor://localhost": true,

		"https://example.org": false, "https://.example.org": false, "https://badexample.org": false,
		"http://app.example.org": false, "https://app.example.org:8443": false, "http://a.example.net": false,
		"https://app.example.org.example.com": false, "https://example.com/.example.org": false, "null": false,
	} {
		a := s.anonymous().do("GET", "/api/feed", "", "Origin", origin)
		if got := a.Header.Get("Access-Control-Allow-Origin"); (got == origin) != allowed {
			t.Errorf("%s: Access-Control-Allow-Origin is %q", origin, got)
		}
	}
}

func TestCORSHeaders(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t, func(c *edge.Config) { c.Origins = []string{appOrigin} })
	c := s.anonymous()
	h := c.do("OPTIONS", "/api/posts", "", fromApp("Access-Control-Request-Method", "POST")...).want(204).Header
	if allowed := strings.ToLower(h.Get("Access-Control-Allow-Headers")); !strings.Contains(allowed, "traceparent") {
		t.Errorf("allowed: %s", allowed)
	}
	if exposed := h.Get("Access-Control-Expose-Headers"); !strings.Contains(exposed, "Content-Disposition") {
		t.Errorf("exposed: %s", exposed)
	}
	for _, path := range []string{"/openapi.json", "/.well-known/jwks.json"} {
		for _, headers := range [][]string{nil, fromApp()} {
			vary := c.do("GET", path, "", headers...).want(200).Header.Get("Vary")
			if strings.Count(vary, "Origin") != 1 {
				t.Errorf("%s with %v: Vary is %q", path, headers, vary)
			}
		}
	}
}

// A script can read why its request was refused, also when that happens before routing.
func TestCORSOnEarlyErrors(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t, func(c *edge.Config) { c.Origins = []string{appOrigin} })
	for _, tc := range []struct {
		origin, path, more string
		allowed            bool
	}{
		{appOrigin, "/api/posts", "Content-Length: 9999999", true},
		{appOrigin, "/api/posts", "Content-Length: 9999999\r\nExpect: 100-continue", true},
		{appOrigin, "/api//posts", "Content-Length: 0", true},
		{appOrigin, "/login", "Content-Length: 9999999", false},
		{"http://other.example", "/api/posts", "Content-Length: 9999999", false},
	} {
		a := s.headOnly(t, "POST "+tc.path+" HTTP/1.1\r\nHost: "+s.addr+"\r\nOrigin: "+tc.origin+"\r\n"+tc.more)
		if a.StatusCode < 400 || (a.Header.Get("Access-Control-Allow-Origin") == tc.origin) != tc.allowed {
			t.Errorf("%+v: %d %v", tc, a.StatusCode, a.Header)
		}
	}
}

// headOnly sends the head of a request without its body, and returns the head of the response.
func (s *site) headOnly(t *testing.T, head string) *http.Response {
	t.Helper()
	conn, err := net.Dial("tcp", s.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, head+"\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	response, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		t.Fatal(err)
	}
	return response
}
