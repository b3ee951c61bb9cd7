// Package statistics serves daily and weekly statistics on new content, the review backlog and moderators' decisions,
// and transparency reports.
package statistics

import "ticketing/gateway/web"

// Handlers serves statistics as JSON, CSV and HTML. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }
