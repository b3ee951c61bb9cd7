package edge

import (
	"io"
	"net"
	"testing"
	"time"

	"github.com/valyala/fasthttp"
)

func TestContinueCanBeWrittenOnAConnectionThatWasIdle(t *testing.T) {
	server, client := net.Pipe()
	defer server.Close()
	go func() { _, _ = io.Copy(io.Discard, client) }()
	if err := server.SetWriteDeadline(time.Now().Add(-time.Second)); err != nil { // that of the previous response
		t.Fatal(err)
	}
	var ctx fasthttp.RequestCtx
	c := newConn(server)
	c.request.readLimit = bodyLimit
	ctx.Init2(c, nil, false)
	ctx.Request.Header.SetMethod("POST")
	ctx.Request.Header.SetHost("example.org")
	ctx.Request.Header.SetRequestURI("/api/images")
	ctx.Request.Header.Set("Expect", "100-continue")
	ctx.Request.Header.SetContentLength(10)
	status := newEdge(Config{Hosts: []string{"example.org"}}).expect(&ctx)
	if _, err := io.WriteString(server, "HTTP/1.1 100 Continue\r\n\r\n"); status != fasthttp.StatusContinue || err != nil {
		t.Errorf("status %d, %v", status, err)
	}
}

func TestRefusalCanBeWrittenAfterALongWait(t *testing.T) {
	server, client := net.Pipe()
	defer server.Close()
	go func() { _, _ = io.Copy(io.Discard, client) }()
	if err := server.SetWriteDeadline(time.Now().Add(-time.Second)); err != nil { // that of the TLS handshake
		t.Fatal(err)
	}

	var ctx fasthttp.RequestCtx
	c := newConn(server)
	c.used.Store(true)
	c.request.refusal = overloaded
	ctx.Init2(c, nil, false)
	newEdge(Config{Dev: true}).refuseUnread(&ctx, fasthttp.ErrBodyTooLarge)
	if _, err := ctx.Response.WriteTo(c); err != nil || ctx.Response.StatusCode() != fasthttp.StatusServiceUnavailable {
		t.Errorf("status %d, %v", ctx.Response.StatusCode(), err)
	}
}
