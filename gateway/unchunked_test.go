package gateway

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// TestStreamOverHTTP10: there are no chunks; events come as they happen, and a client that leaves frees its stream.
func TestStreamOverHTTP10(t *testing.T) {
	t.Parallel()
	s, hints := newScriptedSite(t)
	s.quickly(func(*edge.Timing) {})
	ann := s.signedIn("ann", 0)
	conn, err := net.Dial("tcp", ann.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	fmt.Fprintf(conn, "GET /api/events HTTP/1.0\r\nHost: %s\r\nCookie: session=%s\r\n\r\n", ann.addr, ann.cookie)
	reply, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil || reply.StatusCode != http.StatusOK || reply.TransferEncoding != nil || reply.ContentLength != -1 {
		t.Fatalf("%+v, %v", reply, err)
	}
	l := &audience{t: t, r: bufio.NewReader(reply.Body)}
	if first, err := l.r.ReadString('\n'); first != "retry: 3000\n" {
		t.Errorf("it begins with %q, %v", first, err)
	}
	l.want("ready")
	hints.publish(domain.Hint{Kind: domain.HintNotice})
	l.want("notice")
	conn.Close()
	eventually(t, "the stream is freed", func() bool {
		hints.publish(domain.Hint{Kind: domain.HintNotice})
		return s.streams() == 0
	})
}
