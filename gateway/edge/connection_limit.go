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

// full reports whether the limit of open connections is reached.
func (g *Edge) full() bool {
	return int(g.server.GetOpenConnectionsCount()) >= g.Config.MaxConns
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
		_, _ = nc.Write(l.refusal(path)) // fits into an empty socket buffer
	}
	select {
	case lingering <- struct{}{}:
		go func() {
			respond(requestPath(nc))
			_ = nc.SetReadDeadline(time.Now().Add(lingerTimeout))
			(&conn{Conn: nc}).drain()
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
