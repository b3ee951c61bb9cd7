package edge

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestIdleReadersLeaveConnectionsForWriters(t *testing.T) {
	const allowed = 64
	g := newEdge(Config{Dev: true, Hosts: []string{"forum.test"}, MemoryLimit: allowed * memoryPerConnection})
	small := "a small page"
	large := strings.Repeat("a large page", keptResponseBuffer)
	send := func(body string) func(*Call) error {
		return func(c *Call) error {
			c.SetBodyString(body)
			return nil
		}
	}
	g.Mount([]Route{
		{Method: "GET", Pattern: "/api/small", Handler: send(small)},
		{Method: "GET", Pattern: "/api/large", Handler: send(large)},
		{Method: "POST", Pattern: "/api/small", Handler: send(small)},
	})

	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	go g.Serve(ln)

	// request leaves its connection open, and reports whether the server does too.
	request := func(line, want string) bool {
		t.Helper()
		conn, err := net.Dial("tcp", ln.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conn.Close() })

		fmt.Fprintf(conn, "%s HTTP/1.1\r\nHost: forum.test\r\nContent-Length: 0\r\n\r\n", line)
		response, err := http.ReadResponse(bufio.NewReader(conn), nil)
		if err != nil {
			t.Fatal(err)
		}
		if body, err := io.ReadAll(response.Body); err != nil || string(body) != want {
			t.Fatalf("%s: %s, %.100s, %v", line, response.Status, body, err)
		}
		if response.Close {
			_, _ = io.Copy(io.Discard, conn) // until the server has closed it
		}
		return !response.Close
	}

	idle := 0
	for range allowed {
		for _, kept := range []bool{request("GET /api/small", small), request("GET /api/large", large)} {
			if kept {
				idle++
			}
		}
	}
	if idle != allowed/4*3 {
		t.Errorf("readers keep %d of %d connections", idle, allowed)
	}
	request("POST /api/small", small)
}

// fixedLimit is a limit that evictions do not change.
type fixedLimit struct {
	connectionLimit
	isFull func() bool
}

func (l fixedLimit) full() bool       { return l.isFull() }
func (l fixedLimit) nearlyFull() bool { return l.isFull() }
func (fixedLimit) makeRoom(net.Conn)  {}

func TestFullListenerWaitsBeforeItRefuses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		freeAt := time.Now().Add(100 * time.Millisecond)
		full := func() bool { return time.Now().Before(freeAt) }
		l := &listener{limit: fixedLimit{isFull: full}}
		if !l.awaitRoom(nil) {
			t.Error("a short burst is refused")
		}

		freeAt = time.Now().Add(time.Hour)
		first := l.awaitRoom(nil)
		began := time.Now()
		if first || l.awaitRoom(nil) || time.Since(began) > 0 {
			t.Error("a listener that stays full must refuse, and wait only once")
		}
	})
}
