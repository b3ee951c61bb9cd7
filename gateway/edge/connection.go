package edge

import (
	"io"
	"math"
	"net"
	"os"
	"sync/atomic"
	"time"
	"unsafe"

	"github.com/valyala/fasthttp"
)

const (
	// progressBytes is how much a client must send or receive for its connection not to count as stalled.
	progressBytes = 8 << 10
	// writePiece is the largest write to a socket, so that the progress of a large response is visible.
	writePiece = 32 << 10
	// farewellTimeout limits the write of an evicted connection's error response.
	farewellTimeout = 10 * time.Millisecond
)

// Values of conn.waitingSince other than times.
const (
	wasEvicted = math.MinInt64 + iota
	serverIsWorking
)

var processStart = time.Now()

// uptime is a monotonic clock.
func uptime() time.Duration { return time.Since(processStart) }

// conn is a client's connection. It tracks the client's progress, so that a [budget] can evict it if it stalls.
type conn struct {
	net.Conn
	used   atomic.Bool // it has carried a request
	linger atomic.Bool // see Close
	replay replayBuffer

	closed      atomic.Bool
	writeFailed atomic.Bool // the response is incomplete, so its unsent data can be discarded
	closingTLS  atomic.Bool // the next write is only the alert that ends a TLS session

	// nextDeadline, if set, gives the deadline for each piece of a response, instead of one for all of it. The zero time
	// keeps the current deadline.
	nextDeadline atomic.Pointer[func() time.Time]

	waitingSince atomic.Int64  // the uptime of the last progress, unless it is one of the constants above
	moved        atomic.Int64  // bytes since the last progress
	transferring atomic.Bool   // see transferGrace
	evicted      chan struct{} // closed by evict
	farewell     atomic.Bool   // the next write tells an evicted client to try again
	onEvict      func()        // may be nil; only a handler may set it

	own *reservation // in the connectionBudget; nil until the server accepts the connection

	// Only the connection's goroutine uses these.
	request  requestState
	buffered bufferedFields
}

// requestState is what a connection keeps from a request's header until its response is written.
type requestState struct {
	body, response *reservation
	file           *fileBody // see [Call.SendFile]
	headerCost     int64
	held           int64 // the part of conn.own that is the request's

	readLimit int // the largest body that the server reads
	refusal   int // for a larger body: a limit, noSpace or overloaded; 0 if only the route's limit applies
}

func newConn(nc net.Conn) *conn {
	c := &conn{Conn: nc, evicted: make(chan struct{})}
	c.waitingSince.Store(int64(uptime()))
	return c
}

// unwrapConn returns the conn underneath nc, or nil if nc did not come from listener.
func unwrapConn(nc net.Conn) *conn {
	switch nc := nc.(type) {
	case *conn:
		return nc
	case *secureConn:
		return nc.plain
	}
	return nil
}

// requestOf returns the request that a header from the server's HeaderReceived callback is a field of. fasthttp passes
// only the header, and then reads the whole body, so there is no other way to learn who sends it.
func requestOf(h *fasthttp.RequestHeader) *fasthttp.RequestCtx {
	const offset = unsafe.Offsetof(fasthttp.RequestCtx{}.Request) + unsafe.Offsetof(fasthttp.Request{}.Header)
	return (*fasthttp.RequestCtx)(unsafe.Add(unsafe.Pointer(h), -int(offset)))
}

// Read implements net.Conn.
func (c *conn) Read(b []byte) (int, error) {
	c.releaseFields(len(b))
	n, err := c.readSocket(b)
	return c.admitFields(b, n), err
}

// readSocket is Read for bytes that may be encrypted.
func (c *conn) readSocket(b []byte) (int, error) {
	if c.isEvicted() { // the server may have replaced the deadline that evict has set
		return 0, os.ErrDeadlineExceeded
	}

	n, err := c.replay.read(c.Conn, b)
	c.count(n)
	return n, c.reportEOF(err)
}

// reportEOF makes the end of a connection in the middle of a request an error. fasthttp passes only errors to
// [Edge.refuseUnread], which frees the request's buffers.
func (c *conn) reportEOF(err error) error {
	if err == io.EOF && c.request.headerCost > 0 {
		return io.ErrUnexpectedEOF
	}
	return err
}

// Write implements net.Conn.
func (c *conn) Write(b []byte) (written int, err error) {
	if c.isEvicted() && c.farewell.Load() {
		_ = c.SetWriteDeadline(time.Now().Add(farewellTimeout)) // the write reports a broken connection
		return c.Conn.Write(b)
	}

	for written < len(b) && err == nil {
		c.extendWriteDeadline()
		if c.isEvicted() {
			return written, os.ErrDeadlineExceeded
		}

		var n int
		n, err = c.Conn.Write(b[written:min(written+writePiece, len(b))])
		written += n
		c.count(n)
	}
	if err != nil && !c.closingTLS.Load() {
		c.writeFailed.Store(true)
	}
	return written, err
}

func (c *conn) extendWriteDeadline() {
	next := c.nextDeadline.Load()
	if next == nil || c.closingTLS.Load() {
		return
	}
	if deadline := (*next)(); !deadline.IsZero() {
		_ = c.SetWriteDeadline(deadline) // the write reports a broken connection
	}
}

// count records transferred bytes.
func (c *conn) count(n int) {
	if c.moved.Add(int64(n)) >= progressBytes {
		c.noteProgress()
	}
}

// noteProgress restarts the time for which the server has waited for the client.
func (c *conn) noteProgress() {
	c.moved.Store(0)
	if since := c.waitingSince.Load(); since > serverIsWorking {
		c.waitingSince.CompareAndSwap(since, int64(uptime()))
	}
}

// beginWork protects the connection from eviction while a handler runs. It reports false if that is too late.
func (c *conn) beginWork() bool {
	for {
		since := c.waitingSince.Load()
		if since == wasEvicted {
			return false
		}
		if c.waitingSince.CompareAndSwap(since, serverIsWorking) {
			return true
		}
	}
}

// endWork records that the server waits for the client again.
func (c *conn) endWork() { c.waitingSince.CompareAndSwap(serverIsWorking, int64(uptime())) }

// stalledFor returns how long the server has waited for the client to make progress.
func (c *conn) stalledFor(now time.Duration) time.Duration {
	if since := c.waitingSince.Load(); since > serverIsWorking {
		return now - time.Duration(since)
	}
	return 0
}

func (c *conn) isEvicted() bool { return c.waitingSince.Load() == wasEvicted }

// evict fails the connection's reads and writes, so that its goroutine ends. It reports false, and does nothing, unless
// the last progress was at the given uptime.
func (c *conn) evict(lastProgress time.Duration) bool {
	if !c.waitingSince.CompareAndSwap(int64(lastProgress), wasEvicted) {
		return false
	}

	close(c.evicted)
	_ = c.SetDeadline(time.Unix(1, 0)) // fails only if the connection is already closed
	if c.onEvict != nil {
		c.onEvict()
	}
	return true
}

// evictNow is evict for the connection's own goroutine, outside a handler.
func (c *conn) evictNow() {
	for !c.isEvicted() {
		c.evict(time.Duration(c.waitingSince.Load()))
	}
}

// endRequest releases what the last request has reserved.
func (c *conn) endRequest() {
	c.request.body.release()
	c.request.response.release()
	if c.nextDeadline.Load() != nil {
		c.nextDeadline.Store(nil)
	}
	c.own.grow(-c.request.held)
	c.request = requestState{}
	if c.transferring.Load() {
		c.transferring.Store(false)
	}
}

// replayBuffer holds bytes that were read from a connection and must be read again.
type replayBuffer []byte

func (r *replayBuffer) read(rest net.Conn, b []byte) (int, error) {
	if len(*r) == 0 {
		return rest.Read(b)
	}
	n := copy(b, *r)
	*r = (*r)[n:]
	return n, nil
}

// unread pushes bytes back onto a connection from listener.
func unread(nc net.Conn, seen []byte) {
	switch nc := nc.(type) {
	case *conn:
		nc.replay = seen
	case *secureConn:
		nc.replay = seen
	}
}
