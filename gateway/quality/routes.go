package quality

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/explanations"
	"ticketing/gateway/web"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/quality/settings", Handler: g.Settings, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate},
		{Method: "PUT", Pattern: "/api/quality/settings", Handler: g.PutSettings, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, Audit: "quality.configure"},
		{Method: "DELETE", Pattern: "/api/quality/settings", Handler: g.DeleteSettings, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, Audit: "quality.inherit"},
		{Method: "GET", Pattern: "/api/quality/samples", Handler: g.List, Access: edge.Moderator, Where: edge.InQuery},
		{Method: "GET", Pattern: "/api/quality/samples/{id}", Handler: g.Get, Access: edge.Moderator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/api/quality/samples/{id}/review", Handler: g.Review, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "quality.review"},
		{Method: "POST", Pattern: "/api/quality/samples/{id}/ticket", Handler: g.Correct, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "quality.correct"},

		{Method: "GET", Pattern: web.QualityPage, Handler: g.SummaryPage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Timeout: explanations.ReportTimeout},
		{Method: "GET", Pattern: "/moderation/overturned", Handler: g.RedirectToSummary, Page: true,
			Access: edge.Moderator, Where: edge.InQuery},
		{Method: "GET", Pattern: "/quality", Handler: g.Page, Page: true, Access: edge.Moderator, Where: edge.InQuery},
		{Method: "GET", Pattern: "/quality/{id}", Handler: g.SamplePage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/quality/{id}", Handler: g.ReviewForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "quality.review"},
		{Method: "POST", Pattern: "/quality/{id}/ticket", Handler: g.CorrectForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "quality.correct"},
		{Method: "GET", Pattern: "/admin/quality", Handler: g.RedirectToSummary, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/admin/quality", Form: g.SettingsForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, Audit: "quality.configure", Timeout: explanations.ReportTimeout},
	}
}
