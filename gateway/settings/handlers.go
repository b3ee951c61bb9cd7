// Package settings handles the site settings that operators edit: the site's name, announcements, custom text and
// reasons.
package settings

import "ticketing/gateway/web"

// Handlers answer requests, in JSON and as pages. Which request a handler answers stands in the routes of package
// gateway.
type Handlers struct {
	*web.Web
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }
