// Package spaces serves spaces and their members, settings, presets and trials. A space's discussions, tickets and
// rules use the same handlers as those of the default space, and package moderation serves its Moderation API.
package spaces

import (
	"ticketing/gateway/account"
	"ticketing/gateway/web"
)

// Handlers serve the API and the pages that manage spaces.
type Handlers struct {
	*web.Web
	account *account.Handlers
}

// New returns the handlers.
func New(w *web.Web, a *account.Handlers) *Handlers { return &Handlers{w, a} }
