// Package settings handles the site settings that operators edit: the site's name, announcements, custom text and
// reasons.
package settings

import (
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web

	// widgetSeen reports whether a site's widget has reached this node.
	widgetSeen func(space, origin string) bool
	mailer     TestMailer

	// CommentsPage takes the overview's place on a server for a blog. It includes [Handlers.Overview].
	CommentsPage func(*edge.Call) error
}

// New returns the handlers.
func New(w *web.Web, widgetSeen func(space, origin string) bool, mailer TestMailer) *Handlers {
	return &Handlers{Web: w, widgetSeen: widgetSeen, mailer: mailer}
}
