package gateway

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/sanctions"
)

// sanctionRoutes are the API routes of sanctions.
func (g *Gateway) sanctionRoutes() []edge.Route {
	const staff, limit, scope = edge.Moderator, edge.TextLimit, domain.ScopeModerate
	h := sanctions.New(g.web)
	return []edge.Route{
		{Method: "POST", Pattern: "/api/spaces/{space}/sanctions", Access: staff, Limit: limit, Scope: scope,
			Handler: h.Create, Audit: "sanction.create"},
		{Method: "GET", Pattern: "/api/spaces/{space}/sanctions", Access: staff, Scope: scope, Handler: h.List},
		{Method: "POST", Pattern: "/api/sanctions", Access: staff, Limit: limit, Scope: scope, Handler: h.Create,
			Audit: "sanction.create"},
		{Method: "GET", Pattern: "/api/sanctions", Access: staff, Scope: scope, Handler: h.List},
		{Method: "GET", Pattern: "/api/sanctions/{id}", Access: edge.User, Scope: scope, Handler: h.Get},
		{Method: "DELETE", Pattern: "/api/sanctions/{id}", Access: staff, Limit: limit, Scope: scope, Handler: h.Lift,
			Audit: "sanction.lift"},
		{Method: "POST", Pattern: "/api/sanctions/{id}/undo", Access: staff, Limit: limit, Scope: scope,
			Handler: h.Undo, Audit: "sanction.undo"},
		{Method: "POST", Pattern: "/api/sanctions/{id}/appeal", Access: edge.User, Limit: limit, Scope: scope,
			Handler: h.Appeal},
		{Method: "GET", Pattern: "/api/users/me/sanctions", Access: edge.User, Handler: h.Own},
	}
}

// sanctionPages are the pages of sanctions.
func (g *Gateway) sanctionPages() []edge.Route {
	const staff, limit = edge.Moderator, edge.TextLimit
	h := sanctions.New(g.web)
	return []edge.Route{
		{Method: "GET", Pattern: "/moderation/sanctions", Access: staff, Handler: h.ListPage},
		{Method: "GET", Pattern: "/moderation/sanctions/new", Access: staff, Handler: h.NewPage},
		{Method: "POST", Pattern: "/moderation/sanctions/new", Access: staff, Limit: limit, Handler: h.CreateForm,
			Audit: "sanction.create"},
		{Method: "POST", Pattern: "/queue/{id}/sanctions", Access: staff, Limit: limit, Handler: h.CreateForm,
			Audit: "sanction.create"},
		{Method: "GET", Pattern: "/moderation/sanctions/{id}", Access: staff, Handler: h.StaffPage},
		{Method: "POST", Pattern: "/moderation/sanctions/{id}/lift", Access: staff, Limit: limit, Handler: h.LiftForm,
			Audit: "sanction.lift"},
		{Method: "POST", Pattern: "/moderation/sanctions/{id}/undo", Access: staff, Limit: limit, Handler: h.UndoForm,
			Audit: "sanction.undo"},
		{Method: "GET", Pattern: "/sanctions/{id}", Access: edge.User, Handler: h.OwnPage},
		{Method: "POST", Pattern: "/sanctions/{id}/appeal", Access: edge.User, Limit: limit, Handler: h.AppealForm},
	}
}
