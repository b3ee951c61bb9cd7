package sanctions

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/spaces/{space}/sanctions", Handler: g.Create, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "sanction.create"},
		{Method: "GET", Pattern: "/api/spaces/{space}/sanctions", Handler: g.List, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "POST", Pattern: "/api/sanctions", Handler: g.Create, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "sanction.create"},
		{Method: "GET", Pattern: "/api/sanctions", Handler: g.List, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "GET", Pattern: "/api/sanctions/{id}", Handler: g.Get, Access: edge.User, Where: edge.Anywhere,
			Scope: domain.ScopeModerate, NonMembers: true},
		{Method: "DELETE", Pattern: "/api/sanctions/{id}", Handler: g.Lift, Access: edge.Moderator,
			Where: edge.Anywhere, Scope: domain.ScopeModerate, Audit: "sanction.lift"},
		{Method: "POST", Pattern: "/api/sanctions/{id}/undo", Handler: g.Undo, Access: edge.Moderator,
			Where: edge.Anywhere, Scope: domain.ScopeModerate, Audit: "sanction.undo"},
		{Method: "POST", Pattern: "/api/sanctions/{id}/appeal", Handler: g.Appeal, Access: edge.User,
			Where: edge.Anywhere, Scope: domain.ScopeModerate, NonMembers: true},
		{Method: "GET", Pattern: "/api/users/me/sanctions", Handler: g.Own, Access: edge.User, NonMembers: true},

		{Method: "GET", Pattern: "/moderation/sanctions", Handler: g.ListPage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery},
		{Method: "GET", Pattern: "/moderation/sanctions/new", Handler: g.NewPage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "POST", Pattern: "/moderation/sanctions/new", Handler: g.CreateForm, Page: true,
			Access: edge.Moderator, Where: edge.Anywhere, Audit: "sanction.create"},
		{Method: "POST", Pattern: "/queue/{id}/sanctions", Handler: g.CreateForm, Page: true, Access: edge.Moderator,
			Where: edge.OfTicket, Audit: "sanction.create"},
		{Method: "GET", Pattern: "/moderation/sanctions/{id}", Handler: g.StaffPage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "POST", Pattern: "/moderation/sanctions/{id}/lift", Handler: g.LiftForm, Page: true,
			Access: edge.Moderator, Where: edge.Anywhere, Audit: "sanction.lift"},
		{Method: "POST", Pattern: "/moderation/sanctions/{id}/undo", Handler: g.UndoForm, Page: true,
			Access: edge.Moderator, Where: edge.Anywhere, Audit: "sanction.undo"},
		{Method: "GET", Pattern: "/sanctions/{id}", Handler: g.OwnPage, Page: true, Access: edge.User,
			Where: edge.Anywhere, NonMembers: true},
		{Method: "POST", Pattern: "/sanctions/{id}/appeal", Handler: g.AppealForm, Page: true, Access: edge.User,
			Where: edge.Anywhere, NonMembers: true},
	}
}
