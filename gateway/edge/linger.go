package edge

import (
	"io"
	"net"
	"time"

	"github.com/valyala/fasthttp"
)

// Closing a socket with unread data resets the connection, and a client that is still sending gets a network error
// instead of the response. After a request is refused unread, the server therefore closes in stages, as RFC 9112,
// section 9.6 describes: it stops writing, and discards input until the client closes.
const (
	lingerTimeout = 30 * time.Second
	maxLingering  = 128 // connections; further ones are closed at once
)

// lingering has one element for each connection that is being drained.
var lingering = make(chan struct{}, maxLingering)

// lingerOnClose marks the connection of a request that was refused before all of it was read.
func lingerOnClose(ctx *fasthttp.RequestCtx) {
	if c := unwrapConn(ctx.Conn()); c != nil {
		c.linger.Store(true)
	}
}

// Close implements net.Conn.
func (c *conn) Close() error {
	if c.linger.Swap(false) && c.SetReadDeadline(time.Now().Add(lingerTimeout)) == nil {
		select {
		case lingering <- struct{}{}:
			go drain(c.Conn)
			return nil
		default:
		}
	}
	if c.isEvicted() && !c.farewell.Load() {
		c.discardUnsent()
	}
	return c.Conn.Close()
}

func drain(nc net.Conn) {
	if tcp, ok := nc.(interface{ CloseWrite() error }); ok {
		_ = tcp.CloseWrite() // for a client that waits for the end of the response
	}
	_, _ = io.Copy(io.Discard, nc)
	_ = nc.Close()
	<-lingering
}
