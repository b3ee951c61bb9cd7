package edge

import (
	"crypto/tls"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/valyala/fasthttp"
)

// listener enforces the connection limit, and adds TLS if tls is set. It also survives file descriptor exhaustion,
// whereas fasthttp stops serving after any Accept error other than a timeout.
type listener struct {
	net.Listener
	tls *tls.Config

	limit   connectionLimit // may be nil
	crowded int             // counts the connections that were accepted near the limit
	stuck   bool            // waiting has freed no connection
}

// A connectionLimit decides which connections a listener accepts.
type connectionLimit interface {
	full() bool
	nearlyFull() bool
	// makeRoom evicts stalled connections for a new one, without waiting for them to close.
	makeRoom(newcomer net.Conn)
	// count records an accepted connection.
	count(c *conn)
	// refusal returns the response for a connection beyond the limit.
	refusal(path []byte) []byte
}

// Accept retries temporary errors, such as EMFILE and ECONNABORTED, with exponential backoff.
func (l *listener) Accept() (net.Conn, error) {
	pause := 5 * time.Millisecond
	for {
		nc, err := l.Listener.Accept()
		if err == nil {
			if l.limit != nil && !l.awaitRoom(nc) {
				l.refuse(nc)
				continue
			}
			return l.wrap(nc), nil
		}
		var temporary interface{ Temporary() bool }
		if !errors.As(err, &temporary) || !temporary.Temporary() {
			return nil, err
		}
		time.Sleep(pause)
		pause = min(2*pause, time.Second)
	}
}

func (l *listener) wrap(nc net.Conn) net.Conn {
	c := unwrapConn(nc)
	if c == nil { // a StartupListener has wrapped its connections already
		limitUnsent(nc)
		c = newConn(nc)
		nc = c
		if l.tls != nil {
			nc = newSecureConn(c, l.tls)
		}
	}

	if l.limit != nil {
		l.limit.count(c)
	}
	return nc
}

// connSet tracks connections that have not carried a request yet, so that Stop can close them. fasthttp's shutdown
// would wait five seconds for them.
type connSet struct {
	mu      sync.Mutex
	fresh   map[*conn]struct{}
	closing bool // new connections are closed immediately
}

// state follows a connection through the server, and releases its reservations.
func (s *connSet) state(nc net.Conn, state fasthttp.ConnState) {
	c := unwrapConn(nc)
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
	case fasthttp.StateActive:
		c.noteProgress()
		s.forget(c)
	case fasthttp.StateIdle:
		c.endRequest()
	case fasthttp.StateClosed:
		c.endRequest()
		c.own.release()
		s.forget(c)
	}
}

func (s *connSet) forget(c *conn) {
	if !c.used.Swap(true) {
		s.mu.Lock()
		delete(s.fresh, c)
		s.mu.Unlock()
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
