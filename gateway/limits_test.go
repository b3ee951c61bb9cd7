package gateway

import (
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"ticketing/gateway/edge"
)

// limited is a site with the usual limits.
func limited(t *testing.T, change ...func(*edge.Config)) *site {
	return newSite(t, append(change, func(c *edge.Config) { c.Limits = 1 })...)
}

// Rows 45 and 44: failures on one account are slowed down, but its owner gets in.
func TestWrongPasswords45(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	owner := s.anonymous()
	a := owner.do("POST", "/api/users/signup", signUpAnn).want(201)
	device := ""
	for _, k := range (&http.Response{Header: a.Header}).Cookies() {
		if k.Name == "device" {
			device = "device=" + k.Value
		}
	}
	sign := func(email, password string, headers ...string) response {
		return s.anonymous().do("POST", "/api/users/signin", `{"email":"`+email+`","password":"`+password+`"}`, headers...)
	}
	tried, refused := 0, 0
	for range 30 {
		switch a := sign("ann@example.org", "wrong"); a.Status {
		case 401:
			tried++
		case 429:
			if refused++; a.Header.Get("Retry-After") != "1" || !strings.Contains(a.Header.Get("RateLimit"), "r=0") || a.Header.Get("RateLimit-Policy") == "" {
				t.Fatalf("%v", a.Header)
			}
		default:
			a.want(429)
		}
	}
	if tried != freeFailures {
		t.Errorf("%d passwords were tried at once, want %d", tried, freeFailures)
	}
	unknown := 0
	for range 10 {
		if sign("nobody@example.org", "wrong").Status == 429 {
			unknown++
		}
	}
	if unknown != 10-freeFailures {
		t.Error("an unknown account answers otherwise") // and so tells that it is unknown
	}
	sign("ann@example.org", "correct horse battery").want(429)
	sign("ann@example.org", "correct horse battery", "Cookie", device).want(200) // a known browser
	sign("bob@example.org", "wrong", "Cookie", device).want(401)

	// Whoever guesses on and on gets some 18 guesses in the first hour, 4 in the others, and never all of the attempts.
	guesses := 0
	for range 3600 {
		s.clock.advance(time.Second)
		if sign("eve@example.org", "wrong").Status == 401 {
			guesses++
		}
	}
	if guesses < 10 || guesses > 20 {
		t.Errorf("%d guesses in an hour", guesses)
	}
	wait, err := strconv.Atoi(sign("eve@example.org", "wrong").want(429).Header.Get("Retry-After"))
	if err != nil || wait > int(lastDelay/time.Second) {
		t.Errorf("a wait of %d s", wait)
	}
	// The owner without a known browser waits, and gets in: no failure blocks for ever.
	s.clock.advance(lastDelay)
	sign("ann@example.org", "correct horse battery").want(200)
	sign("ann@example.org", "wrong").want(401) // forgotten
}

func TestSignUpsByAddress46(t *testing.T) {
	proxy := func(c *edge.Config) { c.Proxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")} }
	s := limited(t, proxy)
	from := func(i int, address string) int {
		return s.anonymous().do("POST", "/api/users/signup", fmt.Sprintf(`{"email":"u%d@example.org","password":"correct horse battery"}`, i),
			"X-Forwarded-For", address).Status
	}
	for i := range 5 {
		if st := from(i, fmt.Sprintf("2001:db8:1:2::%x", i*7919+1)); st != 201 {
			t.Fatalf("sign-up %d: %d", i, st)
		}
	}
	if st := from(6, "2001:db8:1:2:ffff::1"); st != 429 {
		t.Errorf("row 46: the sixth address of one /64: %d", st)
	}
	if st := from(7, "2001:db8:1:3::1"); st != 201 {
		t.Errorf("another network: %d", st)
	}
	if st := from(8, "192.0.2.1"); st != 201 {
		t.Errorf("an IPv4 address: %d", st)
	}
	s.clock.advance(12 * time.Minute)
	if st := from(9, "2001:db8:1:2::1"); st != 201 {
		t.Errorf("after a fifth of the hour: %d", st)
	}
}

func TestReadsAndWritesAreLimited(t *testing.T) {
	s := limited(t)
	c := s.signedIn("ann", 0)
	for i := range writesPerMinute {
		if a := c.do("POST", "/api/posts", `{"title":"t","body":"b"}`); a.Status != 201 {
			t.Fatalf("write %d: %d", i, a.Status)
		}
	}
	a := c.do("POST", "/api/posts", `{"title":"t","body":"b"}`).want(429)
	if a.Header.Get("Retry-After") != "1" || a.Header.Get("RateLimit-Policy") != `"writes";q=120;w=60` || a.Header.Get("RateLimit") != `"writes";r=0;t=1` {
		t.Errorf("%v", a.Header)
	}
	c.do("GET", "/api/feed", "").want(200)
	s.signedIn("bob", 0).do("POST", "/api/posts", `{"title":"t","body":"b"}`).want(201)
	// A program that cannot say who it is is counted by its address, and /healthz never.
	bad := &client{site: s, bearer: "x.y.z"}
	for range readsPerMinute {
		bad.do("GET", "/api/users/me", "").want(401)
	}
	bad.do("GET", "/api/users/me", "").want(429)
	s.anonymous().do("GET", "/api/feed", "").want(429)
	s.anonymous().do("GET", "/healthz", "").want(200)
}

// What somebody may do is no more for having signed in twice.
func TestSessionsShareAllowances(t *testing.T) {
	s := limited(t)
	first, second := s.anonymous(), s.anonymous()
	first.do("POST", "/api/users/signup", signUpAnn).want(201)
	second.do("POST", "/api/users/signin", `{"email":"ann@example.org","password":"correct horse battery"}`).want(200)
	for range writesPerMinute {
		first.do("POST", "/api/posts", `{"title":"t","body":"b"}`).want(201)
	}
	second.do("POST", "/api/posts", `{"title":"t","body":"b"}`).want(429)
}

// Row 38: requests in one segment count as many.
func TestPipelinedRequestsAreCounted38(t *testing.T) {
	s := limited(t)
	const one = "GET /api/feed HTTP/1.1\r\nHost: HOST\r\n\r\n"
	got := s.raw(t, strings.Repeat(one, readsPerMinute)+strings.Replace(one, "\r\n\r\n",
		"\r\nConnection: close\r\n\r\n", 1))
	if len(got) != readsPerMinute+1 || slices.Index(got, 429) != readsPerMinute {
		t.Errorf("%d answers, the first refusal is number %d", len(got), slices.Index(got, 429))
	}
}

// A proxy that we trust and that was asked by plain HTTP gets what the plain listener answers.
func TestPlainHTTPAtTheProxy(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t, func(c *edge.Config) {
		c.Dev, c.Hosts, c.Proxies = false, []string{"127.0.0.1"}, []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}
	})
	noRedirects := &http.Client{Transport: s.http.Transport,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	for path, want := range map[string]int{"/posts/1?a=b": 308, "/api/feed": 403} {
		req, _ := http.NewRequest("GET", "http://"+s.addr+path, nil)
		req.Header.Set("X-Forwarded-Proto", "http")
		resp, err := noRedirects.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != want || want == 308 && resp.Header.Get("Location") != "https://"+s.addr+path {
			t.Errorf("%s: %d %v", path, resp.StatusCode, resp.Header)
		}
	}
	noRedirects.CloseIdleConnections()
}

// One connection too many is refused like everything else, and costs the others nothing.
func TestTooManyConnections(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t, func(c *edge.Config) { c.MaxConns = 8 })
	var conns []net.Conn
	for range 8 {
		nc, err := net.Dial("tcp", s.addr)
		if err != nil {
			t.Fatal(err)
		}
		defer nc.Close()
		conns = append(conns, nc)
	}
	const get = "GET /healthz HTTP/1.1\r\nHost: HOST\r\nConnection: close\r\n\r\n"
	if got := s.raw(t, get); len(got) != 1 || got[0] != 503 { // raw checks body and headers
		t.Errorf("one too many: %v", got)
	}
	for _, nc := range conns[1:] {
		nc.Close()
	}
	for end := time.Now().Add(time.Minute); ; {
		if got := s.raw(t, get); len(got) == 1 && got[0] == 200 {
			break
		} else if time.Now().After(end) {
			t.Fatalf("not served again: %v", got)
		}
	}
}
