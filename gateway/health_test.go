package gateway

import (
	"testing"
)

func TestHealthAndMetrics(t *testing.T) {
	t.Parallel()
	s := newStatelessSite(t)
	c := s.anonymous()
	c.do("GET", "/healthz", "").want(200)
	c.do("GET", "/readyz", "").want(200)
	c.do("GET", "/quorumz", "").want(200)
	s.g.Drain()
	c.do("GET", "/quorumz", "").want(503)
	c.do("GET", "/readyz", "").want(503)
	for _, path := range []string{"/metrics", "/debug/pprof/", "/.git/config"} {
		c.do("GET", path, "").want(404)
	}
}
