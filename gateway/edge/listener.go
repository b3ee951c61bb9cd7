package edge

import (
	"crypto/tls"
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/valyala/fasthttp"
)

// listener survives running out of files: fasthttp ends Serve on any error of Accept that is not a timeout.
// With tls set its connections speak TLS.
type listener struct {
	net.Listener
	tls     *tls.Config
	full    func() bool              // reports whether the connection limit is reached; may be nil
	refusal func(path []byte) []byte // returns the response for a connection beyond the limit
}

// Accept retries what is temporary, such as EMFILE and ECONNABORTED, with growing pauses.
func (l *listener) Accept() (net.Conn, error) {
	pause := 5 * time.Millisecond
	for {
		nc, err := l.Listener.Accept()
		if err == nil {
			if l.full != nil && l.full() {
				l.refuse(nc)
				continue
			}
			if within(nc) != nil { // from a porch
				return nc, nil
			}
			c := &conn{Conn: nc}
			if l.tls != nil {
				return &secureConn{Conn: tls.Server(c, l.tls), plain: c}, nil
			}
			return c, nil
		}
		var temporary interface{ Temporary() bool }
		if !errors.As(err, &temporary) || !temporary.Temporary() {
			return nil, err
		}
		time.Sleep(pause)
		pause = min(2*pause, time.Second)
	}
}

// conn is a connection that knows whether it ever carried a request.
type conn struct {
	net.Conn
	used   atomic.Bool
	linger atomic.Bool // see Close
	again  rewound
}

// Read implements net.Conn.
func (c *conn) Read(b []byte) (int, error) { return c.again.read(c.Conn, b) }

// secureConn is a conn under TLS. The handshake waits for the worker: Accept must not be held up by silent clients.
type secureConn struct {
	*tls.Conn
	plain *conn
	again rewound
}

// Read implements net.Conn.
func (c *secureConn) Read(b []byte) (int, error) { return c.again.read(c.Conn, b) }

// rewound is what was read from a connection, and is read once more.
type rewound []byte

func (r *rewound) read(rest net.Conn, b []byte) (int, error) {
	if len(*r) == 0 {
		return rest.Read(b)
	}
	n := copy(b, *r)
	*r = (*r)[n:]
	return n, nil
}

// unread gives a connection of the listener back what was read from it.
func unread(nc net.Conn, seen []byte) {
	switch nc := nc.(type) {
	case *conn:
		nc.again = seen
	case *secureConn:
		nc.again = seen
	}
}

// connSet holds the connections that never carried a request: fasthttp's shutdown would wait five seconds for them.
type connSet struct {
	mu      sync.Mutex
	fresh   map[*conn]struct{}
	closing bool // what is accepted from now on is closed at once
}

// within returns the listener's own part of a connection, nil if there is none.
func within(nc net.Conn) *conn {
	switch nc := nc.(type) {
	case *conn:
		return nc
	case *secureConn:
		return nc.plain
	}
	return nil
}

func (s *connSet) state(nc net.Conn, state fasthttp.ConnState) {
	c := within(nc)
	if c == nil {
		return
	}
	switch state {
	case fasthttp.StateNew:
		s.mu.Lock()
		s.fresh[c] = struct{}{}
		closing := s.closing
		s.mu.Unlock()
		if closing {
			c.Close()
		}
	case fasthttp.StateActive, fasthttp.StateClosed:
		if !c.used.Swap(true) {
			s.mu.Lock()
			delete(s.fresh, c)
			s.mu.Unlock()
		}
	}
}

func (s *connSet) closeFresh() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closing = true
	for c := range s.fresh {
		c.Close()
	}
}
