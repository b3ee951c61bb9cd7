package client

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"ticketing/domain"
)

// initialBackoff is the delay before the first reconnection. The delay doubles after each further failure.
const initialBackoff = 100 * time.Millisecond

// maxEvent is the maximum length of one line of an event stream, in bytes.
const maxEvent = 64 << 10

// streamIdleTimeout is how long a stream may be idle before the client reconnects. The server sends a heartbeat every
// 15 seconds.
const streamIdleTimeout = 45 * time.Second

// Events calls handle for each change until ctx is done or handle returns an error, which Events then returns. If post
// is not zero, the stream also covers that post's comments. After a lost connection or a token refresh, the stream
// resumes where it stopped: no event is missed, but an event may be delivered twice. If the client is not signed in,
// Events returns the server's error.
func (c *Client) Events(ctx context.Context, post domain.ID, handle func(Event) error) error {
	s := &stream{
		client: c,
		path:   "/api/events",
		wait:   initialBackoff,
		handle: func(data []byte) error {
			e, err := decodeEvent[Event](data)
			if err != nil {
				return err
			}
			return handle(e)
		},
	}
	if !post.IsZero() {
		s.query = url.Values{"post": {post.String()}}
	}
	return s.run(ctx)
}

// run reads the stream, and reconnects with backoff, until ctx is done, the handler returns an error, or the server
// rejects the request.
func (s *stream) run(ctx context.Context) error {
	c := s.client
	for {
		err := s.listen(ctx)
		var e *Error
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case s.handlerErr != nil:
			return s.handlerErr
		case errors.As(err, &e) && e.Status == http.StatusUnauthorized && c.renewable() && !s.renewed:
			s.renewed = true
			if err := c.renew(ctx, s.used); err != nil {
				return err
			}
			continue
		case errors.As(err, &e) && e.Status < 500 && e.Status != http.StatusTooManyRequests:
			return err
		case errors.As(err, &e):
			s.wait = max(s.wait, e.RetryAfter)
		}
		if err := pause(ctx, s.wait); err != nil {
			return err
		}
		s.wait = min(2*s.wait, maxWait)
	}
}

// errEndOfStream stops a stream after its last event.
var errEndOfStream = errors.New("client: end of stream")

// stream holds the state of a server-sent event subscription across reconnections.
type stream struct {
	client     *Client
	path       string
	query      url.Values
	handle     func(data []byte) error // receives each event's data; an error ends the stream
	last       string                  // Last-Event-ID
	used       string                  // the access token of the latest connection
	renewed    bool                    // the tokens were refreshed since the last event
	handlerErr error                   // the error that handle returned
	wait       time.Duration
}

// listen opens one connection, and reads events until it ends. It returns the error that ended it, if any.
func (s *stream) listen(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	r := request{method: http.MethodGet, path: s.path, query: s.query}
	s.used = s.client.access()
	req, err := s.client.prepare(ctx, r, s.used)
	if err != nil {
		return err
	}

	req.Header.Set("Accept", "text/event-stream")
	if s.last != "" {
		req.Header.Set("Last-Event-ID", s.last)
	}
	quiet := time.AfterFunc(streamIdleTimeout, cancel)
	defer quiet.Stop()
	resp, err := s.client.stream.Do(req)
	if err != nil {
		return s.client.transportError(err)
	}
	defer resp.Body.Close()

	if resp.StatusCode != http.StatusOK {
		body, _ := io.ReadAll(io.LimitReader(resp.Body, maxEvent))
		return responseError(resp, body)
	}
	return s.read(resp.Body, func() { quiet.Reset(streamIdleTimeout) })
}

// read parses server-sent events, which have one field per line and end with an empty line. It calls alive for every
// line.
func (s *stream) read(body io.Reader, alive func()) error {
	lines := bufio.NewScanner(body)
	lines.Buffer(make([]byte, 0, 4096), maxEvent)
	var data, id string
	for lines.Scan() {
		alive()
		name, value, _ := strings.Cut(lines.Text(), ":")
		value = strings.TrimPrefix(value, " ")
		switch {
		case lines.Text() == "":
			if err := s.dispatch(data); err != nil {
				return err
			}
			// Advance the resume position only after the event has been handled.
			if id != "" {
				s.last = id
			}
			data = ""
			id = ""
		case name == "data":
			data += value
		case name == "id":
			id = value
		}
	}
	return lines.Err()
}

func (s *stream) dispatch(data string) error {
	if data == "" {
		return nil
	}
	err := s.handle([]byte(data))
	if errors.Is(err, errMalformedEvent) {
		return err // run reconnects
	}
	s.renewed = false
	s.wait = initialBackoff
	s.handlerErr = err
	return err
}

// errMalformedEvent reports an event that cannot be decoded.
var errMalformedEvent = errors.New("unexpected event format for this client version")

func decodeEvent[E any](data []byte) (e E, err error) {
	if err := json.Unmarshal(data, &e); err != nil {
		return e, fmt.Errorf("%w: %w", errMalformedEvent, err)
	}
	return e, nil
}
