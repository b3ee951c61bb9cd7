package adapters

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/v1/moderations", Handler: g.Moderations, Access: edge.Moderator, Where: edge.InQuery,
			Scope: domain.ScopeJudge, Audit: edge.NotAudited, Class: edge.Unlimited, Limit: edge.ImageJSONLimit,
			Images: true, ExternalAPI: true, WhilePaused: true},
		{Method: "POST", Pattern: "/api/spaces/{space}/matrix/{callback}", Handler: g.Matrix, Access: edge.Moderator,
			Scope: domain.ScopeJudge, Audit: edge.NotAudited, Class: edge.Unlimited, Limit: edge.AnalyzeLimit,
			ExternalAPI: true, WhilePaused: true},
		{Method: "POST", Pattern: "/api/spaces/{space}/matrix/with/{options}/{callback}", Handler: g.Matrix,
			Access: edge.Moderator, Scope: domain.ScopeJudge, Audit: edge.NotAudited, Class: edge.Unlimited,
			Limit: edge.AnalyzeLimit, ExternalAPI: true, WhilePaused: true},
	}
}
