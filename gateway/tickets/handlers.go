// Package tickets handles tickets and the review queue.
package tickets

import (
	"ticketing/gateway/content"
	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
	content *content.Handlers
}

// New returns the handlers.
func New(w *web.Web, content *content.Handlers) *Handlers { return &Handlers{Web: w, content: content} }
