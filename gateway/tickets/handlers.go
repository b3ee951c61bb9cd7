// Package tickets handles tickets and the review queue.
package tickets

import (
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
	content *content.Handlers
	// overview returns the data of the overview's templates, which a blog's queue includes.
	overview func(*edge.Call) (any, error)
}

// New returns the handlers.
func New(w *web.Web, content *content.Handlers, overview func(*edge.Call) (any, error)) *Handlers {
	return &Handlers{Web: w, content: content, overview: overview}
}
