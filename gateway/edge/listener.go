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
	tls     *tls.Config
	full    func() bool              // reports whether the connection limit is reached; may be nil
	refusal func(path []byte) []byte // returns the response for a connection beyond the limit

	nearlyFull func() bool // may be nil only if full is
	crowded    int         // counts the connections that were accepted near the limit
	stuck      bool        // waiting has freed no connection
}

// Accept retries temporary errors, such as EMFILE and ECONNABORTED, with exponential backoff.
func (l *listener) Accept() (net.Conn, error) {
	pause := 5 * time.Millisecond
	for {
		nc, err := l.Listener.Accept()
		if err == nil {
			if l.full != nil && !l.awaitRoom() {
				l.refuse(nc)
				continue
			}
			if unwrapConn(nc) != nil { // already wrapped by a StartupListener
				return nc, nil
			}
			c := newConn(nc)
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

// connSet tracks connections that have not carried a request yet, so that Stop can close them. fasthttp's shutdown
// would wait five seconds for them.
type connSet struct {
	mu      sync.Mutex
	fresh   map[*conn]struct{}
	closing bool // new connections are closed immediately
}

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
	case fasthttp.StateIdle:
		c.endRequest()
	case fasthttp.StateActive, fasthttp.StateClosed:
		c.endRequest()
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
