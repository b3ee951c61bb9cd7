package apicheck

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
)

// maxRecorded limits the bytes of one request or response. A larger one is [Exchange.Incomplete].
const maxRecorded = 8 << 20

// Traffic validates every exchange on the HTTP/1.1 connections of one server.
type Traffic struct {
	checker *Checker
	seen    sync.Map // the digests of validated exchanges, which polling repeats many times

	mu          sync.Mutex
	connections []*Connection
	lenient     []string         // see AllowInvalidRequests
	violations  map[string]error // the first of each operation and status
}

// NewTraffic returns a validator for a new server.
func (c *Checker) NewTraffic() *Traffic {
	return &Traffic{checker: c, violations: map[string]error{}}
}

// AllowInvalidRequests lets an operation accept requests that the description refuses. Responses are still validated.
func (t *Traffic) AllowInvalidRequests(operationID string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lenient = append(t.lenient, operationID)
}

// Connect returns the recorder for a new connection.
func (t *Traffic) Connect() *Connection {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := &Connection{traffic: t}
	t.connections = append(t.connections, c)
	return c
}

// Finish returns the differences from the description. Call it after the server has stopped.
func (t *Traffic) Finish() error {
	t.mu.Lock()
	connections := t.connections
	t.mu.Unlock()
	for _, c := range connections {
		c.Close()
	}
	t.seen.Clear()

	t.mu.Lock()
	defer t.mu.Unlock()
	var errs []error
	for _, key := range slices.Sorted(maps.Keys(t.violations)) {
		errs = append(errs, t.violations[key])
	}
	return errors.Join(errs...)
}

func (t *Traffic) validate(received, sent []byte) {
	x, err := parseExchange(received, sent)
	if err != nil {
		return // the test sent a malformed request, or did not wait for the response
	}

	operationID := t.checker.OperationID(x.Request)
	if operationID != "" && t.isRepetition(received, x) {
		return
	}
	violation := t.checker.Check(x)
	if violation == nil {
		return
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	if errors.Is(violation, errInvalidRequest) && slices.Contains(t.lenient, operationID) {
		return
	}
	key := fmt.Sprint(operationID, x.Response.StatusCode)
	if t.violations[key] == nil {
		t.violations[key] = violation
	}
}

// isRepetition ignores the values of response headers, because the date and the request ID always differ.
func (t *Traffic) isRepetition(received []byte, x Exchange) bool {
	digest := sha256.New()
	digest.Write(received)
	fmt.Fprint(digest, x.Response.StatusCode, slices.Sorted(maps.Keys(x.Response.Header)))
	digest.Write(x.ResponseBody)

	_, repeated := t.seen.LoadOrStore(string(digest.Sum(nil)), true)
	return repeated
}

// A Connection records one exchange at a time, and validates it when the next begins. It does not support pipelining.
// A nil Connection records nothing.
type Connection struct {
	traffic *Traffic

	mu       sync.Mutex
	received []byte
	sent     []byte
}

// Received records bytes that the server has read.
func (c *Connection) Received(p []byte) {
	if c == nil || len(p) == 0 {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.sent) > 0 {
		c.endExchange()
	}
	c.received = appendLimited(c.received, p)
}

// Sent records bytes that the server writes.
func (c *Connection) Sent(p []byte) {
	if c == nil || bytes.Equal(p, []byte("HTTP/1.1 100 Continue\r\n\r\n")) {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.sent = appendLimited(c.sent, p)
}

// Close validates the last exchange.
func (c *Connection) Close() {
	if c == nil {
		return
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	c.endExchange()
}

func (c *Connection) endExchange() {
	c.traffic.validate(c.received, c.sent)
	c.received = nil
	c.sent = nil
}

func appendLimited(recorded, p []byte) []byte {
	return append(recorded, p[:min(len(p), maxRecorded-len(recorded))]...)
}
