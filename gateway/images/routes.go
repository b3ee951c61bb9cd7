// Package images handles image uploads and profile pictures, and serves the stored files. Package content attaches
// uploads to posts and comments.
package images

import (
	"ticketing/domain"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves the routes of this package.
type Handlers struct {
	*web.Web
	content *content.Handlers
}

// New returns the handlers.
func New(w *web.Web, posts *content.Handlers) *Handlers { return &Handlers{Web: w, content: posts} }

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/images", Handler: g.Upload, Access: edge.User, Where: edge.InQuery,
			Scope: domain.ScopeWrite, Widget: edge.WidgetMembers, Publishes: true, Images: true,
			Limit: edge.ImageUploadLimit},
		{Method: "GET", Pattern: "/api/images/{id}", Handler: g.Describe, Access: edge.Anyone, Where: edge.Anywhere,
			Scope: domain.ScopeRead, Widget: edge.WidgetGuests},
		{Method: "GET", Pattern: "/images/{id}/{size}", Handler: g.Serve, Access: edge.Anyone, Where: edge.Anywhere,
			Scope: domain.ScopeRead, Widget: edge.WidgetGuests, Class: edge.ImageReads},
	}
}
