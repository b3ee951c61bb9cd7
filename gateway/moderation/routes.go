package moderation

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/spaces/{space}/judge", Handler: g.Judge, Access: edge.Moderator,
			Scope: domain.ScopeJudge, Audit: edge.NotAudited, Class: edge.Unlimited, Limit: edge.ImageJSONLimit,
			Images: true, Around: g.AroundJudge, WhilePaused: true},
		{Method: "POST", Pattern: "/api/spaces/{space}/judge/batch", Handler: g.JudgeMany, Access: edge.Moderator,
			Scope: domain.ScopeJudge, Audit: edge.NotAudited, Class: edge.Unlimited, Limit: edge.ImageJSONLimit,
			Images: true, Around: g.AroundJudgeMany, WhilePaused: true},
		{Method: "GET", Pattern: "/api/spaces/{space}/items", Handler: g.GetItem, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "DELETE", Pattern: "/api/spaces/{space}/items", Handler: g.DeleteItem, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "item.delete"},
		{Method: "POST", Pattern: "/api/spaces/{space}/items/decision", Handler: g.DecideItem, Access: edge.Moderator,
			Scope: domain.ScopeJudge, Audit: "decision.record", Class: edge.Unlimited},
		{Method: "GET", Pattern: "/api/spaces/{space}/authors", Handler: g.GetAuthor, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "author.export"},
		{Method: "DELETE", Pattern: "/api/spaces/{space}/authors", Handler: g.EraseAuthor, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: domain.AuditEraseAuthor},
		{Method: "POST", Pattern: "/api/spaces/{space}/reports", Handler: g.ReportItem, Access: edge.Moderator,
			Scope: domain.ScopeJudge, Audit: edge.NotAudited, Class: edge.Unlimited, Limit: edge.ImageJSONLimit,
			Images: true, WhilePaused: true},
		{Method: "POST", Pattern: "/api/spaces/{space}/appeals", Handler: g.AppealItem, Access: edge.Moderator,
			Scope: domain.ScopeJudge, Audit: edge.NotAudited, Class: edge.Unlimited, WhilePaused: true},

		{Method: "GET", Pattern: "/appeals/{signed}", Handler: g.AppealPage, Page: true, Access: edge.Anyone,
			PreSession: true, NonMembers: true},
		{Method: "POST", Pattern: "/appeals/{signed}", Handler: g.AppealForm, Page: true, Access: edge.Anyone,
			PreSession: true, NonMembers: true},
	}
}
