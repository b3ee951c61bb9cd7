package learning

import (
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// trainingTimeout leaves the local model time to embed the training data.
const trainingTimeout = 5 * time.Minute

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	const page = web.LearningPath + "/{policy}"
	return []edge.Route{
		{Method: "GET", Pattern: "/api/learning", Handler: g.List, Access: edge.Moderator, Where: edge.InQuery,
			Scope: domain.ScopeRules},
		{Method: "GET", Pattern: "/api/learning/{policy}", Handler: g.Get, Access: edge.Moderator, Where: edge.InQuery,
			Scope: domain.ScopeRules},
		{Method: "PATCH", Pattern: "/api/learning/{policy}", Handler: g.Configure, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, RecentAuth: true, Audit: "learning.configure"},
		{Method: "POST", Pattern: "/api/learning/{policy}/train", Handler: g.Train, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeRules, Audit: "learning.train", Timeout: trainingTimeout,
			Replay: g.replayTraining},
		{Method: "POST", Pattern: "/api/learning/{policy}/activate", Handler: g.Activate, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, RecentAuth: true, Audit: "learning.activate",
			Timeout: edge.ImportExpiry, Replay: g.replaySwitch},
		{Method: "POST", Pattern: "/api/learning/{policy}/deactivate", Handler: g.Deactivate, Access: edge.Operator,
			Where: edge.InQuery, Scope: domain.ScopeRules, RecentAuth: true, Audit: "learning.deactivate",
			Timeout: edge.ImportExpiry, Replay: g.replaySwitch},
		{Method: "GET", Pattern: "/api/learning/{policy}/lesson", Handler: g.Lesson, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/learning/{policy}/answers", Handler: g.Answer, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: "learning.teach"},
		{Method: "GET", Pattern: "/api/learning/{policy}/matches", Handler: g.Matches, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Timeout: edge.ImportExpiry},

		{Method: "GET", Pattern: web.LearningPath, Handler: g.ListPage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: web.LearningPath, Form: g.ExamplesForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "learning.teach"},
		{Method: "POST", Pattern: "/admin/policies/teach", Handler: g.NewPolicyForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "policy.save"},
		{Method: "GET", Pattern: page, Handler: g.PolicyPage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: page + "/teach", Handler: g.TeachPage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: page + "/teach", Form: g.AnswerForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "learning.teach"},
		{Method: "POST", Pattern: page + "/train", Handler: g.TrainForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "learning.train", Timeout: trainingTimeout},
		{Method: "POST", Pattern: page + "/activate", Handler: g.ActivateForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "learning.activate", Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: page + "/deactivate", Handler: g.DeactivateForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "learning.deactivate", Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: page + "/settings", Handler: g.SettingsForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "learning.configure", Timeout: trainingTimeout},
	}
}
