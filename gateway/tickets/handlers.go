// Package tickets handles tickets and the review queue.
package tickets

import (
	"ticketing/gateway/content"
	"ticketing/gateway/web"
)

// Handlers answer requests, in JSON and as pages. Which request a handler answers stands in the routes of package gateway.
type Handlers struct {
	*web.Web
	content *content.Handlers
}

// New returns the handlers.
func New(w *web.Web, content *content.Handlers) *Handlers { return &Handlers{Web: w, content: content} }
