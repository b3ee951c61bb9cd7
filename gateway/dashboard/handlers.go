// Package dashboard handles the signed-in user's own data: posts, comments, notifications, the dashboard and the data
// export.
package dashboard

import (
	"ticketing/gateway/account"
	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
	account *account.Handlers
}

// New returns the handlers.
func New(w *web.Web, account *account.Handlers) *Handlers { return &Handlers{Web: w, account: account} }
