package builder

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/rules/conditions/preview", Handler: g.Preview, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeRules, Audit: edge.NotAudited, Limit: edge.RuleLimit},

		{Method: "GET", Pattern: "/moderation/rules", Handler: g.ListPage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/moderation/rules", Form: g.ListForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, RecentAuth: true, Audit: "rule.change", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/moderation/rules/edit", Handler: g.EditorPage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery},
		{Method: "GET", Pattern: "/moderation/rules/exception", Handler: g.ExceptionPage, Page: true,
			Access: edge.Moderator, Where: edge.InQuery},
		{Method: "POST", Pattern: "/moderation/rules/edit", Handler: g.SaveForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, RecentAuth: true, Audit: "rule.change", Limit: edge.RuleLimit,
			Timeout: edge.ImportExpiry},
		// The form that this route replays is audited, and needs a recent sign-in, on its own route.
		{Method: "POST", Pattern: "/moderation/rules/answer", Form: g.AnswerForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: edge.NotAudited, Limit: edge.PromptLimit, Prompt: true},
		{Method: "POST", Pattern: "/moderation/rules/draft", Handler: g.DraftForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: edge.NotAudited, Class: edge.Reads, Limit: edge.RuleLimit,
			Timeout: edge.ImportExpiry},
	}
}
