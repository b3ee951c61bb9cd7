package edge

import (
	"crypto/tls"
	"errors"
)

// crypto/tls buffers up to 256 KiB for a message that it then refuses, and its buffers never shrink. Their size follows
// from the bytes that it reads before it returns any plaintext.
const (
	maxUndecrypted = 32 << 10 // a handshake and the largest record
	tlsAllowance   = 6 << 10  // a handshake and a browser's request
	tlsCopies      = 3
)

var errLongTLSMessage = errors.New("the TLS message is too long")

// secureConn is a conn with TLS. The handshake runs in the worker goroutine, so that silent clients cannot block
// Accept.
type secureConn struct {
	*tls.Conn
	plain  *conn
	below  *tlsMeter
	replay replayBuffer
}

func newSecureConn(c *conn, config *tls.Config) *secureConn {
	below := &tlsMeter{conn: c, charged: tlsAllowance}
	return &secureConn{Conn: tls.Server(below, config), plain: c, below: below}
}

// Read implements net.Conn.
func (c *secureConn) Read(b []byte) (int, error) {
	c.plain.releaseFields(len(b))
	n, err := c.replay.read(c.Conn, b)
	if n > 0 {
		c.below.undecrypted = 0
	}
	return c.plain.admitFields(b, n), c.plain.reportEOF(err)
}

// Close implements net.Conn.
func (c *secureConn) Close() error {
	c.plain.closingTLS.Store(true)
	return c.Conn.Close()
}

// A tlsMeter sits below TLS, and charges the connection for the size of the TLS buffers.
type tlsMeter struct {
	*conn
	undecrypted int // bytes since the last plaintext
	charged     int // the largest value of undecrypted that is paid for
}

// Read implements net.Conn.
func (m *tlsMeter) Read(b []byte) (int, error) {
	if m.undecrypted >= maxUndecrypted {
		return 0, errLongTLSMessage
	}

	n, err := m.readSocket(b[:min(len(b), maxUndecrypted-m.undecrypted)])
	m.undecrypted += n
	if m.undecrypted <= m.charged {
		return n, err
	}

	growth := int64(tlsCopies * (m.undecrypted - m.charged))
	m.charged = m.undecrypted
	if m.request.body != nil { // a budget has admitted the body, and limits the number of such connections
		m.own.grow(growth)
	} else if !m.own.tryGrow(growth) {
		m.evictNow()
	}
	return n, err
}
