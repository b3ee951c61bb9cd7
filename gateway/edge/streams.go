package edge

import (
	"context"
	"net"
	"sync"
	"syscall"
	"time"

	"ticketing/domain"
)

// Limits on open streams: per session, and per IP address for anonymous clients.
const (
	maxStreams       = 4
	maxPublicStreams = 64
)

// Timing holds the intervals of event streams, which use the real clock instead of Config.Now.
type Timing struct {
	Heartbeat time.Duration // maximum time between writes
	Recheck   time.Duration // time between session checks
	Pause     time.Duration // minimum time between writes
	Write     time.Duration // timeout of one write
}

// Stream is one long-lived response, usually of server-sent events. Ctx is canceled, with the reason as its cause, when
// the stream must end.
type Stream struct {
	there   *Identity // Caller, with their roles in the request's space
	Caller  *Identity
	Use     Use
	conn    net.Conn
	Timing  Timing
	Ctx     context.Context
	Cancel  context.CancelCauseFunc
	request string
	checked time.Time    // last session check; used only by the writing goroutine
	watch   domain.Watch // nil if the stream does not carry changes
	post    domain.ID    // whose comments the watch includes
}

// streams is the registry of this gateway's open streams. It enforces their limits and ends them on revocation.
type streams struct {
	max int // limit for all sessions together

	mu      sync.Mutex
	stopped bool
	count   int
	probed  time.Time                          // when makeRoom last looked for clients that have left
	of      map[domain.ID]map[*Stream]struct{} // by session, or by address if anonymous
}

func newStreams(most int) *streams {
	return &streams{max: most, of: map[domain.ID]map[*Stream]struct{}{}}
}

// open registers a stream. It fails if a limit is reached or the gateway is stopping.
func (g *streams) open(who *Identity, u Use, conn net.Conn) (*Stream, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.stopped {
		return nil, domain.Errorf(domain.Unavailable, "This node is stopping.")
	}
	if g.count >= g.max && !g.makeRoom(who) {
		return nil, &domain.Error{
			Kind:       domain.Unavailable,
			Code:       domain.CodeBusy,
			Msg:        "The server has too many open event streams right now.",
			RetryAfter: 10 * time.Second,
		}
	}

	most := maxStreams
	msg := "A session can have at most four open event streams."
	if who.User.IsZero() {
		most = maxPublicStreams
		msg = "There are too many unauthenticated event streams from this IP address."
	}
	if mine := g.of[who.Session]; len(mine) >= most {
		// A page reload leaves a dead stream that would otherwise be detected only at its next heartbeat.
		living := 0
		for s := range mine {
			if peerClosed(s.conn) {
				s.Cancel(errStopping)
			} else {
				living++
			}
		}
		if living >= most {
			return nil, &domain.Error{
				Kind:       domain.Limited,
				Code:       domain.CodeManyStreams,
				Msg:        msg,
				RetryAfter: 15 * time.Second,
			}
		}
	}

	s := &Stream{Caller: who, Use: u, conn: conn}
	s.Ctx, s.Cancel = context.WithCancelCause(context.Background())
	if g.of[who.Session] == nil {
		g.of[who.Session] = map[*Stream]struct{}{}
	}
	g.of[who.Session][s] = struct{}{}
	g.count++
	return s, nil
}

// makeRoom ends the streams of clients that have left. If there are none, it ends an anonymous stream of the address
// with the most, for a caller who is signed in or has far fewer. It reports whether a stream can be added. held: mu
func (g *streams) makeRoom(who *Identity) bool {
	probe := time.Since(g.probed) >= time.Second
	if probe {
		g.probed = time.Now()
	}

	var victim *Stream
	most := 0
	if who.User.IsZero() {
		most = len(g.of[who.Session]) + maxStreams
	}
	for _, theirs := range g.of {
		for s := range theirs {
			if probe && peerClosed(s.conn) {
				g.remove(s)
			} else if s.Caller.User.IsZero() && len(theirs) > most {
				victim = s
				most = len(theirs)
			}
		}
	}

	if g.count >= g.max && victim != nil {
		g.remove(victim)
	}
	return g.count < g.max
}

// close cancels and unregisters a stream. It is idempotent.
func (g *streams) close(s *Stream) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.remove(s)
}

// held: mu
func (g *streams) remove(s *Stream) {
	s.Cancel(errStopping)
	if _, ok := g.of[s.Caller.Session][s]; !ok {
		return
	}
	delete(g.of[s.Caller.Session], s)
	if len(g.of[s.Caller.Session]) == 0 {
		delete(g.of, s.Caller.Session)
	}
	g.count--
}

// end cancels the matching streams. A stream that is blocked in a write is released within a second.
func (g *streams) end(cause error, match func(*Stream) bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, mine := range g.of {
		for s := range mine {
			if match(s) {
				s.Cancel(cause)
				_ = s.Deadline(time.Second) // fails only if the connection is already closed
			}
		}
	}
}

// stop ends all streams and refuses new ones.
func (g *streams) stop() {
	g.mu.Lock()
	g.stopped = true
	g.mu.Unlock()
	g.end(errStopping, func(*Stream) bool { return true })
}

// setWatch attaches a watch to a stream.
func (g *streams) setWatch(s *Stream, w domain.Watch) {
	g.mu.Lock()
	defer g.mu.Unlock()
	s.watch = w
}

// number returns the number of open streams.
func (g *streams) number() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.count
}

// endSession ends the streams of a session. If session is zero, it ends those of all the user's sessions that started
// no later than at.
func (g *streams) endSession(user, session domain.ID, at time.Time) {
	g.end(errSessionOver, func(s *Stream) bool {
		if session.IsZero() {
			return s.Caller.User == user && !s.Caller.Session.Time().After(at)
		}
		return s.Caller.Session == session
	})
}

// endUser ends the streams of a user whose roles have changed, so that the client reconnects with the new roles.
func (g *streams) endUser(user domain.ID) {
	g.end(errRolesChanged, func(s *Stream) bool { return s.Caller.User == user })
}

// peerClosed reports whether a client that only reads has closed its side of the connection. It does not block.
func peerClosed(c net.Conn) bool {
	_, encrypted := c.(*secureConn)
	if wrapped := unwrapConn(c); wrapped != nil {
		c = wrapped.Conn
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
			closed = encrypted // such a TLS client sends nothing but close_notify
		}
	})
	return closed || err != nil
}
