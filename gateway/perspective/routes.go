package perspective

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/suggestions", Handler: g.ListSuggestions, Access: edge.Operator,
			Scope: domain.ScopeRules},
		{Method: "DELETE", Pattern: "/api/suggestions", Handler: g.ForgetSuggestions, Access: edge.Operator,
			RecentAuth: true, Audit: "suggestion.delete"},
		{Method: "POST", Pattern: "/v1alpha1/comments:analyze", Handler: g.Analyze, Access: edge.Open,
			Class: edge.Unlimited, Limit: edge.AnalyzeLimit, ExternalAPI: true, NonMembers: true},
		{Method: "POST", Pattern: "/v1alpha1/comments:suggestscore", Handler: g.Suggest, Access: edge.Open,
			Limit: edge.AnalyzeLimit, ExternalAPI: true, NonMembers: true},
		{Method: "POST", Pattern: "/v1alpha1/batch", Handler: g.Batch, Access: edge.Open, Class: edge.Unlimited,
			Limit: edge.AnalyzeLimit, ExternalAPI: true, NonMembers: true},
		{Method: "GET", Pattern: "/$discovery/rest", Handler: g.Discovery, Access: edge.Open, ExternalAPI: true,
			NonMembers: true},
	}
}
