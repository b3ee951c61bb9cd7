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
	if c.closed.Swap(true) {
		return net.ErrClosed
	}

	if c.linger.Load() && c.SetReadDeadline(time.Now().Add(lingerTimeout)) == nil {
		select {
		case lingering <- struct{}{}:
			go drain(c.Conn)
			return nil
		default:
		}
	}

	tcp, ok := c.Conn.(*net.TCPConn)
	if !ok || c.own == nil || unsentBytes(tcp) == 0 {
		return c.Conn.Close()
	}

	_ = tcp.CloseRead() // these two end the calls that are blocked, as Close would
	_ = tcp.CloseWrite()
	go c.closeWhenSent(tcp, c.own.duplicate())
	return nil
}

// closeWhenSent keeps a connection in its budget until the client has taken the rest of the response. After a Close,
// the kernel would keep that data for minutes, for any number of clients that do not read.
func (c *conn) closeWhenSent(tcp *net.TCPConn, r *reservation) {
	defer r.release()
	defer tcp.Close()
	poll := time.NewTicker(50 * time.Millisecond)
	defer poll.Stop()

	began := time.Now()
	for unsent := unsentBytes(tcp); unsent > 0; {
		if c.isEvicted() || c.writeFailed.Load() || time.Since(began) > lingerTimeout {
			_ = tcp.SetLinger(0) // Close then discards the data
			return
		}

		<-poll.C
		before := unsent
		unsent = unsentBytes(tcp)
		c.count(before - unsent)
	}
}

func drain(nc net.Conn) {
	if tcp, ok := nc.(interface{ CloseWrite() error }); ok {
		_ = tcp.CloseWrite() // for a client that waits for the end of the response
	}
	_, _ = io.Copy(io.Discard, nc)
	_ = nc.Close()
	<-lingering
}
