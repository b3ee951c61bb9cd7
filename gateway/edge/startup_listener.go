package edge

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/valyala/fasthttp"
)

const (
	startupConns       = 1024             // maximum connections during startup; half of them may wait
	startupMemory      = 512 << 10        // the part of the memory limit that allows one of them
	startupHeaderCost  = 96 << 10         // the most that the header of a waiting request may take
	startupReadTimeout = 10 * time.Second // for the TLS handshake and the request header
	starting           = "This server is starting. Try again in a moment."
)

// StartupListener answers health checks while the server starts. Other requests wait, and get 503 if the server is not
// ready in time. From the first Accept on, the server gets all connections, including those that wait.
type StartupListener struct {
	net.Listener
	patience time.Duration
	seats    chan struct{}
	inside   chan net.Conn
	opening  sync.Once
	open     chan struct{}
	closed   chan struct{}
	err      error // the Accept error; set before closed is closed
}

// NewStartupListener serves ln until it is closed. secure must be the server's TLS configuration, or nil for plain
// HTTP. patience is how long a request waits for the server. memoryLimit is that of the process in bytes, or 0.
func NewStartupListener(ln net.Listener, secure *tls.Config, patience time.Duration,
	memoryLimit int64) *StartupListener {
	fitting := max(2, int(cmp.Or(memoryLimit, assumedMemory)/startupMemory))
	p := &StartupListener{
		Listener: &listener{Listener: ln, tls: secure},
		patience: patience,
		inside:   make(chan net.Conn),
		seats:    make(chan struct{}, min(startupConns, fitting, fileLimit())),
		open:     make(chan struct{}),
		closed:   make(chan struct{}),
	}
	go p.receive()
	return p
}

// Accept implements net.Listener.
func (p *StartupListener) Accept() (net.Conn, error) {
	p.opening.Do(func() { close(p.open) })
	select {
	case c := <-p.inside:
		return c, nil
	case <-p.closed:
		return nil, p.err
	}
}

func (p *StartupListener) receive() {
	defer close(p.closed)
	for {
		var c net.Conn
		if c, p.err = p.Listener.Accept(); p.err != nil {
			return
		}
		if p.isOpen() {
			p.inside <- c // the server calls Accept until it fails
			continue
		}
		p.seats <- struct{}{}
		go func() {
			if !p.serveConn(c) {
				c.Close()
			}
			<-p.seats
		}()
	}
}

func (p *StartupListener) isOpen() bool {
	select {
	case <-p.open:
		return true
	default:
		return false
	}
}

// serveConn reads a connection's first request header. It either responds itself, or hands the connection to the server
// and reports true.
func (p *StartupListener) serveConn(c net.Conn) (taken bool) {
	var ctx fasthttp.RequestCtx
	var seen bytes.Buffer
	_ = c.SetDeadline(time.Now().Add(startupReadTimeout))
	_ = ctx.Request.Header.Read(bufio.NewReaderSize(io.TeeReader(c, &seen), headerLimit)) // the server reports errors
	if seen.Len() == 0 || (!p.isOpen() && headerCost(&ctx.Request.Header) > startupHeaderCost) {
		return false
	}
	if p.isOpen() || (!healthCheck(ctx.RequestURI()) && len(p.seats) <= cap(p.seats)/2) {
		_ = c.SetDeadline(time.Time{})
		unread(c, seen.Bytes())
		select {
		case p.inside <- c:
			return true
		case <-p.closed:
		case <-time.After(p.patience):
		}
	}

	respondStarting(&ctx)
	_ = c.SetDeadline(time.Now().Add(time.Second))
	_, _ = ctx.Response.WriteTo(c)
	_, _ = io.Copy(io.Discard, c) // closing with unread input would reset the connection
	return false
}

// respondStarting writes the response during startup: 200 for /healthz, and 503 for all other requests.
func respondStarting(ctx *fasthttp.RequestCtx) {
	setCommonHeaders(ctx, time.Now)
	ctx.SetConnectionClose()
	ctx.Response.SkipBody = ctx.IsHead()
	if string(ctx.RequestURI()) == "/healthz" {
		ctx.SuccessString("application/json", `{"ok":true}`)
		return
	}

	ctx.SetStatusCode(http.StatusServiceUnavailable)
	ctx.Response.Header.Set("Retry-After", "1")
	switch {
	case string(ctx.RequestURI()) == "/readyz", string(ctx.RequestURI()) == "/quorumz":
		ctx.SetContentType("application/json")
		ctx.SetBodyString(`{"ready":false,"detail":{"starting":true}}`)
	case bytes.Contains(ctx.Request.Header.Peek("Accept"), []byte("text/html")):
		ctx.SetBodyString(starting)
	default:
		Problem(ctx, http.StatusServiceUnavailable, starting)
	}
}
