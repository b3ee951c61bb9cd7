// Package content handles posts, comments, the feed and search.
package content

import (
	"hash/maphash"

	"ticketing/gateway/web"
)

// Handlers answer requests, in JSON and as pages. Which request a handler answers stands in the routes of package gateway.
type Handlers struct {
	*web.Web
	feed, viewersFeed *feedCache
	seed              maphash.Seed // of the feed's tags
}

// New returns the handlers.
func New(w *web.Web) *Handlers {
	return &Handlers{Web: w, feed: newFeedCache(), viewersFeed: newFeedCache(), seed: maphash.MakeSeed()}
}
