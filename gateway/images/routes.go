// Package images handles image uploads and profile pictures, and serves the stored files. Package content attaches
// uploads to posts and comments.
package images

import (
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/content"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves the routes of this package.
type Handlers struct {
	*web.Web
	account *account.Handlers
	content *content.Handlers
}

// New returns the handlers.
func New(w *web.Web, accounts *account.Handlers, posts *content.Handlers) *Handlers {
	return &Handlers{Web: w, account: accounts, content: posts}
}

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/images", Handler: g.Upload, Access: edge.User, Where: edge.InQuery,
			Scope: domain.ScopeWrite, Widget: edge.WidgetMembers, Publishes: true, Images: true,
			Limit: edge.ImageUploadLimit},
		{Method: "GET", Pattern: "/api/images/{id}", Handler: g.Describe, Access: edge.Anyone, Where: edge.Anywhere,
			Scope: domain.ScopeRead, Widget: edge.WidgetGuests},
		{Method: "GET", Pattern: "/images/{id}/{size}", Handler: g.Serve, Access: edge.Anyone, Where: edge.Anywhere,
			Scope: domain.ScopeRead, Widget: edge.WidgetGuests, Class: edge.ImageReads, NonMembers: true},

		{Method: "PUT", Pattern: "/api/users/me/picture", Handler: g.SetPicture, Access: edge.User, Publishes: true,
			Images: true, Limit: edge.ImageUploadLimit},
		{Method: "DELETE", Pattern: "/api/users/me/picture", Handler: g.RemoveOwnPicture, Access: edge.User,
			NonMembers: true},
		{Method: "DELETE", Pattern: "/api/users/{id}/picture", Handler: g.RemovePicture, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "user.remove_picture"},
		{Method: "POST", Pattern: "/api/users/{id}/pictures/{image}/approve", Handler: g.ApprovePicture,
			Access: edge.Moderator, Scope: domain.ScopeModerate, Audit: "user.approve_picture"},
		{Method: "POST", Pattern: "/api/users/{id}/pictures/{image}/reject", Handler: g.RejectPicture,
			Access: edge.Moderator, Scope: domain.ScopeModerate, Audit: "user.reject_picture"},

		{Method: "POST", Pattern: "/account/picture", Form: g.PictureForm, Page: true, Access: edge.User,
			Publishes: true, Images: true, Limit: edge.ImageUploadLimit},
		{Method: "POST", Pattern: "/account/picture/remove", Handler: g.RemoveOwnPictureForm, Page: true,
			Access: edge.User, NonMembers: true},
		{Method: "POST", Pattern: "/people/{id}/picture/remove", Handler: g.RemovePictureForm, Page: true,
			Access: edge.Moderator, Audit: "user.remove_picture"},
		{Method: "POST", Pattern: "/people/{id}/pictures/{image}/approve", Handler: g.ApprovePictureForm, Page: true,
			Access: edge.Moderator, Audit: "user.approve_picture"},
		{Method: "POST", Pattern: "/people/{id}/pictures/{image}/reject", Handler: g.RejectPictureForm, Page: true,
			Access: edge.Moderator, Audit: "user.reject_picture"},
	}
}
