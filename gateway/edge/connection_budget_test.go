package edge

import (
	"bufio"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

func TestStalledConnectionsMakeRoom(t *testing.T) {
	const allowed = 32
	s := startSmallServer(t, func(c *Config) { c.MaxConns = allowed })
	setGrace(s.connections.budget, time.Hour)
	for i := range allowed {
		if i == 3 { // from here on, there are enough connections for the server to follow the proxy
			s.want(s.post("198.51.100.1", 1), http.StatusOK)
		} else {
			s.announce("203.0.113.1", 100)
		}
		s.await(s.connections.budget, i+1, 0)
	}
	visitor := s.networkClient(addrOf(&net.TCPAddr{IP: net.ParseIP("198.51.100.1")}))

	setGrace(s.connections.budget, time.Millisecond)
	for range 2 * allowed {
		s.want(s.post("203.0.113.1", 1), http.StatusOK)
	}

	s.connections.mu.Lock()
	defer s.connections.mu.Unlock()
	if s.connections.clients[visitor] == nil {
		t.Error("a modest client has lost its idle connection")
	}
}

func TestLargeHeaderNeedsMemory(t *testing.T) {
	used := func(c *Call) error { return c.Reply(http.StatusOK, c.Edge.connections.used.Load()>>10) }
	s := startSmallServer(t, nil, Route{Method: "GET", Pattern: "/api/used", Handler: used})
	wide := "GET /api/used?" + strings.Repeat("a&", 7000)

	first := s.send("203.0.113.1", wide, "\r\n")
	var kiB int
	if _, _ = fmt.Sscan(s.want(first, http.StatusOK), &kiB); kiB < 900 {
		t.Errorf("thousands of parameters are charged %d KiB", kiB)
	}
	poll.Until(t, "the header is released", func() bool { return s.connections.used.Load() == connectionCost })

	proxy := s.peerClient(first)
	defer s.connections.charge(busyConn(t), proxy, s.connections.limit/4*3).release()
	s.want(s.send("203.0.113.1", wide, "\r\n"), http.StatusServiceUnavailable)
	s.want(s.send("203.0.113.1", "GET /api/used", "Cookie: "+strings.Repeat("x", 8000)+"\r\n\r\n"), http.StatusOK)
}

// fasthttp parses the fields that have arrived, and keeps them while it waits for the rest.
func TestUnfinishedHeaderNeedsMemory(t *testing.T) {
	fields := strings.Repeat("a:\r\n", 3500)
	names := "tRailer: a"
	for i := range 3000 {
		names += fmt.Sprintf(",%x", i)
	}

	for name, rest := range map[string]string{
		"fields":        fields,
		"trailer names": names + "\r\n",
		"pipelined":     "\r\nGET /api/none HTTP/1.1\r\n" + fields,
		"trailers":      "Transfer-Encoding: chunked\r\n\r\n0\r\n" + fields,
	} {
		t.Run(name, func(t *testing.T) {
			s := startSmallServer(t, nil)
			setGrace(s.connections.budget, time.Hour)
			first := s.send("203.0.113.1", "GET /api/none", rest)
			poll.Until(t, "the fields are charged", func() bool { return s.connections.used.Load() > 300<<10 })

			defer s.connections.charge(busyConn(t), s.peerClient(first), s.connections.limit/4*3).release()
			s.want(s.send("203.0.113.1", "GET /api/none", rest), http.StatusServiceUnavailable)

			first.Close()
			poll.Until(t, "the fields are released", func() bool {
				return s.connections.used.Load() == s.connections.limit/4*3
			})
		})
	}
}

func TestBodyOfShortLinesArrivesUnderPressure(t *testing.T) {
	size := func(c *Call) error { return c.Reply(http.StatusOK, len(c.PostBody())) }
	s := startSmallServer(t, nil, Route{Method: "POST", Pattern: "/api/size", Handler: size, IgnoreCookie: true})
	const lines = 20_000
	nc := s.send("203.0.113.1", "POST /api/size", fmt.Sprintf("Content-Length: %d\r\n\r\n", 2*lines))
	s.await(s.bodies.ordinary, 1, 0)

	defer s.connections.charge(busyConn(t), s.peerClient(nc), s.connections.limit/4*3).release()
	for range lines / 4000 {
		_, _ = io.WriteString(nc, strings.Repeat("a\n", 4000))
	}
	s.want(nc, http.StatusOK)
}

func TestFormOfManyFieldsNeedsMemory(t *testing.T) {
	accept := func(c *Call, _ *Form) error { return c.NoContent(nil) }
	s := startSmallServer(t, nil, Route{Method: "POST", Pattern: "/api/form", Form: accept, IgnoreCookie: true})
	send := func(fields int) net.Conn {
		return s.send("203.0.113.1", "POST /api/form", fmt.Sprintf("Content-Type: application/x-www-form-urlencoded\r\n"+
			"Content-Length: %d\r\n\r\n%s", 2*fields, strings.Repeat("a&", fields)))
	}
	first := send(2000)
	s.want(first, http.StatusNoContent)

	defer s.connections.charge(busyConn(t), s.peerClient(first), s.connections.limit/4*3).release()
	s.want(send(2000), http.StatusServiceUnavailable)
	s.want(send(100), http.StatusNoContent)
}

func TestLongTLSMessageIsRefused(t *testing.T) {
	certified := httptest.NewTLSServer(nil)
	certified.Close()
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() {
		record := "\x16\x03\x01\x40\x00\x01\x00\xff\xff" + strings.Repeat("\x00", 16<<10-4) // of a ClientHello of 64 KiB
		_, _ = io.WriteString(theirs, strings.Repeat(record, 3))
		theirs.Close()
	}()

	c := newConn(ours)
	b := newBudget(1<<20, 1<<20)
	c.own = b.charge(c, 1, 0)
	if err := newSecureConn(c, certified.TLS).Handshake(); !errors.Is(err, errLongTLSMessage) {
		t.Errorf("the handshake fails with %v", err)
	}
	if b.used.Load() < maxUndecrypted {
		t.Errorf("the buffers are charged %d bytes", b.used.Load())
	}
}

func TestLargestRecordsPassOverTLS(t *testing.T) {
	certified := httptest.NewTLSServer(nil)
	certified.Close()
	s := startSmallServer(t, func(c *Config) { c.TLS = certified.TLS })
	for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
		config := &tls.Config{InsecureSkipVerify: true, MaxVersion: version, DynamicRecordSizingDisabled: true}
		nc, err := tls.Dial("tcp", s.address, config)
		if err != nil {
			t.Fatal(err)
		}
		defer nc.Close()

		for range 3 {
			fmt.Fprintf(nc, "POST /api/length HTTP/1.1\r\nHost: forum.test\r\nContent-Length: %d\r\n\r\n%s",
				bodyLimit, strings.Repeat("x", bodyLimit))
			s.want(nc, http.StatusOK)
		}
	}
}

func TestFullRegistryReplacesAStream(t *testing.T) {
	registry := newStreams(2 * maxStreams)
	open := func(who *Identity) *Stream {
		s, _ := registry.open(who, ForBrowser, stalledConn(t))
		return s
	}
	crowd, visitor := &Identity{Session: domain.ID{1}}, &Identity{Session: domain.ID{2}}
	for range 2 * maxStreams {
		open(crowd)
	}

	if open(crowd) != nil {
		t.Error("the busiest address gets another stream")
	}
	first := open(visitor)
	if first == nil || open(&Identity{User: domain.ID{3}, Session: domain.ID{3}}) == nil {
		t.Fatal("one address keeps others from opening a stream")
	}
	if first.Ctx.Err() != nil || len(registry.of[crowd.Session]) != 2*maxStreams-2 || registry.count != 2*maxStreams {
		t.Error("want two streams of the busiest address replaced")
	}
}

func TestStreamOfAClientThatLeftIsReplaced(t *testing.T) {
	hold := func(c *Call) error {
		return c.Edge.Follow(c, func(s *Stream, w *bufio.Writer) {
			WriteEvent(w, "", "", nil)
			_ = w.Flush()
			<-s.Ctx.Done()
		})
	}
	s := startSmallServer(t, func(c *Config) { c.MaxConns = 3 },
		Route{Method: "GET", Pattern: "/api/hold", Handler: hold})
	defer s.Drain()
	opens := func(client string) bool {
		nc := s.send(client, "GET /api/hold", "\r\n")
		defer nc.Close()
		response, err := http.ReadResponse(bufio.NewReader(nc), nil)
		return err == nil && response.StatusCode == http.StatusOK
	}

	if !opens("203.0.113.1") {
		t.Fatal("the first stream is refused")
	}
	poll.Until(t, "another visitor gets the only stream", func() bool { return opens("203.0.113.2") })
}
