// Package legalnotices receives notices of illegal content from anyone, and serves each sender's private page and the
// moderators' actions on a notice.
package legalnotices

import (
	"ticketing/domain"
	"ticketing/gateway/account"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serve the routes of this package.
type Handlers struct {
	*web.Web
	account *account.Handlers
}

// New returns the handlers.
func New(w *web.Web, a *account.Handlers) *Handlers { return &Handlers{w, a} }

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/legal-notices", Handler: g.Create, Access: edge.Open, IgnoreCookie: true,
			NonMembers: true},
		{Method: "DELETE", Pattern: "/api/legal-notices/{id}/sender", Handler: g.Erase, Access: edge.Operator,
			Scope: domain.ScopeModerate, Audit: "notice.erase"},

		{Method: "GET", Pattern: "/legal-notices", Handler: g.FormPage, Page: true, Access: edge.Anyone,
			PreSession: true, NonMembers: true},
		{Method: "POST", Pattern: "/legal-notices", Form: g.SendForm, Page: true, Access: edge.Anyone, PreSession: true,
			NonMembers: true},
		{Method: "GET", Pattern: "/legal-notices/{signed}", Handler: g.StatusPage, Page: true, Access: edge.Anyone,
			PreSession: true, NonMembers: true},
		{Method: "POST", Pattern: "/legal-notices/{signed}", Form: g.StatusForm, Page: true, Access: edge.Anyone,
			PreSession: true, NonMembers: true},
		{Method: "POST", Pattern: "/queue/{id}/notice", Form: g.TicketForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "notice.reply"},
	}
}
