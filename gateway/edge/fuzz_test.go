package edge

import (
	"bufio"
	"bytes"
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

// The parsers of bytes that clients choose: none panics, every fault is the client's, and what is accepted has one spelling.

// What fasthttp cannot read gets an answer of ours, with every header that protects.
func FuzzUnread(f *testing.F) {
	for _, s := range []string{"", "x", "GET / HTTP/1.1\r\nHost", "POST / HTTP/1.1\r\nContent-Length: 2097152\r\n\r\n", "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n"} {
		f.Add([]byte(s))
	}
	g := newEdge(Config{Hosts: []string{"example.org"}})
	f.Fuzz(func(t *testing.T, b []byte) {
		var req fasthttp.Request
		err := req.ReadLimitBody(bufio.NewReader(bytes.NewReader(b)), bodyLimit)
		if err == nil {
			return
		}
		var ctx fasthttp.RequestCtx
		c := stalledConn(t)
		c.used.Store(true)
		ctx.Init2(c, nil, false)
		g.refuseUnread(&ctx, err)
		if status := ctx.Response.StatusCode(); status < 400 || status >= 500 {
			t.Errorf("%d for %q: %s", status, b, ctx.Response.Body())
		}
		for i := range protection {
			if len(ctx.Response.Header.PeekBytes(protection[i].Name)) == 0 {
				t.Errorf("no %s for %q", protection[i].Name, b)
			}
		}
	})
}

func FuzzHost(f *testing.F) {
	for _, s := range []string{"example.org", "EXAMPLE.org:443", "evil@example.org", "[::1]:8443", "[::1", "example.org:", "example.org.", ""} {
		f.Add(s)
	}
	g := &Edge{Config: Config{Hosts: []string{"example.org", "::1"}}}
	g.SetHosts(&net.TCPAddr{Port: 8443})
	allowed := map[string]bool{"example.org": true, "example.org:8443": true, "[::1]": true, "[::1]:8443": true,
		"localhost:8443": true, "127.0.0.1:8443": true}
	known := func(host string) bool { return allowed[strings.TrimSuffix(strings.ToLower(host), ":443")] }
	f.Fuzz(func(t *testing.T, s string) {
		if g.allowedHost([]byte(s)) && !known(s) {
			t.Errorf("%q is answered", s)
		}
		if u := g.secureURL(s); u != "" && !known(strings.TrimPrefix(u, "https://")) {
			t.Errorf("%q leads to %q", s, u)
		}
	})
}

func FuzzToken(f *testing.F) {
	tok := newTokens(oneKey{}, time.Now)
	f.Add([]byte("a.b.c"))
	f.Add([]byte("eyJhbGciOiJub25lIn0.e30."))
	f.Fuzz(func(t *testing.T, b []byte) {
		if _, err := tok.verify(ForAPI, b); domain.KindOf(err) != domain.Unauthorized {
			t.Errorf("%q: %v", b, err)
		}
	})
}

func FuzzJSON(f *testing.F) {
	for _, s := range []string{`{"text":"\ud800"}`, `[[[[`, `"\\"`, "", `{"a":1,"a":2}`, `{"a":{"b":7}}`} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		var v struct {
			Text string
			ID   domain.ID
		}
		if err := DecodeJSON(b, &v); err != nil {
			clientsFault(t, err)
		}
	})
}

func FuzzCSRFToken(f *testing.F) {
	k := newCSRF(make([]byte, 32))
	to := preBinding([]byte("0123456789abcdef"))
	made := k.Token(to)
	f.Add(made)
	f.Add(made[1:])
	f.Add("")
	other := preBinding([]byte("fedcba9876543210"))
	f.Fuzz(func(t *testing.T, token string) {
		if !k.valid(to, token) {
			return
		}
		// It is one of ours, then: for this binding only, and nothing close to it is another.
		if k.valid(other, token) {
			t.Errorf("%q is good for two", token)
		}
		for i := range token {
			changed := []byte(token)
			if changed[i] = 'A'; token[i] == 'A' {
				changed[i] = 'B'
			}
			if k.valid(to, string(changed)) {
				t.Errorf("%q is as good as %q", changed, token)
			}
		}
	})
}

func FuzzForwardedFor(f *testing.F) {
	for _, s := range []string{"1.2.3.4", "1.2.3.4, 10.0.0.1", "[::1]:80", "::ffff:1.2.3.4", ",", "10.0.0.1,10.0.0.2", "fe80::1%eth0", "unknown"} {
		f.Add(s)
	}
	proxies := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")}
	from := netip.MustParseAddr("10.0.0.1")
	f.Fuzz(func(t *testing.T, s string) {
		hops := 0
		a, stop := forwarded(proxies, from, []byte(s), &hops)
		if !a.IsValid() || a.Zone() != "" || a.Is4In6() || hops > maxHops+1 {
			t.Errorf("%q: %v after %d hops", s, a, hops)
		}
		if !trusted(proxies, a) && !stop {
			t.Errorf("%q: goes on behind %v", s, a)
		}
		addressKey(Auth, a)
	})
}

func FuzzDevice(f *testing.F) {
	l := newLimits(1, make([]byte, 32), nil)
	f.Add([]byte(""))
	f.Add(bytes.Repeat([]byte("A"), 64))
	f.Fuzz(func(t *testing.T, b []byte) {
		if _, ok := l.device(b, "a@example.org"); ok {
			t.Errorf("%q was guessed", b)
		}
	})
}

func FuzzBearer(f *testing.F) {
	f.Add([]byte("Bearer x"))
	f.Add([]byte("bearer  y"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if token, ok := bearer(b); ok && (len(token) == 0 || !bytes.HasSuffix(b, token)) {
			t.Errorf("%q holds %q", b, token)
		}
	})
}

func FuzzCursor(f *testing.F) {
	k := newCursors(make([]byte, 32))
	v := domain.Viewer{ID: domain.NewID(1, time.UnixMilli(1), 1)}
	f.Add("")
	f.Add(k.seal("feed", v, "abc"))
	f.Add(k.seal("feed", domain.Viewer{}, "abc"))
	f.Fuzz(func(t *testing.T, s string) {
		after, err := k.open("feed", v, s)
		if err != nil {
			clientsFault(t, err)
		} else if k.seal("feed", v, after) != s {
			t.Errorf("%q opens as %q", s, after)
		}
		if len(s) > 0 && len(s) < 300 {
			if got, err := k.open("x", v, k.seal("x", v, s)); err != nil || got != s {
				t.Errorf("%q came back as %q, %v", s, got, err)
			}
		}
	})
}

func FuzzIdempotencyKey(f *testing.F) {
	for _, s := range []string{"12345678", `"12345678"`, "", `""""""""`, "a b c d e f"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		k, err := parseIdempotencyKey(s)
		if err != nil {
			clientsFault(t, err)
		} else if again, err := parseIdempotencyKey(`"` + k + `"`); err != nil || again != k {
			t.Errorf("%q: %q, %v", s, again, err)
		}
	})
}

func FuzzIfMatch(f *testing.F) {
	for _, s := range []string{"*", `"1"`, `W/"1"`, `"18446744073709551615"`, `"01"`, `"a", "b"`, `"`, ""} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		v, err := parseIfMatch(s)
		if err != nil {
			clientsFault(t, err)
		} else if v == domain.AnyMatch && s != "*" {
			t.Errorf("%q matches everything", s)
		}
	})
}

func FuzzLimit(f *testing.F) {
	f.Add("20")
	f.Add("+1")
	f.Fuzz(func(t *testing.T, s string) {
		n, err := parseLimit(s)
		if err != nil {
			clientsFault(t, err)
		} else if n < 1 || n > domain.MaxLimit {
			t.Errorf("%q is %d", s, n)
		}
	})
}

func FuzzPath(f *testing.F) {
	for _, s := range []string{"/", "/a/b", "/a/../b", "/%2e", "/a//b", "/.hidden", "/a;b", "/%C3%A9", "/a%00"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if len(s) == 0 || s[0] != '/' || !originForm([]byte(s)) {
			return
		}
		var u fasthttp.URI
		if err := u.Parse(nil, []byte(s)); err != nil {
			return
		}
		raw := u.PathOriginal()
		if !canonicalPath(raw, u.Path()) {
			return
		}
		// What is accepted means the same to those who decode and those who do not, but for escaped characters.
		var again fasthttp.URI
		if err := again.Parse(nil, append([]byte(nil), raw...)); err != nil || string(again.Path()) != string(u.Path()) {
			t.Errorf("%q: %q, then %q", s, u.Path(), again.Path())
		}
		for _, part := range []string{"/../", "//", "\\", "\x00", "/./"} {
			if strings.Contains(string(u.Path()), part) {
				t.Errorf("%q decodes to %q", s, u.Path())
			}
		}
	})
}
