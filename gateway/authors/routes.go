// Package authors serves moderators' notes about authors, and the authors who are linked to a ticket's author.
package authors

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serve the routes of this package.
type Handlers struct{ *web.Web }

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{w} }

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/spaces/{space}/author-notes", Handler: g.CreateNote, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "author.note"},
		{Method: "GET", Pattern: "/api/spaces/{space}/author-notes", Handler: g.ListNotes, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "POST", Pattern: "/api/author-notes", Handler: g.CreateNote, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "author.note"},
		{Method: "GET", Pattern: "/api/author-notes", Handler: g.ListNotes, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "DELETE", Pattern: "/api/author-notes/{id}", Handler: g.DeleteNote, Access: edge.Moderator,
			Where: edge.Anywhere, Scope: domain.ScopeModerate, Audit: "author.delete_note"},
		{Method: "POST", Pattern: "/api/spaces/{space}/author-labels", Handler: g.CreateLabel, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "author.label"},
		{Method: "GET", Pattern: "/api/spaces/{space}/author-labels", Handler: g.ListLabels, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "DELETE", Pattern: "/api/spaces/{space}/author-labels", Handler: g.DeleteLabel, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "author.unlabel"},
		{Method: "POST", Pattern: "/api/author-labels", Handler: g.CreateLabel, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "author.label"},
		{Method: "GET", Pattern: "/api/author-labels", Handler: g.ListLabels, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "DELETE", Pattern: "/api/author-labels", Handler: g.DeleteLabel, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "author.unlabel"},
		{Method: "GET", Pattern: "/api/tickets/{id}/linked-authors", Handler: g.ListLinked, Access: edge.Moderator,
			Where: edge.OfTicket, Scope: domain.ScopeModerate},
		{Method: "POST", Pattern: "/api/tickets/{id}/linked-authors", Handler: g.MarkLinked, Access: edge.Moderator,
			Where: edge.OfTicket, Scope: domain.ScopeModerate, Audit: "author.unlink"},

		{Method: "POST", Pattern: "/queue/{id}/author", Form: g.TicketForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "author.note"},
		{Method: "POST", Pattern: "/people/{id}/author", Form: g.PersonForm, Page: true, Access: edge.Moderator,
			Audit: "author.note"},
	}
}
