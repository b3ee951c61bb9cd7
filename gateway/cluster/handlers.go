// Package cluster handles requests about nodes, dead letters and backups.
package cluster

import "ticketing/gateway/web"

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }
