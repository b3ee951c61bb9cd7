package edge

import (
	"bufio"
	"bytes"
	"net"
	"time"

	"github.com/valyala/fasthttp"
)

// refusalTimeout limits the wait for the request line of a connection beyond the limit, and for sending the response.
const refusalTimeout = 5 * time.Second

const (
	defaultConnections = 10_000
	// memoryPerConnection is the part of the memory limit that allows one connection. The connectionBudget bounds
	// what they take.
	memoryPerConnection = 128 << 10
	// keptResponseBuffer is the largest response buffer that a connection keeps while many are open.
	keptResponseBuffer = smallResponse
	// maxKeptResponse is the largest one that it keeps otherwise.
	maxKeptResponse = 128 << 10
)

func (g *Edge) openConnections() int {
	if g.server == nil {
		return 0
	}
	return int(g.server.GetOpenConnectionsCount())
}

// full reports whether another connection would exceed the limit on their number or their memory.
func (g *Edge) full() bool {
	return g.openConnections() >= g.Config.MaxConns || !g.connections.hasRoom(g.connections.cost)
}

// nearlyFull reports whether less than a quarter of either limit is left. Readers must then give their connections up
// quickly, so that writers can connect.
func (g *Edge) nearlyFull() bool {
	return g.openConnections() > g.Config.MaxConns-g.Config.MaxConns/4 || !g.connections.hasRoom(g.connections.limit/4)
}

// manyConnections reports whether enough connections are open that it matters what each holds.
func (g *Edge) manyConnections() bool { return g.openConnections() > g.Config.MaxConns/16 }

func (g *Edge) makeRoom(newcomer net.Conn) { g.connections.makeRoom(g.peerClient(newcomer)) }

func (g *Edge) count(c *conn) { g.connections.admit(c, g.peerClient(c)) }

// limitKeepAlive bounds what a connection holds between requests. The response must be complete.
func (g *Edge) limitKeepAlive(ctx *fasthttp.RequestCtx) {
	response := &ctx.Response
	if !g.manyConnections() || response.IsBodyStream() {
		return
	}

	hasWritten := unsafeMethod(ctx.Method()) && response.StatusCode() < fasthttp.StatusBadRequest
	if !hasWritten && g.nearlyFull() {
		response.SetConnectionClose()
	}

	// A small buffer stays with the connection, so body remains valid. ReduceMemoryUsage would return it to a pool.
	body := response.Body()
	response.ReleaseBody(keptResponseBuffer)
	response.SetBodyRaw(body)
}

// awaitRoom reports whether another connection can be served. Near the limit, it delays accepting, so new connections
// wait in the kernel's backlog in order. Otherwise clients that reconnect at once would take the connections that
// readers give up, and fill the CPU with refusals.
func (l *listener) awaitRoom(newcomer net.Conn) bool {
	const (
		pause           = 2 * time.Millisecond
		acceptsPerPause = 16
		patience        = crowdedReadWait + time.Second
	)

	stillFull := func() bool {
		full := l.limit.full()
		if full {
			l.limit.makeRoom(newcomer)
		}
		return full
	}

	if l.limit.nearlyFull() && !l.stuck {
		l.crowded++
		if l.crowded%acceptsPerPause == 0 {
			time.Sleep(pause)
		}
		for began := time.Now(); stillFull() && time.Since(began) < patience; {
			time.Sleep(pause)
		}
	}

	l.stuck = stillFull()
	return !l.stuck
}

// refusal returns the whole response for a connection beyond the limit, in the error format of the given path.
func (g *Edge) refusal(path []byte) []byte {
	var ctx fasthttp.RequestCtx
	ctx.Request.SetRequestURIBytes(path)
	g.prepare(&ctx)
	ctx.Response.Header.Set("Retry-After", "5")
	Problem(&ctx, fasthttp.StatusServiceUnavailable, "")
	ctx.SetConnectionClose()
	return []byte(ctx.Response.String())
}

// refuse answers a connection beyond the limit, without blocking Accept. It reads the request line first, because the
// error format depends on the path. A TLS connection is only closed, since its handshake would add to the overload.
func (l *listener) refuse(nc net.Conn) {
	if l.tls != nil {
		nc.Close()
		return
	}

	respond := func(path []byte) {
		_ = nc.SetWriteDeadline(time.Now().Add(refusalTimeout))
		_, _ = nc.Write(l.limit.refusal(path)) // fits into an empty socket buffer
	}
	select {
	case lingering <- struct{}{}:
		go func() {
			respond(requestPath(nc))
			_ = nc.SetReadDeadline(time.Now().Add(lingerTimeout))
			drain(nc)
		}()
	default:
		respond(nil)
		nc.Close()
	}
}

// requestPath returns the target of a connection's first request line, or nil if it does not arrive in time.
func requestPath(nc net.Conn) []byte {
	_ = nc.SetReadDeadline(time.Now().Add(refusalTimeout))
	line, _ := bufio.NewReaderSize(nc, 1024).ReadSlice('\n')
	if fields := bytes.Fields(line); len(fields) > 1 {
		return fields[1]
	}
	return nil
}
