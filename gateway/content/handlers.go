// Package content handles posts, comments, the feed and search.
package content

import (
	"hash/maphash"

	"ticketing/domain"
	"ticketing/gateway/web"
)

// Handlers serves this package's API endpoints and pages. Its routes are declared in routes.go.
type Handlers struct {
	*web.Web
	feed, viewersFeed *feedCache
	seed              maphash.Seed // for the feed's ETags

	storedComments domain.CommentService // does not resolve quotes
}

// New returns the handlers. It makes the shared posts and comments services resolve quotes.
func New(w *web.Web) *Handlers {
	memory := w.Config.MemoryLimit
	g := &Handlers{
		Web:            w,
		feed:           newFeedCache(memory),
		viewersFeed:    newFeedCache(memory),
		seed:           maphash.MakeSeed(),
		storedComments: w.Services.Comments,
	}
	if quotes := w.Services.Quotes; quotes != nil {
		w.Services.Posts = resolvingPosts{w.Services.Posts, quotes}
		w.Services.Comments = resolvingComments{w.Services.Comments, quotes}
	}
	return g
}
