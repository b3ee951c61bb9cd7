package edge

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"ticketing/test/testutil/poll"
)

// A smallServer is an Edge with a memory limit of 128 MiB, behind a trusted proxy on loopback.
type smallServer struct {
	*Edge
	t       *testing.T
	address string
}

func startSmallServer(t *testing.T, change func(*Config), routes ...Route) *smallServer {
	t.Parallel()
	config := Config{
		Dev:         true,
		Hosts:       []string{"forum.test"},
		MemoryLimit: 128 << 20,
		ReadTimeout: time.Hour,
		Proxies:     []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")},
	}
	if change != nil {
		change(&config)
	}

	g := newEdge(config)
	length := func(c *Call) error { return c.Reply(http.StatusOK, len(c.PostBody())) }
	g.Mount(append(routes, Route{Method: "POST", Pattern: "/api/length", Handler: length, Limit: bodyLimit}))
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	go g.Serve(ln)
	return &smallServer{g, t, ln.Addr().String()}
}

// send opens a connection for a client behind the proxy. rest follows the first header fields.
func (s *smallServer) send(client, line, rest string) net.Conn {
	s.t.Helper()
	nc, err := net.Dial("tcp", s.address)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { nc.Close() })

	_ = nc.SetDeadline(time.Now().Add(time.Minute))
	go fmt.Fprintf(nc, "%s HTTP/1.1\r\nHost: forum.test\r\nX-Forwarded-For: %s\r\n%s", line, client, rest)
	return nc
}

// announce sends the header of a body, and nothing else.
func (s *smallServer) announce(client string, length int) net.Conn {
	return s.send(client, "POST /api/length", fmt.Sprintf("Content-Length: %d\r\n\r\n", length))
}

func (s *smallServer) post(client string, length int) net.Conn {
	body := strings.Repeat("x", length)
	return s.send(client, "POST /api/length", fmt.Sprintf("Content-Length: %d\r\n\r\n%s", length, body))
}

// want reads a response, and returns its body.
func (s *smallServer) want(nc net.Conn, status int) string {
	s.t.Helper()
	response, err := http.ReadResponse(bufio.NewReader(nc), nil)
	if err != nil {
		s.t.Fatal(err)
	}
	body, err := io.ReadAll(response.Body)
	if err != nil || response.StatusCode != status {
		s.t.Fatalf("%s, want %d: %.200s: %v", response.Status, status, body, err)
	}
	if status == http.StatusServiceUnavailable && response.Header.Get("Retry-After") == "" {
		s.t.Error("503 without Retry-After")
	}
	return strings.TrimSpace(string(body))
}

// await waits until a budget has that many granted and waiting reservations.
func (s *smallServer) await(b *budget, granted, waiting int) {
	s.t.Helper()
	poll.Until(s.t, fmt.Sprint(granted, " are granted and ", waiting, " wait"), func() bool {
		b.mu.Lock()
		defer b.mu.Unlock()
		return len(b.granted) == granted && len(b.waiting) == waiting
	})
}

// setGrace changes how soon a budget evicts.
func setGrace(b *budget, grace time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.grace = grace
	b.transferGrace = grace
}

func TestOneAddressCannotTakeTheBodyBudget(t *testing.T) {
	s := startSmallServer(t, nil)
	setGrace(s.bodies.ordinary, time.Hour)
	var unfinished []net.Conn
	for range 20 {
		unfinished = append(unfinished, s.announce("203.0.113.1", bodyLimit))
	}
	s.await(s.bodies.ordinary, 2, 18)

	if got := s.want(s.post("203.0.113.2", bodyLimit), http.StatusOK); got != fmt.Sprint(bodyLimit) {
		t.Errorf("another address's body has %s bytes", got)
	}
	s.want(s.post("203.0.113.1", smallBody), http.StatusOK)

	for _, nc := range unfinished {
		nc.Close()
	}
	s.await(s.bodies.ordinary, 0, 0)
}

func TestStalledBodiesMakeRoom(t *testing.T) {
	s := startSmallServer(t, nil)
	setGrace(s.bodies.ordinary, time.Hour)
	var stalled []net.Conn
	for i := range 4 {
		stalled = append(stalled, s.announce(fmt.Sprint("203.0.113.", i), bodyLimit-i)) // the first is largest
		s.await(s.bodies.ordinary, i+1, 0)
	}
	comment := s.post("198.51.100.1", 60_000)
	s.await(s.bodies.ordinary, 4, 1)

	setGrace(s.bodies.ordinary, time.Millisecond)
	s.want(comment, http.StatusOK)
	s.want(stalled[0], http.StatusServiceUnavailable)
	s.await(s.bodies.ordinary, 3, 0)
}

func TestBodyWithoutRoomIsRefused(t *testing.T) {
	s := startSmallServer(t, nil)
	s.bodies.wait = time.Millisecond
	full := s.bodies.ordinary.charge(busyConn(t), 0, s.bodies.ordinary.limit)
	chunked := func(length int) net.Conn {
		return s.send("203.0.113.1", "POST /api/length",
			fmt.Sprintf("Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n", length, strings.Repeat("x", length)))
	}
	small := chunked(smallBody)
	for _, nc := range []net.Conn{
		s.post("203.0.113.1", smallBody+1),
		chunked(smallBody + 1),
		s.send("203.0.113.1", "POST /api/length", "Content-Length: 5000\r\nExpect: 100-continue\r\n\r\n"),
		s.send("203.0.113.1", "POST /api/length", "Content-Length: 20\r\nContent-Encoding: gzip\r\n\r\n"),
	} {
		s.want(nc, http.StatusServiceUnavailable)
	}
	s.want(small, http.StatusOK)

	full.release()
	s.want(chunked(bodyLimit), http.StatusOK)
	s.await(s.bodies.ordinary, 0, 0)
}

func TestChunkedBodyKeepsOnlyWhatItNeeds(t *testing.T) {
	var s *smallServer
	reserved := func(c *Call) error { return c.Reply(http.StatusOK, s.bodies.ordinary.used.Load()) }
	s = startSmallServer(t, nil, Route{Method: "POST", Pattern: "/api/reserved", Handler: reserved})
	for trailer, want := range map[string]int{"": 5 * parsingFactor, "Checksum: 1\r\n": bodyLimit * parsingFactor} {
		nc := s.send("203.0.113.1", "POST /api/reserved",
			"Transfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n0\r\n"+trailer+"\r\n")
		if got := s.want(nc, http.StatusOK); got != fmt.Sprint(want) {
			t.Errorf("with the trailer %q, %s bytes are reserved", trailer, got)
		}
		s.await(s.bodies.ordinary, 0, 0)
	}
}
