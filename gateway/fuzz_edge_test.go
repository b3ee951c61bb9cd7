package gateway

import (
	"bufio"
	"bytes"
	"net"
	"strings"
	"testing"

	"github.com/valyala/fasthttp"

	"ticketing/test/testutil/routetable"
)

// Whatever bytes come as a request, the answer is one of ours: no panic, no fault of the server's, and every header that protects.
func FuzzRequest(f *testing.F) {
	for _, tc := range rawCases() {
		if len(tc.in) < 4096 {
			f.Add([]byte(strings.ReplaceAll(tc.in, "HOST", "bench")))
		}
	}
	f.Add([]byte("GET /api/feed?limit=1&cursor=x HTTP/1.1\r\nHost: bench\r\nCookie: session=a.b.c; session=d\r\nIf-None-Match: \"1\"\r\nLast-Event-ID: 1\r\n\r\n"))
	f.Add([]byte("POST /api/posts HTTP/1.1\r\nHost: bench\r\nOrigin: null\r\nContent-Type: multipart/form-data; boundary=x\r\nContent-Length: 5\r\n\r\n--x--"))
	g, _ := benchGateway(f)

	// Every public route is a seed, except the stream, which needs a real connection.
	for _, r := range routetable.Load() {
		if r.Access <= routetable.Anyone && r.Pattern != "/api/events" {
			const rest = " HTTP/1.1\r\nHost: bench\r\nContent-Length: 0\r\n\r\n"
			f.Add([]byte(r.Method + " " + r.Path("blog", examplePost) + rest))
		}
	}

	f.Fuzz(func(t *testing.T, b []byte) {
		var ctx fasthttp.RequestCtx
		var req fasthttp.Request
		if req.ReadLimitBody(bufio.NewReader(bytes.NewReader(b)), bodyLimit) != nil {
			return // nothing is routed; see FuzzUnread in package edge
		}
		if bytes.HasPrefix(req.URI().PathOriginal(), []byte("/api/users/")) {
			return // hashes of passwords take too long here
		}
		ctx.Init(&req, &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}, nil)
		g.edge.Handle(&ctx)
		switch status := ctx.Response.StatusCode(); {
		case status == 501, status == 505, status == 503:
		case status >= 500 || status < 200:
			t.Errorf("%d for %q: %s", status, b, ctx.Response.Body())
		}
		for _, name := range securityHeaders {
			if len(ctx.Response.Header.Peek(name)) == 0 {
				t.Errorf("no %s for %q", name, b)
			}
		}
	})
}
