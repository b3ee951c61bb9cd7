package learning

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/learning", Handler: g.List, Access: edge.Moderator, Where: edge.InQuery,
			Scope: domain.ScopeRules},
		{Method: "GET", Pattern: "/api/learning/{policy}", Handler: g.Get, Access: edge.Moderator, Where: edge.InQuery,
			Scope: domain.ScopeRules},
		{Method: "PATCH", Pattern: "/api/learning/{policy}", Handler: g.Configure, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, Audit: "learning.configure"},
		{Method: "POST", Pattern: "/api/learning/{policy}/train", Handler: g.Train, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeRules, Audit: "learning.train", Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/learning/{policy}/activate", Handler: g.Activate, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, Audit: "learning.activate", Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/learning/{policy}/deactivate", Handler: g.Deactivate, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, Audit: "learning.deactivate", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/learning/{policy}/lesson", Handler: g.Lesson, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/learning/{policy}/answers", Handler: g.Answer, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: "learning.teach"},
		{Method: "GET", Pattern: "/api/learning/{policy}/matches", Handler: g.Matches, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Timeout: edge.ImportExpiry},
	}
}
