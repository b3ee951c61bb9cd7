package gateway

import (
	"fmt"
	"testing"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

func TestMemoryLimitBoundsUploads(t *testing.T) {
	for _, tc := range []struct {
		memory       int64
		length, want int
	}{{128 << 20, 16 << 20, 100}, {128 << 20, 16<<20 + 1, 413}, {512 << 20, edge.ImageFormLimit, 100}} {
		s := newSite(t, func(c *edge.Config) { c.MemoryLimit = tc.memory })
		status, text := s.announce(t, fmt.Sprintf("POST /new HTTP/1.1\r\nHost: %s\r\nOrigin: http://%[1]s\r\n"+
			"Cookie: session=%s\r\nExpect: 100-continue\r\nContent-Length: %d\r\n\r\n",
			s.addr, s.signedIn("ada", domain.Roles(0)).cookie, tc.length))
		if status != tc.want {
			t.Errorf("%d bytes within %d MiB: %d %.300s", tc.length, tc.memory>>20, status, text)
		}
	}
}
