package edge

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"runtime/debug"
	"strings"
	"syscall"
	"time"

	"github.com/valyala/fasthttp"

	"ticketing/domain"
)

const (
	bodyLimit   = 1 << 20          // default for request bodies, in bytes
	headerLimit = 16 << 10         // in bytes
	slowRead    = 60 * time.Second // read timeout on routes with a bodyBound
)

func (g *Edge) newServer() *fasthttp.Server {
	// fasthttp would otherwise keep the largest buffers with each connection, and pass them on to later ones.
	fasthttp.SetBodySizePoolLimit(smallBody, maxKeptResponse)

	g.callbacks = new(callbacks)
	g.callbacks.edge.Store(g)
	return &fasthttp.Server{
		Handler:                      g.callbacks.serve,
		ErrorHandler:                 g.callbacks.refuseUnread,
		HeaderReceived:               g.callbacks.headerReceived,
		ExpectHandler:                g.callbacks.expect,
		ConnState:                    g.callbacks.connState,
		Concurrency:                  g.Config.MaxConns + 64, // the listener refuses first, with a proper error
		ReadBufferSize:               headerLimit,
		ReadTimeout:                  g.Config.ReadTimeout,
		WriteTimeout:                 g.Config.WriteTimeout,
		IdleTimeout:                  g.Config.IdleTimeout,
		MaxRequestBodySize:           bodyLimit,
		MaxRequestsPerConn:           1_000_000,
		DisablePreParseMultipartForm: true,
		NoDefaultServerHeader:        true,
		SecureErrorLogMessage:        true,
		CloseOnShutdown:              true,
		TCPKeepalive:                 true,
		Logger:                       debugLogger{g.Log},
	}
}

// Handle is the entry point of every request that fasthttp could parse.
func (g *Edge) Handle(ctx *fasthttp.RequestCtx) {
	g.prepare(ctx)
	defer g.unchunk(ctx) // last, when the header is complete
	defer func() {
		if r := recover(); r != nil {
			g.Log.Error("panic in a handler", "request", RequestID(ctx), "panic", fmt.Sprint(r), "stack", string(debug.Stack()))
			Problem(ctx, fasthttp.StatusInternalServerError, "")
			g.Metrics.Panics.Inc()
		}
	}()
	if status := g.check(ctx); status != 0 {
		detail := ""
		if status == fasthttp.StatusMisdirectedRequest {
			detail = unknownHostMessage(ctx.Request.Header.Host())
		}
		g.refuseUnrouted(ctx, status, detail)
		ctx.SetConnectionClose()
		return
	}
	if g.refusePlain(ctx) {
		return
	}
	if g.beginCORS(ctx) {
		defer finishCORS(ctx)
	} else {
		defer varyIfCacheable(ctx)
	}

	g.router(ctx)
}

// refuseUnrouted answers a request that does not reach the router. Scripts of allowed origins can read the error.
func (g *Edge) refuseUnrouted(ctx *fasthttp.RequestCtx, status int, detail string) {
	Problem(ctx, status, detail)
	g.allowOrigin(ctx)
	g.Metrics.refused.Inc()
}

// prepare sets the headers of every response: the request ID and the security headers.
func (g *Edge) prepare(ctx *fasthttp.RequestCtx) {
	setCommonHeaders(ctx, g.Now)
	if g.hsts != nil {
		ctx.Response.Header.SetCanonical(hdrHSTS, g.hsts)
	}
}

// setCommonHeaders sets the response headers that do not depend on the configuration.
func setCommonHeaders(ctx *fasthttp.RequestCtx, now func() time.Time) {
	h := &ctx.Response.Header
	if id := ctx.Request.Header.PeekBytes(hdrRequestID); validRequestID(id) {
		h.SetCanonical(hdrRequestID, id)
	} else {
		var buf [domain.IDLen]byte
		h.SetCanonical(hdrRequestID, domain.NewID(0, now(), Entropy()).Append(buf[:0]))
	}
	for i := range protection {
		h.SetCanonical(protection[i].Name, protection[i].value)
	}
}

// Header names and values as the byte slices that fasthttp takes. They must not be modified.
var (
	hdrRequestID = []byte("X-Request-Id")
	hdrHSTS      = []byte("Strict-Transport-Security")
	HdrCSP       = []byte("Content-Security-Policy")
	HdrCache     = []byte("Cache-Control")

	protection = []struct{ Name, value []byte }{
		{HdrCSP, []byte("default-src 'none'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'; sandbox")},
		{HdrCache, []byte("no-store")},
		{[]byte("X-Content-Type-Options"), []byte("nosniff")},
		{[]byte("X-Frame-Options"), []byte("DENY")},
		// Not no-referrer: browsers would send "Origin: null" with our own forms.
		{[]byte("Referrer-Policy"), []byte("same-origin")},
		{[]byte("Cross-Origin-Opener-Policy"), []byte("same-origin")},
		{[]byte("Cross-Origin-Resource-Policy"), []byte("same-origin")},
		{[]byte("Permissions-Policy"), []byte("camera=(), microphone=(), geolocation=(), payment=(), usb=()")},
	}
)

func validRequestID(id []byte) bool {
	if len(id) < 8 || len(id) > 64 {
		return false
	}
	for _, c := range id {
		if !((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' || c == '-') {
			return false
		}
	}
	return true
}

// RequestID returns the ID that identifies a request in the response and the log. It is the client's X-Request-Id if
// that is valid.
func RequestID(ctx *fasthttp.RequestCtx) string {
	return string(ctx.Response.Header.PeekBytes(hdrRequestID))
}

// refuseUnread responds to a request that fasthttp could not read.
func (g *Edge) refuseUnread(ctx *fasthttp.RequestCtx, err error) {
	c := unwrapConn(ctx.Conn())
	if !c.used.Load() {
		_ = c.Close() // an unused preconnect from a browser
		return
	}

	defer func() { ctx.Request = fasthttp.Request{} }() // see dropBuffers
	if !c.beginWork() {
		lingerOnClose(ctx)
		g.refuseBusy(ctx, c)
		return
	}
	defer c.endWork()

	// The request may have waited beyond the deadline of the handshake or the previous response, which fasthttp keeps.
	_ = c.SetWriteDeadline(time.Now().Add(g.Config.WriteTimeout)) // the write reports a broken connection

	var small *fasthttp.ErrSmallBuffer
	var timeout net.Error
	status := fasthttp.StatusBadRequest
	detail := ""
	switch {
	case errors.As(err, &small):
		status = fasthttp.StatusRequestHeaderFieldsTooLarge
	case errors.Is(err, fasthttp.ErrBodyTooLarge):
		status = fasthttp.StatusRequestEntityTooLarge
		detail = g.tooLarge(&ctx.Request.Header)
	case errors.As(err, &timeout) && timeout.Timeout(), strings.Contains(err.Error(), "i/o timeout"):
		status = fasthttp.StatusRequestTimeout
	}

	if status != fasthttp.StatusRequestTimeout {
		lingerOnClose(ctx)
	}
	ctx.Response.Reset()
	if status == fasthttp.StatusRequestEntityTooLarge && c.request.refusal != 0 {
		g.refuseBody(ctx, c)
		return
	}
	if status == fasthttp.StatusRequestEntityTooLarge && g.routeOversizeForm(ctx) {
		return
	}

	g.prepare(ctx)
	g.refuseUnrouted(ctx, status, detail)
	ctx.SetConnectionClose()
}

// headerReceived decides how much of a body the server reads. It cannot refuse the request itself.
func (g *Edge) headerReceived(h *fasthttp.RequestHeader) fasthttp.RequestConfig {
	ctx := requestOf(h)
	c := unwrapConn(ctx.Conn())
	if g.manyConnections() {
		g.followProxy(ctx, c)
	}

	if !c.admitHeader(h) {
		c.evictNow() // so that serve refuses the request
		lingerOnClose(ctx)
		stripRequest(ctx)
		return fasthttp.RequestConfig{}
	}
	return g.admitBody(ctx, c)
}

// serve is the server's handler.
func (g *Edge) serve(ctx *fasthttp.RequestCtx) {
	c := unwrapConn(ctx.Conn())
	if c.beginWork() {
		c.bodyReceived(&ctx.Request)
		g.Handle(ctx)
		g.holdResponse(ctx, c)
		g.limitKeepAlive(ctx)
		c.streamFile(&ctx.Response)
		g.paceResponse(ctx, c)
		c.endWork()
	} else {
		g.refuseBusy(ctx, c)
	}

	if c.request.file != nil || !isDownload(&ctx.Response) { // the writer of a download may still use the request
		c.dropBuffers(ctx)
	}
}

// refuseBusy responds to a request for which the server has no memory, and closes the connection.
func (g *Edge) refuseBusy(ctx *fasthttp.RequestCtx, c *conn) {
	c.farewell.Store(true)
	g.prepare(ctx)
	g.refuseOverload(&Call{RequestCtx: ctx, Edge: g, Route: &Route{Page: true}})
	g.allowOrigin(ctx)
	ctx.SetConnectionClose()
}

// expect accepts or refuses a request with "Expect: 100-continue" before the client sends the body.
func (g *Edge) expect(ctx *fasthttp.RequestCtx) int {
	status := fasthttp.StatusContinue
	detail := ""
	h := &ctx.Request.Header
	c := unwrapConn(ctx.Conn())
	if c.isEvicted() {
		lingerOnClose(ctx)
		g.refuseBusy(ctx, c)
		c.dropBuffers(ctx)
		return ctx.Response.StatusCode()
	}

	if st := g.check(ctx); st != 0 {
		status = st
	} else if h.ContentLength() > c.request.readLimit {
		status = fasthttp.StatusRequestEntityTooLarge
		detail = g.tooLarge(h)
	}
	if status == fasthttp.StatusContinue {
		// fasthttp would write "100 Continue" under the deadline of the connection's previous response.
		_ = ctx.Conn().SetWriteDeadline(time.Now().Add(g.Config.WriteTimeout)) // the write reports a broken connection
		return status
	}

	defer c.dropBuffers(ctx)
	lingerOnClose(ctx) // a client need not wait for 100 Continue
	if status == fasthttp.StatusRequestEntityTooLarge && c.request.refusal != 0 {
		g.refuseBody(ctx, c)
		return ctx.Response.StatusCode()
	}
	if status == fasthttp.StatusRequestEntityTooLarge && g.routeOversizeForm(ctx) {
		return ctx.Response.StatusCode()
	}

	g.prepare(ctx)
	g.refuseUnrouted(ctx, status, detail)
	return status
}

// debugLogger logs fasthttp's messages at debug level, because clients cause all of them.
type debugLogger struct{ log *slog.Logger }

func (q debugLogger) Printf(format string, args ...any) {
	q.log.Debug("http", "message", fmt.Sprintf(format, args...))
}

// fileLimit returns how many connections the open file limit allows. It reserves a fifth of the descriptors, and at
// least what the databases need, because a database that cannot open a file stops the process.
func fileLimit() int {
	const databases = 256
	var lim syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &lim); err != nil {
		return databases
	}
	limit := int(min(lim.Cur, 1<<30))
	return max(16, limit-max(limit/5, databases))
}
