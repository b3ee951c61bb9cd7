// Package rules handles plugins, the rule set, decisions and backtests.
package rules

import (
	"ticketing/gateway/cluster"
	"ticketing/gateway/web"
)

// Handlers answer requests, in JSON and as pages. Which request a handler answers stands in the routes of package gateway.
type Handlers struct {
	*web.Web
	cluster *cluster.Handlers
}

// New returns the handlers.
func New(w *web.Web, cluster *cluster.Handlers) *Handlers { return &Handlers{Web: w, cluster: cluster} }
