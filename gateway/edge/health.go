package edge

import "net/http"

// Healthz serves the liveness check.
func (g *Edge) Healthz(c *Call) error { return c.Reply(200, map[string]bool{"ok": true}) }

// Readyz serves the readiness check, which fails while the node is draining.
func (g *Edge) Readyz(c *Call) error { return g.replyReadiness(c, true) }

// A clusterMember is a [Health] that can lose contact with the majority of its cluster.
type clusterMember interface {
	// HasQuorum reports whether the node has reached a majority within the last few seconds, and no broken link or
	// slow disk has made it give up its shards. It must not block.
	HasQuorum() bool
}

// Quorumz serves the check for load balancers, which passes if the node is ready and reaches a majority.
func (g *Edge) Quorumz(c *Call) error {
	member, ok := g.health.(clusterMember)
	return g.replyReadiness(c, !ok || member.HasQuorum())
}

func (g *Edge) replyReadiness(c *Call, connected bool) error {
	ok := true
	detail := any(nil)
	if g.health != nil {
		ok, detail = g.health.Ready()
	}
	ok = ok && connected && !g.draining.Load()
	status := http.StatusOK
	if !ok {
		status = http.StatusServiceUnavailable
		c.Response.Header.Set("Retry-After", "1")
	}
	return c.Reply(status, struct {
		Ready  bool `json:"ready"`
		Detail any  `json:"detail,omitempty"`
	}{ok, detail})
}
