package audit

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/audit", Handler: g.List, Access: edge.Operator, Where: edge.Anywhere},
		{Method: "GET", Pattern: "/api/audit/checkpoint", Handler: g.Checkpoint, Access: edge.Operator},
		{Method: "GET", Pattern: "/api/audit/export", Handler: g.Export, Access: edge.Operator, Audit: "audit.export"},

		{Method: "GET", Pattern: "/admin/audit", Handler: g.Page, Page: true, Access: edge.Operator,
			Where: edge.Anywhere},
		{Method: "GET", Pattern: "/admin/audit/export", Handler: g.Export, Page: true, Access: edge.Operator,
			Audit: "audit.export"},
	}
}
