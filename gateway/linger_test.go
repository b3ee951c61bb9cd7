package gateway

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"
)

// Many clients, such as Python's, read the response only after they have sent the whole request. These requests do not
// fit into the sockets' buffers, so sending fails unless the server keeps reading.
func TestRefusalReachesClientThatIsStillSending(t *testing.T) {
	t.Parallel()
	s, data := newStatelessSite(t), strings.Repeat("x", 16<<20)
	length := fmt.Sprintf("Content-Length: %d\r\n", len(data))
	for _, tc := range []struct {
		name, path, headers string
		want                int
	}{
		{"API", "/api/posts", length, http.StatusRequestEntityTooLarge},
		{"form", "/login", "Accept: text/html\r\n" + length, http.StatusRequestEntityTooLarge},
		{"not waiting for 100 Continue", "/api/posts", "Expect: 100-continue\r\n" + length,
			http.StatusRequestEntityTooLarge},
		{"long header", "/api/posts", "Cookie: " + data + "\r\n", http.StatusRequestHeaderFieldsTooLarge},
		{"malformed header", "/api/posts", "no colon\r\n" + length, http.StatusBadRequest},
	} {
		t.Run(tc.name, func(t *testing.T) {
			conn, err := net.Dial("tcp", s.addr)
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			_, err = fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: %s\r\n%s\r\n%s", tc.path, s.addr, tc.headers, data)
			if err != nil {
				t.Fatal(err)
			}
			response, err := http.ReadResponse(bufio.NewReader(conn), nil)
			if err != nil {
				t.Fatal(err)
			}
			if response.StatusCode != tc.want {
				t.Errorf("status %d, want %d", response.StatusCode, tc.want)
			}
		})
	}
}
