// Package spaces serves spaces and their members, and judges texts that live in other systems: a program sends one and
// has the verdict in the same answer. Discussions, tickets and rules of a space are served where those of the first
// are.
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
