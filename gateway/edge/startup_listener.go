package edge

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/valyala/fasthttp"
)

const (
	porchSeats = 1024             // connections that a porch holds at most; half of them may wait
	porchRead  = 10 * time.Second // for a handshake and a request's header
	starting   = "This server is starting. Try again in a moment."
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
	err      error // why it is closed
}

// NewStartupListener answers on a listener until that is closed; secure is nil for plain HTTP, and the same as the server's.
// Requests wait for the server as long as patience says.
func NewStartupListener(ln net.Listener, secure *tls.Config, patience time.Duration) *StartupListener {
	p := &StartupListener{Listener: &listener{Listener: ln, tls: secure}, patience: patience, inside: make(chan net.Conn),
		seats: make(chan struct{}, min(porchSeats, fileLimit())), open: make(chan struct{}), closed: make(chan struct{})}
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
			p.inside <- c // a server accepts until it gets an error
			continue
		}
		p.seats <- struct{}{}
		go func() {
			if !p.attend(c) {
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

// attend answers a connection's first request, or reports that the server has taken it.
func (p *StartupListener) attend(c net.Conn) (taken bool) {
	var ctx fasthttp.RequestCtx
	var seen bytes.Buffer
	_ = c.SetDeadline(time.Now().Add(porchRead))
	_ = ctx.Request.Header.Read(bufio.NewReaderSize(io.TeeReader(c, &seen), headerLimit)) // the server names faults
	if seen.Len() == 0 {
		return false
	}
	if p.isOpen() || !healthCheck(ctx.RequestURI()) && len(p.seats) <= cap(p.seats)/2 {
		_ = c.SetDeadline(time.Time{})
		unread(c, seen.Bytes())
		select {
		case p.inside <- c:
			return true
		case <-p.closed:
		case <-time.After(p.patience):
		}
	}
	putOff(&ctx)
	_ = c.SetDeadline(time.Now().Add(time.Second))
	_, _ = ctx.Response.WriteTo(c)
	_, _ = io.Copy(io.Discard, c) // to close with a body unread would take the answer away
	return false
}

// putOff says that the server is starting.
func putOff(ctx *fasthttp.RequestCtx) {
	stamp(ctx, time.Now)
	ctx.SetConnectionClose()
	ctx.Response.SkipBody = ctx.IsHead()
	if string(ctx.RequestURI()) == "/healthz" {
		ctx.SuccessString("application/json", `{"ok":true}`)
		return
	}
	ctx.SetStatusCode(http.StatusServiceUnavailable)
	ctx.Response.Header.Set("Retry-After", "1")
	switch {
	case string(ctx.RequestURI()) == "/readyz":
		ctx.SetContentType("application/json")
		ctx.SetBodyString(`{"ready":false,"detail":{"starting":true}}`)
	case bytes.Contains(ctx.Request.Header.Peek("Accept"), []byte("text/html")):
		ctx.SetBodyString(starting)
	default:
		Problem(ctx, http.StatusServiceUnavailable, starting)
	}
}
