package models

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/models", Handler: g.List, Access: edge.Operator},
		{Method: "POST", Pattern: "/api/models", Handler: g.Create, Access: edge.Operator, RecentAuth: true,
			Audit: "model.save"},
		{Method: "GET", Pattern: "/api/models/{name}", Handler: g.Get, Access: edge.Operator},
		{Method: "PATCH", Pattern: "/api/models/{name}", Handler: g.Change, Access: edge.Operator, RecentAuth: true,
			Audit: "model.save"},
		{Method: "DELETE", Pattern: "/api/models/{name}", Handler: g.Delete, Access: edge.Operator, RecentAuth: true,
			Audit: "model.delete"},
		{Method: "POST", Pattern: "/api/model-tests", Handler: g.Test, Access: edge.Operator, RecentAuth: true,
			Audit: edge.NotAudited, Limit: edge.RuleLimit, Timeout: RequestTimeout},
		{Method: "POST", Pattern: "/api/model-trials", Handler: g.Trial, Access: edge.Operator, RecentAuth: true,
			Audit: edge.NotAudited, Limit: edge.RuleLimit, Timeout: RequestTimeout},

		{Method: "GET", Pattern: "/moderation/models", Handler: g.ListPage, Page: true, Access: edge.Operator},
		{Method: "GET", Pattern: "/moderation/models/edit", Handler: g.EditorPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/moderation/models/edit", Handler: g.SaveForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "model.save", Limit: edge.RuleLimit},
		{Method: "POST", Pattern: "/moderation/models/test", Handler: g.TestForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: edge.NotAudited, Limit: edge.RuleLimit, Timeout: RequestTimeout},
		{Method: "POST", Pattern: "/moderation/models/trial", Handler: g.TrialForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: edge.NotAudited, Limit: edge.RuleLimit, Timeout: RequestTimeout},
		{Method: "POST", Pattern: "/moderation/models/delete", Handler: g.DeleteForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "model.delete"},
	}
}
