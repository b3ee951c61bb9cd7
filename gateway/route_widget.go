package gateway

import "ticketing/gateway/edge"

// widgetRoutes is the allowlist for restricted access tokens, and for CORS requests from sites that embed a space.
// Scripts of the host page can read such a token, so a route belongs here only if it stays within one space and needs
// no more than a member's rights.
var widgetRoutes = map[string]edge.WidgetAccess{
	"POST /api/embed/token":                       edge.WidgetGuests,
	"POST /api/embed/signout":                     edge.WidgetGuests,
	"GET /api/embed/thread":                       edge.WidgetGuests,
	"POST /api/embed/thread":                      edge.WidgetGuests,
	"GET /api/embed/counts":                       edge.WidgetGuests,
	"GET /api/embed/fragment":                     edge.WidgetGuests,
	"POST /api/embed/comments":                    edge.WidgetGuests,
	"GET /api/events":                             edge.WidgetGuests,
	"GET /api/feed/{post}/tree":                   edge.WidgetGuests,
	"POST /api/posts/{post}/comments":             edge.WidgetGuests,
	"GET /api/posts/{post}/comments/{comment}":    edge.WidgetGuests,
	"PATCH /api/posts/{post}/comments/{comment}":  edge.WidgetGuests,
	"DELETE /api/posts/{post}/comments/{comment}": edge.WidgetGuests,
	"POST /api/tickets":                           edge.WidgetGuests, // see Identity.CheckTicketKind

	"PUT /api/posts/{post}/like":                       edge.WidgetMembers,
	"DELETE /api/posts/{post}/like":                    edge.WidgetMembers,
	"PUT /api/posts/{post}/comments/{comment}/like":    edge.WidgetMembers,
	"DELETE /api/posts/{post}/comments/{comment}/like": edge.WidgetMembers,
	"GET /api/posts/{post}/follow":                     edge.WidgetMembers,
	"PUT /api/posts/{post}/follow":                     edge.WidgetMembers,
	"DELETE /api/posts/{post}/follow":                  edge.WidgetMembers,
	"GET /api/posts/{post}/mentions":                   edge.WidgetMembers,
	"GET /api/mentions":                                edge.WidgetMembers,
}
