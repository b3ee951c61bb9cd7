// Package rules handles plugins, the rule set, decisions and backtests.
package rules

import (
	"ticketing/gateway/builder"
	"ticketing/gateway/cluster"
	"ticketing/gateway/models"
	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
	cluster *cluster.Handlers
	builder *builder.Handlers
	models  *models.Handlers
}

// New returns the handlers.
func New(w *web.Web, cluster *cluster.Handlers) *Handlers {
	return &Handlers{Web: w, cluster: cluster, builder: builder.New(w), models: models.New(w)}
}
