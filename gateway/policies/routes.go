package policies

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/policies", Handler: g.List, Access: edge.Anyone, Where: edge.InQuery,
			Scope: domain.ScopeRead, LesserScope: domain.ScopeJudge, NonMembers: true},
		{Method: "DELETE", Pattern: "/api/policies", Handler: g.Inherit, Access: edge.Operator, Where: edge.InQuery,
			Scope: domain.ScopeRules, RecentAuth: true, Audit: "policy.inherit"},
		{Method: "PUT", Pattern: "/api/policies/{policy}", Handler: g.Put, Access: edge.Operator, Where: edge.InQuery,
			Scope: domain.ScopeRules, RecentAuth: true, Audit: "policy.save"},
		{Method: "DELETE", Pattern: "/api/policies/{policy}", Handler: g.Retire, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, RecentAuth: true, Audit: "policy.retire"},
		{Method: "GET", Pattern: "/api/policies/{policy}/versions", Handler: g.Versions, Access: edge.Anyone,
			Where: edge.InQuery, Scope: domain.ScopeRead, NonMembers: true},
		{Method: "PATCH", Pattern: "/api/strike-settings", Handler: g.ChangeStrikeSettings, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, RecentAuth: true, Audit: "strikes.configure"},
		{Method: "GET", Pattern: "/api/strikes", Handler: g.Strikes, Access: edge.User, Where: edge.Anywhere,
			Scope: domain.ScopeModerate, NonMembers: true},
		{Method: "GET", Pattern: "/api/statements/{id}", Handler: g.Statement, Access: edge.User, Where: edge.Anywhere,
			Scope: domain.ScopeModerate, NonMembers: true},

		{Method: "GET", Pattern: "/policies", Handler: g.PublicPage, Page: true, Access: edge.Anyone,
			Where: edge.InQuery, NonMembers: true},
		{Method: "GET", Pattern: "/policies/{policy}", Handler: g.VersionsPage, Page: true, Access: edge.Anyone,
			Where: edge.InQuery, NonMembers: true},
		{Method: "GET", Pattern: "/statements/{id}", Handler: g.StatementPage, Page: true, Access: edge.User,
			Where: edge.Anywhere, NonMembers: true},
		{Method: "GET", Pattern: "/account/standing", Handler: g.StandingPage, Page: true, Access: edge.User,
			NonMembers: true},
		{Method: "GET", Pattern: "/admin/policies", Handler: g.AdminPage, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/admin/policies", Form: g.AdminForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "strikes.configure"},
		{Method: "GET", Pattern: "/admin/policies/edit", Handler: g.EditPage, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/admin/policies/edit", Form: g.EditForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "policy.save"},
	}
}
