package edge

import "net/http"

// Healthz serves the liveness check.
func (g *Edge) Healthz(c *Call) error { return c.Reply(200, map[string]bool{"ok": true}) }

// Readyz serves the readiness check, which fails while the node is draining.
func (g *Edge) Readyz(c *Call) error {
	ok := true
	detail := any(nil)
	if g.health != nil {
		ok, detail = g.health.Ready()
	}
	ok = ok && !g.draining.Load()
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
