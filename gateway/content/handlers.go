// Package content handles posts, comments, the feed and search.
package content

import (
	"hash/maphash"

	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
	feed, viewersFeed *feedCache
	seed              maphash.Seed // for the feed's ETags
}

// New returns the handlers.
func New(w *web.Web) *Handlers {
	return &Handlers{Web: w, feed: newFeedCache(), viewersFeed: newFeedCache(), seed: maphash.MakeSeed()}
}
