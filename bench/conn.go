package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"time"
)

// replyTimeout bounds one request.
const replyTimeout = 30 * time.Second

// conn is a minimal HTTP client that sends prebuilt requests and parses as little of each response as it can. It uses a
// fraction of a full client's CPU time, which matters when the generator and the server share a machine. It is not safe
// for concurrent use.
type conn struct {
	addr     string
	c        net.Conn
	buf      []byte
	deadline time.Time
	// retryAfter is the Retry-After header of the last response, or zero.
	retryAfter time.Duration
}

func newConn(addr string) *conn { return &conn{addr: addr, buf: make([]byte, 16<<10)} }

// do sends a request and returns the response's status and body. The body is valid until the next call. After an error,
// the next call reconnects.
func (c *conn) do(request []byte) (status int, body []byte, err error) {
	c.retryAfter = 0
	if c.c == nil {
		if c.c, err = net.DialTimeout("tcp", c.addr, replyTimeout); err != nil {
			return 0, nil, err
		}
		c.deadline = time.Time{}
	}
	// Setting a deadline for every request is expensive, so extend it only once per replyTimeout.
	if now := time.Now(); c.deadline.Sub(now) < replyTimeout {
		c.deadline = now.Add(2 * replyTimeout)
		if err := c.c.SetDeadline(c.deadline); err != nil {
			return 0, nil, c.fail(err)
		}
	}
	if _, err := c.c.Write(request); err != nil {
		return 0, nil, c.fail(err)
	}
	return c.read()
}

// expectTimeout bounds how long expect repeats a request.
const expectTimeout = 5 * time.Minute

// expect sends an idempotent request until the response has the wanted status. It repeats the request while the server
// is busy or has not finished the work.
func (c *conn) expect(ctx context.Context, request []byte, want int) error {
	for start := time.Now(); ctx.Err() == nil; pause(ctx, max(c.retryAfter, busyPause)) {
		status, body, err := c.do(request)
		if err != nil || status == want {
			return err
		}
		again := status == http.StatusAccepted || c.retryAfter > 0
		if !again || time.Since(start)+c.retryAfter > expectTimeout {
			return fmt.Errorf("status %d: %.200s", status, body)
		}
	}
	return ctx.Err()
}

func (c *conn) fail(err error) error {
	c.close()
	return err
}

func (c *conn) close() {
	if c.c != nil {
		_ = c.c.Close()
		c.c = nil
	}
}

var (
	endOfHead = []byte("\r\n\r\n")
	lengthKey = []byte("\r\nContent-Length: ")
	closeLine = []byte("\r\nConnection: close")
	retryKey  = []byte("\r\nRetry-After: ")
	errReply  = errors.New("the response is not HTTP/1.1 with a Content-Length")
)

func (c *conn) read() (status int, body []byte, err error) {
	n := 0
	head := -1
	for head < 0 {
		if n == len(c.buf) {
			return 0, nil, c.fail(errReply)
		}
		m, err := c.c.Read(c.buf[n:])
		if err != nil {
			return 0, nil, c.fail(err)
		}
		n += m
		head = bytes.Index(c.buf[:n], endOfHead)
	}
	status, length, err := parseHead(c.buf[:head])
	if err != nil {
		return 0, nil, c.fail(err)
	}
	end := head + len(endOfHead) + length
	if end > len(c.buf) {
		c.buf = append(make([]byte, 0, end), c.buf[:n]...)[:end]
	}
	for n < end {
		m, err := c.c.Read(c.buf[n:end])
		if err != nil {
			return 0, nil, c.fail(err)
		}
		n += m
	}
	if status >= 400 {
		digits, _ := header(c.buf[:head], retryKey)
		seconds, _ := strconv.Atoi(string(digits))
		c.retryAfter = time.Duration(seconds) * time.Second
	}
	if bytes.Contains(c.buf[:head], closeLine) {
		c.close()
	}
	return status, c.buf[head+len(endOfHead) : end], nil
}

// header returns the rest of the line after key.
func header(head, key []byte) (value []byte, found bool) {
	_, value, found = bytes.Cut(head, key)
	if end := bytes.IndexByte(value, '\r'); end >= 0 {
		value = value[:end]
	}
	return value, found
}

func parseHead(head []byte) (status, length int, err error) {
	if len(head) < 12 || !bytes.HasPrefix(head, []byte("HTTP/1.1 ")) {
		return 0, 0, errReply
	}
	for _, d := range head[9:12] {
		if d < '0' || d > '9' {
			return 0, 0, errReply
		}
		status = status*10 + int(d-'0')
	}
	if status == http.StatusNoContent {
		return status, 0, nil
	}
	digits, ok := header(head, lengthKey)
	if !ok {
		return 0, 0, errReply
	}
	length, err = strconv.Atoi(string(digits))
	if err != nil || length < 0 || length > 64<<20 {
		return 0, 0, fmt.Errorf("%w: %q", errReply, digits)
	}
	return status, length, nil
}
