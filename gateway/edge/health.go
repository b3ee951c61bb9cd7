package edge

import "net/http"

// Healthz serves the liveness check.
func (g *Edge) Healthz(c *Call) error { return c.Reply(200, map[string]bool{"ok": true}) }

// Readyz serves the readiness check, which fails while the node is draining.
func (g *Edge) Readyz(c *Call) error { return g.replyReadiness(c, true) }

// Quorumz serves the check for load balancers, which passes if the node is ready and reaches a majority.
func (g *Edge) Quorumz(c *Call) error {
	return g.replyReadiness(c, g.health.HasQuorum())
}

func (g *Edge) replyReadiness(c *Call, connected bool) error {
	ok, detail := g.health.Ready()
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
