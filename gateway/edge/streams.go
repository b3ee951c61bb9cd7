package edge

import (
	"context"
	"net"
	"sync"
	"syscall"
	"time"

	"ticketing/domain"
)

// How many streams one session may have open, and all together who are not signed in and have one address.
const (
	maxStreams       = 4
	maxPublicStreams = 64
)

// Timing is how streams keep time. They live by the real clock.
type Timing struct {
	Heartbeat time.Duration // between two writes, at most
	Recheck   time.Duration // between two questions whether the session lives
	Pause     time.Duration // between two writes, at least
	Write     time.Duration // for one write to reach the connection
}

// Stream is one client that listens.
type Stream struct {
	there   *Identity // Who in the space of the request
	Who     *Identity
	Use     Use
	conn    net.Conn
	Timing  Timing
	Ctx     context.Context
	Cancel  context.CancelCauseFunc
	request string
	checked time.Time    // when somebody last asked whether the session lives; the writer's alone
	watch   domain.Watch // nil: it follows something else
}

// streams knows all streams of this gateway.
type streams struct {
	max int // of all sessions together

	mu      sync.Mutex
	stopped bool
	count   int
	of      map[domain.ID]map[*Stream]struct{} // by session, or address
}

func newStreams(most int) *streams {
	return &streams{max: most, of: map[domain.ID]map[*Stream]struct{}{}}
}

// open makes a stream, unless there are too many.
func (g *streams) open(who *Identity, u Use, conn net.Conn) (*Stream, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.stopped {
		return nil, domain.Errorf(domain.Unavailable, "This node is stopping.")
	}
	if g.count >= g.max {
		return nil, &domain.Error{Kind: domain.Unavailable, Code: domain.CodeBusy,
			Msg: "The server has too many open event streams right now.", RetryAfter: 10 * time.Second}
	}
	most, msg := maxStreams, "A session can have at most four open event streams."
	if who.User.IsZero() {
		most, msg = maxPublicStreams, "There are too many unauthenticated event streams from this IP address."
	}
	if mine := g.of[who.Session]; len(mine) >= most {
		// A reload leaves a stream behind, which would only be noticed at its next heartbeat.
		living := 0
		for s := range mine {
			if gone(s.conn) {
				s.Cancel(errStopping)
			} else {
				living++
			}
		}
		if living >= most {
			return nil, &domain.Error{Kind: domain.Limited, Code: domain.CodeManyStreams, Msg: msg, RetryAfter: 15 * time.Second}
		}
	}
	s := &Stream{Who: who, Use: u, conn: conn}
	s.Ctx, s.Cancel = context.WithCancelCause(context.Background())
	if g.of[who.Session] == nil {
		g.of[who.Session] = map[*Stream]struct{}{}
	}
	g.of[who.Session][s] = struct{}{}
	g.count++
	return s, nil
}

// close forgets a stream.
func (g *streams) close(s *Stream) {
	s.Cancel(errStopping)
	g.mu.Lock()
	defer g.mu.Unlock()
	if _, ok := g.of[s.Who.Session][s]; !ok {
		return
	}
	delete(g.of[s.Who.Session], s)
	if len(g.of[s.Who.Session]) == 0 {
		delete(g.of, s.Who.Session)
	}
	g.count--
}

// end ends the streams that match. One that waits for its client is freed within a second.
func (g *streams) end(cause error, match func(*Stream) bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, mine := range g.of {
		for s := range mine {
			if match(s) {
				s.Cancel(cause)
				_ = s.Deadline(time.Second) // one that is closed already has ended
			}
		}
	}
}

// stop ends all streams and lets no new one begin.
func (g *streams) stop() {
	g.mu.Lock()
	g.stopped = true
	g.mu.Unlock()
	g.end(errStopping, func(*Stream) bool { return true })
}

// hear gives a stream what it is to tell.
func (g *streams) hear(s *Stream, w domain.Watch) {
	g.mu.Lock()
	defer g.mu.Unlock()
	s.watch = w
}

// number is how many streams are open.
func (g *streams) number() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.count
}

// endSession ends the streams of a session, or with a zero session those of all sessions of the user that began until a time.
func (g *streams) endSession(user, session domain.ID, at time.Time) {
	g.end(errSessionOver, func(s *Stream) bool {
		if session.IsZero() {
			return s.Who.User == user && !s.Who.Session.Time().After(at)
		}
		return s.Who.Session == session
	})
}

// endUser ends the streams of a user whose roles have changed: the client comes back as who the user is now.
func (g *streams) endUser(user domain.ID) {
	g.end(errRolesChanged, func(s *Stream) bool { return s.Who.User == user })
}

// NetConn returns the connection within.
func (c *conn) NetConn() net.Conn { return c.Conn }

// gone reports whether a client that only listens has closed its side of the connection.
func gone(c net.Conn) bool {
	encrypted := false
	for {
		outer, ok := c.(interface{ NetConn() net.Conn })
		if !ok {
			break
		}
		_, plain := c.(*conn)
		encrypted = encrypted || !plain
		c = outer.NetConn()
	}
	sc, ok := c.(syscall.Conn)
	if !ok {
		return false
	}
	raw, err := sc.SyscallConn()
	if err != nil {
		return false
	}
	closed := false
	err = raw.Control(func(fd uintptr) {
		var b [1]byte
		n, _, err := syscall.Recvfrom(int(fd), b[:], syscall.MSG_PEEK|syscall.MSG_DONTWAIT)
		switch {
		case err == syscall.EAGAIN || err == syscall.EINTR:
		case err != nil || n == 0:
			closed = true
		default:
			closed = encrypted // a TLS client that only listens has nothing to say but that it closes
		}
	})
	return closed || err != nil
}
