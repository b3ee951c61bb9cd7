// Package people handles user administration for moderators and operators: finding users, reviewing their content and
// its decisions, suspensions, names, roles and password recovery. It also serves public profiles.
package people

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
