package edge

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"ticketing/api"
	"ticketing/domain"
)

// Reasons for ending a stream. Their text is sent to the client in the end event.
var (
	errSessionOver  = errors.New("session")
	errRolesChanged = errors.New("roles")
	errStopping     = errors.New("stopping")
)

// Events streams changes to the caller as server-sent events, until the session ends, the client disconnects or the
// gateway stops.
func (g *Edge) Events(c *Call) error {
	if c.Caller == nil && c.hasCookie() {
		return domain.CodeSessionEnded.Errorf("") // tell the browser that its session has ended
	}

	in := domain.Interest{Viewer: c.Viewer()}
	post, err := c.Query("post")
	if err != nil {
		return err
	}
	if post != "" {
		if in.Post, err = domain.ParseID(post); err != nil {
			return domain.InvalidField("post", "This is not a valid ID.")
		}
	}

	after, err := c.streamStart()
	if err != nil {
		return err
	}
	if c.IsHead() {
		c.SetContentTypeBytes(TypeEvents)
		return nil
	}

	s, err := g.OpenStream(c)
	if err != nil {
		return err
	}

	watch, err := g.Services.Query.Watch(in, after)
	if err != nil {
		g.streams.close(s)
		return domain.Wrap("gateway.events", err)
	}

	s.post = in.Post
	g.streams.setWatch(s, watch)
	return g.StartStream(c, s, func(w *bufio.Writer) { g.stream(s, w) })
}

// OpenStream registers a stream for the caller, subject to the stream limits.
func (g *Edge) OpenStream(c *Call) (*Stream, error) {
	who := c.Self()
	if who == nil {
		who = &Identity{Session: addressKey(Reads, g.clientAddr(c.RequestCtx)).who}
	}
	s, err := g.streams.open(who, c.Use, c.Conn())
	if err != nil {
		return nil, err
	}
	// A revocation between authentication and registration would have missed this stream, so check again.
	if ended, changed := g.standing(c.Use, who); ended || changed {
		g.streams.close(s)
		return nil, unauthorized()
	}

	if nc := unwrapConn(s.conn); nc != nil {
		g.followProxy(c.RequestCtx, nc)
		nc.own.grow(streamCost)
		nc.request.held += streamCost
		nc.onEvict = func() { s.Cancel(errStopping) }
	}

	s.request = RequestID(c.RequestCtx)
	s.Timing = g.Timing
	s.checked = time.Now()
	s.there = c.Caller
	return s, nil
}

// WatchAccess closes the caller's connection if their session ends or their roles change before done is called. Long
// downloads use it so that they stop when access is revoked.
func (g *Edge) WatchAccess(c *Call) (done func(), err error) {
	_, done, err = g.WatchSpaceAccess(c)
	return done, err
}

// WatchSpaceAccess is [Edge.WatchAccess] for a response that depends on the caller's role in the request's space. A
// change of that role closes no connection, so the handler must call check regularly, and stop if it fails.
func (g *Edge) WatchSpaceAccess(c *Call) (check func() error, done func(), err error) {
	s, err := g.OpenStream(c)
	if err != nil {
		return nil, nil, err
	}
	stop := context.AfterFunc(s.Ctx, func() { _ = s.conn.Close() })
	return func() error { return g.checkSpaceRoles(s) }, func() {
		stop()
		g.endStream(s)
	}, nil
}

// Follow responds with an event stream that write produces. A HEAD request gets only the headers.
func (g *Edge) Follow(c *Call, write func(s *Stream, w *bufio.Writer)) error {
	if c.IsHead() {
		c.SetContentTypeBytes(TypeEvents)
		return nil
	}
	s, err := g.OpenStream(c)
	if err != nil {
		return err
	}
	return g.StartStream(c, s, func(w *bufio.Writer) { write(s, w) })
}

// StartStream runs write in its own goroutine, while the request's goroutine copies the output to the connection. It
// releases the stream when write returns.
func (g *Edge) StartStream(c *Call, s *Stream, write func(w *bufio.Writer)) error {
	// The server's deadline for the whole response would cut the stream off. Streams set one per event instead.
	if err := c.SetWriteDeadline(time.Time{}); err != nil {
		g.endStream(s)
		return domain.Wrap("gateway.startStream", err)
	}

	c.SetContentTypeBytes(TypeEvents)
	c.Response.Header.SetCanonical([]byte("X-Accel-Buffering"), []byte("no"))
	c.SetConnectionClose()
	c.SetBodyStreamWriter(func(w *bufio.Writer) {
		defer func() {
			if r := recover(); r != nil {
				g.Log.Error("panic in a stream", "request", s.request, "panic", fmt.Sprint(r), "stack", string(debug.Stack()))
				g.Metrics.Panics.Inc()
			}
		}()
		defer g.endStream(s)
		write(w)
	})
	return nil
}

// endStream closes a stream's watch and unregisters the stream.
func (g *Edge) endStream(s *Stream) {
	if s.watch != nil {
		s.watch.Close()
	}
	g.streams.close(s)
}

// TypeEvents is the media type of server-sent events.
var TypeEvents = []byte("text/event-stream")

// LastEventID returns the Last-Event-ID header, with which a client resumes a stream.
func (c *Call) LastEventID() (string, error) {
	all := c.Request.Header.PeekAll("Last-Event-ID")
	switch {
	case len(all) == 0:
		return "", nil
	case len(all) > 1 || len(all[0]) > domain.MaxResume:
		return "", domain.Errorf(domain.BadRequest,
			"Send a single Last-Event-ID header with the ID exactly as you received it.")
	}
	return string(all[0]), nil
}

// stream sends the changes from a stream's watch until the stream ends.
func (g *Edge) stream(s *Stream, w *bufio.Writer) {
	if g.sendReady(s, w) != nil {
		return
	}

	checked := time.Now()
	for {
		c, err := s.next()
		g.checkStaffPolicy(s)
		g.checkStreamMembership(s)
		if s.Ctx.Err() != nil || (err != nil && !errors.Is(err, context.DeadlineExceeded)) {
			s.SendEnd(w)
			return
		}
		if g.write(s, w, &c) != nil {
			return // the client has disconnected or stopped reading
		}
		if time.Since(checked) >= s.Timing.Recheck || s.expired(g.Now()) {
			checked = time.Now()
			if err := g.RevalidateStream(s); err != nil {
				s.Cancel(err)
				continue
			}
		}
		s.Pause()
	}
}

// RevalidateStream checks a stream's credentials again. It returns the reason to end the stream, or nil if the API key
// or session is still valid and the user's roles are unchanged.
func (g *Edge) RevalidateStream(s *Stream) error {
	if s.Caller.User.IsZero() {
		return nil // anonymous
	}
	if s.expired(g.Now()) {
		return errSessionOver
	}

	ctx, cancel := context.WithTimeout(s.Ctx, g.Config.RequestTimeout)
	defer cancel()
	if s.Use == ForKey {
		return g.checkKeyActive(ctx, s.Caller.key)
	}
	if g.checkProviders(s.Caller) != nil {
		return errSessionOver
	}

	us, err := g.Services.Users.Session(ctx, s.Caller.User, s.Caller.Session)
	switch {
	case domain.KindOf(err) == domain.Unavailable:
		return errStopping // unknown; the client reconnects and is authenticated again
	case err != nil || !us.Session.Alive(g.Now()):
		return errSessionOver
	case g.withUsableRoles(ctx, identityOf(us, g.Now())).Roles != s.Caller.Roles:
		return errRolesChanged
	}
	return nil
}

// ContinueStream is the loop condition of a stream without a watch. It pauses, revalidates the credentials, and reports
// whether the stream may continue. If not, it sends the end event.
func (g *Edge) ContinueStream(s *Stream, w *bufio.Writer) bool {
	s.Pause()
	if s.Ctx.Err() == nil && (time.Since(s.checked) >= s.Timing.Recheck || s.expired(g.Now())) {
		s.checked = time.Now()
		if err := g.RevalidateStream(s); err != nil {
			s.Cancel(err)
		}
	}

	g.checkStaffPolicy(s)
	g.checkStreamMembership(s)
	if err := g.checkSpaceRoles(s); err != nil {
		s.Cancel(err)
	}
	if s.Ctx.Err() != nil {
		s.SendEnd(w)
		return false
	}
	return true
}

// expired reports whether the stream's bearer token or API key has expired. Session cookies are renewed instead.
func (s *Stream) expired(now time.Time) bool {
	return s.Use != ForBrowser && !s.Caller.Expires.IsZero() && !now.Before(s.Caller.Expires)
}

// next waits for changes until the next heartbeat is due.
func (s *Stream) next() (domain.Changes, error) {
	ctx, cancel := context.WithTimeout(s.Ctx, s.Timing.Heartbeat)
	defer cancel()
	return s.watch.Next(ctx)
}

// Pause waits to batch changes, which limits a busy feed to a few writes per second and client.
func (s *Stream) Pause() {
	t := time.NewTimer(s.Timing.Pause)
	defer t.Stop()
	select {
	case <-t.C:
	case <-s.Ctx.Done():
	}
}

// sendReady sends the reconnection delay, the ready event and the stream's starting position.
func (g *Edge) sendReady(s *Stream, w *bufio.Writer) error {
	now, cancel := context.WithCancel(s.Ctx)
	cancel()
	c, err := s.watch.Next(now) // missed changes, or the current position
	if err != nil && !errors.Is(err, context.Canceled) {
		s.SendEnd(w)
		return err
	}
	_, _ = w.WriteString("retry: 3000\nevent: ready\ndata: {\"type\":\"ready\"}\n\n") // Flush reports a failure
	return g.write(s, w, &c)
}

// write sends changes, or a heartbeat if there are none. Only the last event of a batch has an ID, so a client that
// disconnects in the middle receives the whole batch again.
func (g *Edge) write(s *Stream, w *bufio.Writer, c *domain.Changes) error {
	c.Hints = g.visibleHints(s, c.Hints)
	if err := s.Deadline(s.Timing.Write); err != nil {
		return err
	}

	switch {
	case !c.Reset && len(c.Hints) == 0:
		WriteEvent(w, c.At, "", nil)
	case c.Reset:
		WriteEvent(w, c.At, "reset", api.Event{Type: "reset"})
	}

	for i := range c.Hints {
		id := ""
		if i == len(c.Hints)-1 {
			id = c.At
		}
		v := eventOf(&c.Hints[i])
		WriteEvent(w, id, v.Type, v)
	}
	return w.Flush()
}

// SendEnd sends the end event, with the reason.
func (s *Stream) SendEnd(w *bufio.Writer) {
	reason := errStopping
	for _, known := range []error{errSessionOver, errRolesChanged} {
		if errors.Is(context.Cause(s.Ctx), known) {
			reason = known
		}
	}
	if s.Deadline(time.Second) == nil {
		WriteEvent(w, "", "end", api.Event{Type: "end", Reason: reason.Error()})
		_ = w.Flush() // best effort
	}
}

// Deadline sets the deadline for the next writes. If the client does not read in time, the server closes the
// connection, which releases the stream.
func (s *Stream) Deadline(d time.Duration) error { return s.conn.SetWriteDeadline(time.Now().Add(d)) }

// eventOf converts a hint to the API's event type.
func eventOf(h *domain.Hint) api.Event {
	return api.Event{
		Type:   h.Kind.String(),
		ID:     h.ID,
		Kind:   h.Item.String(),
		PostID: h.Post,
		Status: h.Status.String(),
		State:  h.State.String(),
		Likes:  int(h.Likes),
	}
}

// WriteEvent writes a server-sent event, omitting empty fields. Without a name it writes a comment, which only updates
// the client's last event ID. The next Flush reports write errors.
func WriteEvent(w *bufio.Writer, id, name string, data any) {
	if name == "" {
		_, _ = w.WriteString(": ping\n")
	}
	if id != "" {
		_, _ = w.WriteString("id: " + id + "\n")
	}
	if name != "" {
		b, err := json.Marshal(data)
		if err != nil {
			panic(err) // the server's own types always marshal
		}
		_, _ = w.WriteString("event: " + name + "\ndata: ")
		_, _ = w.Write(b)
		_ = w.WriteByte('\n')
	}

	_ = w.WriteByte('\n')
}
