// Package statistics serves daily and weekly statistics on new content, the review backlog and moderators' decisions,
// and transparency reports.
package statistics

import "ticketing/gateway/web"

// Handlers answer requests, in JSON, as CSV and as a page. Which request a handler answers stands in the routes of
// package gateway.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }
