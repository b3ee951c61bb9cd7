// Package moderation serves the Moderation API, which evaluates external content with a space's rules and returns the
// verdict in the response. A check is stateless unless the caller asks to store the item. Stored items can be read,
// reported, appealed and erased, and their authors can appeal on a page with a signed link.
//
// Package adapters offers the same evaluation in other protocols, through [Handlers.Evaluate].
package moderation

import (
	"sync/atomic"

	"ticketing/gateway/web"
)

// Handlers serve the Moderation API.
type Handlers struct {
	*web.Web
	owed atomic.Int64 // bytes of the items that are still being evaluated after their requests timed out
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }
