package edge

import (
	"bytes"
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
	bodyLimit   = 1 << 20          // of a request whose route asks for no more
	headerLimit = 16 << 10         // of a request's headers
	slowRead    = 60 * time.Second // for bodies that have a bound of their own
)

func (g *Edge) newServer() *fasthttp.Server {
	return &fasthttp.Server{
		Handler:                      g.serve,
		ErrorHandler:                 g.refuseUnread,
		HeaderReceived:               g.headerReceived,
		ExpectHandler:                g.expect,
		ConnState:                    g.conns.state,
		Concurrency:                  g.Config.MaxConns + 64, // the listener refuses first, in our own words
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
		Logger:                       quiet{g.Log},
	}
}

// Handle is the outermost layer of every request that could be read.
func (g *Edge) Handle(ctx *fasthttp.RequestCtx) {
	g.prepare(ctx)
	defer unchunk(ctx) // last, when the header is complete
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
			detail = strangeHost(ctx.Request.Header.Host())
		}
		g.refuseUnrouted(ctx, status, detail)
		ctx.SetConnectionClose()
		return
	}
	if g.refusePlain(ctx) {
		return
	}
	if g.guest(ctx) {
		defer release(ctx)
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

// prepare sets what every reply carries: the request's id and the headers that protect a browser.
func (g *Edge) prepare(ctx *fasthttp.RequestCtx) {
	stamp(ctx, g.Now)
	if g.hsts != nil {
		ctx.Response.Header.SetCanonical(hdrHSTS, g.hsts)
	}
}

// stamp sets those of them that need no settings.
func stamp(ctx *fasthttp.RequestCtx, now func() time.Time) {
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

// The header names and values that every reply uses, as fasthttp wants them. Nobody changes them.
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
		if !(c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '.' || c == '_' || c == '-') {
			return false
		}
	}
	return true
}

// RequestID is the id of a request in its reply and in the log: the client's own, if it sent a good one.
func RequestID(ctx *fasthttp.RequestCtx) string {
	return string(ctx.Response.Header.PeekBytes(hdrRequestID))
}

// refuseUnread answers a request that fasthttp could not read.
func (g *Edge) refuseUnread(ctx *fasthttp.RequestCtx, err error) {
	grant := g.bodies.cancel(&ctx.Request.Header)
	if c := within(ctx.Conn()); c != nil && !c.used.Load() {
		_ = c.Close() // a browser opened it in advance, and sent no request
		return
	}
	var small *fasthttp.ErrSmallBuffer
	var timeout net.Error
	status, detail := fasthttp.StatusBadRequest, ""
	switch {
	case errors.As(err, &small):
		status = fasthttp.StatusRequestHeaderFieldsTooLarge
	case errors.Is(err, fasthttp.ErrBodyTooLarge):
		status, detail = fasthttp.StatusRequestEntityTooLarge, g.tooLarge(&ctx.Request.Header)
	case errors.As(err, &timeout) && timeout.Timeout(), strings.Contains(err.Error(), "i/o timeout"):
		status = fasthttp.StatusRequestTimeout
	}
	if status != fasthttp.StatusRequestTimeout {
		lingerOnClose(ctx)
	}
	ctx.Response.Reset()
	if status == fasthttp.StatusRequestEntityTooLarge && grant != nil {
		g.refuseLargeBody(ctx, grant)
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
	g.bodies.cancel(h) // left by a broken connection that used the same header
	if rt := g.bodies.routeOf(h); rt != nil {
		return g.admitLargeBody(h, rt)
	}
	return g.readLimits(h)
}

// readLimits gives operators the limit of a route that has its own, and everyone else the usual one.
func (g *Edge) readLimits(h *fasthttp.RequestHeader) fasthttp.RequestConfig {
	if b := g.boundOf(h); b != nil {
		return fasthttp.RequestConfig{ReadTimeout: slowRead, MaxRequestBodySize: b.limit}
	}
	return fasthttp.RequestConfig{MaxRequestBodySize: bodyLimit}
}

// boundOf finds the bound of its own that a request's body has; nil: it has none, or is not an operator's.
func (g *Edge) boundOf(h *fasthttp.RequestHeader) *bodyBound {
	for i := range g.bounds {
		if b := &g.bounds[i]; b.match(h) && g.presentsOperator(h) {
			return b
		}
	}
	return nil
}

// tooLarge says how large a body may be that has a bound of its own; else nothing, as its route may take less than is usual.
func (g *Edge) tooLarge(h *fasthttp.RequestHeader) string {
	if b := g.boundOf(h); b != nil {
		return fmt.Sprintf("The request body must be at most %d bytes.", b.limit)
	}
	return ""
}

// expect decides about "Expect: 100-continue" before the client sends the body.
func (g *Edge) expect(ctx *fasthttp.RequestCtx) int {
	status, detail := fasthttp.StatusContinue, ""
	h := &ctx.Request.Header
	grant := g.bodies.find(h)
	if st := g.check(ctx); st != 0 {
		status = st
	} else if grant != nil && h.ContentLength() > grant.readLimit ||
		grant == nil && h.ContentLength() > g.readLimits(h).MaxRequestBodySize {
		status, detail = fasthttp.StatusRequestEntityTooLarge, g.tooLarge(h)
	}
	if status == fasthttp.StatusContinue {
		// fasthttp would write "100 Continue" under the deadline of the connection's previous response.
		_ = ctx.Conn().SetWriteDeadline(time.Now().Add(g.Config.WriteTimeout)) // the write reports a broken connection
		return status
	}
	lingerOnClose(ctx) // a client need not wait for 100 Continue
	if g.bodies.cancel(h); status == fasthttp.StatusRequestEntityTooLarge && grant != nil {
		g.refuseLargeBody(ctx, grant)
		return ctx.Response.StatusCode()
	}
	if status == fasthttp.StatusRequestEntityTooLarge && g.routeOversizeForm(ctx) {
		return ctx.Response.StatusCode()
	}
	g.prepare(ctx)
	g.refuseUnrouted(ctx, status, detail)
	return status
}

// bodyBound is a route whose body has a bound of its own.
type bodyBound struct {
	method, prefix, suffix []byte
	named                  bool // there is a name between prefix and suffix
	limit                  int
}

func (b *bodyBound) match(h *fasthttp.RequestHeader) bool {
	if !bytes.Equal(h.Method(), b.method) {
		return false
	}
	path := h.RequestURI()
	if i := bytes.IndexByte(path, '?'); i >= 0 {
		path = path[:i]
	}
	if !b.named {
		return bytes.Equal(path, b.prefix)
	}
	return len(path) >= len(b.prefix)+len(b.suffix) && bytes.HasPrefix(path, b.prefix) && bytes.HasSuffix(path, b.suffix)
}

// quiet passes what fasthttp reports to the log, at debug level: all of it is caused by clients.
type quiet struct{ log *slog.Logger }

func (q quiet) Printf(format string, args ...any) {
	q.log.Debug("http", "message", fmt.Sprintf(format, args...))
}

// fileLimit is how many connections the limit on open files leaves: a fifth of the files, and not less than the databases need, are not for
// connections. A database that cannot open a file stops the process.
func fileLimit() int {
	const databases = 256
	var lim syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &lim); err != nil {
		return databases
	}
	limit := int(min(lim.Cur, 1<<30))
	return max(16, limit-max(limit/5, databases))
}
