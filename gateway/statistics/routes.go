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
		{Method: "GET", Pattern: "/api/transparency", Handler: g.Transparency, Access: edge.Operator,
			Scope: domain.ScopeModerate},
		{Method: "POST", Pattern: "/api/transparency/published", Handler: g.Publish, Access: edge.Operator,
			Audit: "transparency.publish", Replay: g.replayPublish},
		{Method: "DELETE", Pattern: "/api/transparency/published/{period}", Handler: g.Withdraw, Access: edge.Operator,
			Audit: "transparency.withdraw", Replay: edge.ReplayNoContent},

		{Method: "GET", Pattern: "/transparency", Handler: g.PublishedPage, Page: true, Access: edge.Anyone,
			NonMembers: true},
		{Method: "GET", Pattern: "/statistics/transparency", Handler: g.PreviewPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/statistics/transparency", Form: g.PublishForm, Page: true, Access: edge.Operator,
			Audit: "transparency.publish"},
		{Method: "GET", Pattern: "/statistics", Handler: g.Page, Page: true, Access: edge.Moderator,
			Where: edge.InQuery},
	}
}
