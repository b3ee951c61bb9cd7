package statistics

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/statistics", Handler: g.Get, Access: edge.Moderator, Where: edge.InQuery,
			Scope: domain.ScopeModerate, ReadModel: true},
		{Method: "GET", Pattern: "/api/quality/statistics", Handler: g.Quality, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate},

		{Method: "GET", Pattern: "/statistics", Handler: g.Page, Page: true, Access: edge.Moderator,
			Where: edge.InQuery},
	}
}
