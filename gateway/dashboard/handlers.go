// Package dashboard handles the signed-in user's own data: posts, comments, notifications, the dashboard and the data
// export.
package dashboard

import (
	"ticketing/gateway/account"
	"ticketing/gateway/web"
)

// Handlers answer requests, in JSON and as pages. Which request a handler answers stands in the routes of package gateway.
type Handlers struct {
	*web.Web
	account *account.Handlers
}

// New returns the handlers.
func New(w *web.Web, account *account.Handlers) *Handlers { return &Handlers{Web: w, account: account} }
