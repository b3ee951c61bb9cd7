// Package spaces handles spaces, their members and the Moderation API, which evaluates external content and returns the
// decision in the response. A space's discussions, tickets and rules use the same handlers as those of the default
// space.
package spaces

import (
	"sync/atomic"

	"ticketing/gateway/web"
)

// Handlers answer requests. Which request a handler answers stands in the routes of package gateway.
type Handlers struct {
	*web.Web
	owed atomic.Int64 // bytes of the texts that are judged after their callers have had an answer
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }
