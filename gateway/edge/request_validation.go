package edge

import (
	"bytes"
	"net/http"
	"unicode/utf8"

	"github.com/valyala/fasthttp"
)

// check validates a request before routing, and returns the error status or 0. It accepts only the canonical spelling
// of a path, so that later stages cannot interpret the path differently.
func (g *Edge) check(ctx *fasthttp.RequestCtx) int {
	h := &ctx.Request.Header
	if !h.IsHTTP11() && !bytes.Equal(h.Protocol(), http10) {
		return http.StatusHTTPVersionNotSupported
	}
	if !knownMethod(h.Method()) {
		return http.StatusNotImplemented
	}

	fields := 0
	for k := range h.All() {
		fields++
		if fields > 100 {
			return http.StatusRequestHeaderFieldsTooLarge
		}
		if bytes.IndexByte(k, ' ') >= 0 {
			return http.StatusBadRequest
		}
	}

	if !originForm(h.RequestURI()) {
		return http.StatusBadRequest
	}
	if !g.allowedHost(h.Host()) && !healthCheck(h.RequestURI()) {
		return http.StatusMisdirectedRequest
	}
	if !canonicalPath(ctx.URI().PathOriginal(), ctx.Path()) {
		return http.StatusBadRequest
	}
	if len(h.PeekBytes(hdrExpect)) > 0 && !ctx.Request.MayContinue() {
		return http.StatusExpectationFailed
	}
	return 0
}

var (
	http10    = []byte("HTTP/1.0")
	hdrExpect = []byte("Expect")
	hdrOrigin = []byte("Origin")
	hdrSite   = []byte("Sec-Fetch-Site")
)

func knownMethod(m []byte) bool {
	switch string(m) {
	case "GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS":
		return true
	}
	return false
}

// originForm reports whether target is in origin form. It rejects absolute URIs, authorities, "*", and paths that a
// browser could interpret as another host.
func originForm(target []byte) bool {
	return len(target) > 0 && target[0] == '/' && !(len(target) > 1 && (target[1] == '/' || target[1] == '\\')) &&
		bytes.IndexByte(target, '#') < 0
}

// healthCheck reports whether target is a health check. These are exempt from the host check, because some load
// balancers can only send the node's IP address.
func healthCheck(target []byte) bool {
	return string(target) == "/healthz" || string(target) == "/readyz" || string(target) == "/quorumz"
}

// allowedHost checks the raw Host header, because fasthttp's URI parser drops user information and turns "evil@good"
// into "good". An explicit port 443 is equivalent to none (RFC 9110, 4.2.3).
func (g *Edge) allowedHost(host []byte) bool {
	hosts := *g.hosts.Load()
	if hosts[string(host)] {
		return true
	}
	host = bytes.ToLower(host)
	return hosts[string(host)] || (!g.Config.Dev && hosts[string(bytes.TrimSuffix(host, valPort443))])
}

var valPort443 = []byte(":443")

// canonicalPath reports whether a raw path is free of dot segments, empty segments, backslashes, semicolons, control
// characters, and escapes that could hide any of them.
func canonicalPath(raw, decoded []byte) bool {
	prev := byte(0)
	escaped := false
	for i := 0; i < len(raw); i++ {
		c := raw[i]
		switch {
		case c == ';' || c == '\\' || c < 0x20 || c == 0x7f:
			return false
		case c == '/' && prev == '/' && i > 0:
			return false
		case c == '%':
			escaped = true
			if i+2 >= len(raw) || !allowedEscape(raw[i+1], raw[i+2]) {
				return false
			}
		case c == '.' && prev == '/' && dotSegment(raw[i:]):
			return false
		case c >= 0x80:
			escaped = true
		}
		prev = c
	}

	if !escaped {
		return true
	}

	for _, c := range decoded {
		if c < 0x20 || c == 0x7f {
			return false
		}
	}
	return utf8.Valid(decoded)
}

// dotSegment reports whether rest begins with the segment "." or "..".
func dotSegment(rest []byte) bool {
	seg, _, _ := bytes.Cut(rest, []byte{'/'})
	return string(seg) == "." || string(seg) == ".."
}

// allowedEscape reports whether %ab is a well-formed escape of anything but "/", "\", "%", "." and NUL.
func allowedEscape(a, b byte) bool {
	hi, ok1 := hexDigit(a)
	lo, ok2 := hexDigit(b)
	if !ok1 || !ok2 {
		return false
	}
	switch hi<<4 | lo {
	case '/', '\\', '%', '.', 0:
		return false
	}
	return true
}

func hexDigit(c byte) (byte, bool) {
	switch {
	case c >= '0' && c <= '9':
		return c - '0', true
	case c|0x20 >= 'a' && c|0x20 <= 'f':
		return c | 0x20 - 'a' + 10, true
	}
	return 0, false
}

func unsafeMethod(m []byte) bool {
	switch string(m) {
	case "GET", "HEAD", "OPTIONS":
		return false
	}
	return true
}
