package testserver

import (
	"io"
	"net"
	"sync/atomic"

	"ticketing/test/testutil/apicheck"
)

// A listener applies the barrier to a server's connections, and validates their traffic, whichever client sends it.
type listener struct {
	net.Listener
	barrier *barrier
	traffic *apicheck.Traffic // nil with [WithoutAPICheck]
}

func (l listener) Accept() (net.Conn, error) {
	accepted, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}

	c := &conn{TCPConn: accepted.(*net.TCPConn), barrier: l.barrier}
	if l.traffic != nil {
		c.recorder = l.traffic.Connect()
	}
	return c, nil
}

// A conn waits at the first bytes of each request, which are the first since the previous response. It embeds the
// concrete type, because the gateway uses its CloseWrite and SyscallConn.
type conn struct {
	*net.TCPConn
	barrier   *barrier
	recorder  *apicheck.Connection
	inRequest atomic.Bool
}

func (c *conn) Read(p []byte) (int, error) {
	n, err := c.TCPConn.Read(p)
	c.recorder.Received(p[:n])
	if n > 0 && !c.inRequest.Swap(true) && !c.barrier.disabled.Load() {
		c.barrier.wait()
	}
	return n, err
}

func (c *conn) Write(p []byte) (int, error) {
	c.inRequest.Store(false)
	c.recorder.Sent(p)
	return c.TCPConn.Write(p)
}

// ReadFrom hides the embedded method, which would bypass Write.
func (c *conn) ReadFrom(r io.Reader) (int64, error) { return io.Copy(struct{ io.Writer }{c}, r) }

func (c *conn) Close() error {
	defer c.recorder.Close()
	return c.TCPConn.Close()
}
