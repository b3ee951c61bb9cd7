package gateway

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/gateway/cluster"
	"ticketing/gateway/edge"
)

// routes is everything that there is to ask for, where a module may have so many bytes. GET stands for HEAD, too.
func (g *Gateway) routes(moduleSize int) []edge.Route {
	twins := time.Date(2026, time.December, 22, 0, 0, 0, 0, time.UTC) // when one of two routes to the same became deprecated
	return placed(scoped([]edge.Route{
		{Method: "POST", Pattern: "/api/users/signup", Access: edge.Open, Bare: true, Class: edge.SignUps, Limit: edge.TextLimit, Handler: g.account.SignUp},
		{Method: "POST", Pattern: "/api/users/signin", Access: edge.Open, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.SignIn},
		{Method: "POST", Pattern: "/api/users/signout", Access: edge.Anyone, Certain: true, Limit: edge.TextLimit, Handler: g.account.SignOut},
		{Method: "GET", Pattern: "/api/users/currentuser", Access: edge.Anyone, Certain: true, Weaker: twins, Handler: g.account.CurrentUser},
		{Method: "GET", Pattern: "/api/users/me", Access: edge.User, Handler: g.account.Me},
		{Method: "PATCH", Pattern: "/api/users/me", Access: edge.User, Speaks: true, Limit: edge.TextLimit, Handler: g.account.PatchMe},
		{Method: "DELETE", Pattern: "/api/users/me", Access: edge.User, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.DeleteMe},
		{Method: "POST", Pattern: "/api/users/remove", Access: edge.Open, Bare: true, Class: edge.Auth,
			Limit: edge.TextLimit, Handler: g.account.DeleteAppUser},
		{Method: "POST", Pattern: "/api/users/me/password", Access: edge.User, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.SetPassword},
		{Method: "POST", Pattern: "/api/users/me/email", Access: edge.User, Class: edge.Resets, Limit: edge.TextLimit, Handler: g.account.MoveEmail},
		{Method: "POST", Pattern: "/api/users/email/confirm", Access: edge.Open, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.ConfirmEmail},
		{Method: "POST", Pattern: "/api/users/email/undo", Access: edge.Open, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.RestoreEmail},
		{Method: "GET", Pattern: "/api/users/names", Access: edge.User, Copy: true, Handler: g.account.Authors},
		{Method: "GET", Pattern: "/api/users/me/export", Access: edge.User, Handler: g.own.ExportMe, Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/csrf", Access: edge.User, Handler: g.edge.CSRFToken},
		{Method: "GET", Pattern: "/api/users/me/sessions", Access: edge.User, Handler: g.account.ListSessions},
		{Method: "DELETE", Pattern: "/api/users/me/sessions", Access: edge.User, Limit: edge.TextLimit, Handler: g.account.EndSessions},
		{Method: "DELETE", Pattern: "/api/users/me/sessions/{id}", Access: edge.User, Limit: edge.TextLimit, Handler: g.account.EndSession},
		{Method: "GET", Pattern: "/api/users", Access: edge.Moderator, Copy: true, Handler: g.people.List},
		{Method: "GET", Pattern: "/api/users/{id}", Access: edge.Moderator, Handler: g.people.Get},
		{Method: "POST", Pattern: "/api/users/{id}/suspend", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.people.Suspend},
		{Method: "POST", Pattern: "/api/users/{id}/unsuspend", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.people.Unsuspend},
		{Method: "POST", Pattern: "/api/users/{id}/name", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.people.Name},
		{Method: "POST", Pattern: "/api/users/{id}/report", Access: edge.User, Limit: edge.TextLimit, Handler: g.people.Report},
		{Method: "POST", Pattern: "/api/users/{id}/password-link", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.people.Link},
		{Method: "DELETE", Pattern: "/api/users/{id}/sessions", Access: edge.Operator, Limit: edge.TextLimit, Handler: g.people.EndSessions},
		{Method: "POST", Pattern: "/api/users/{id}/roles", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.account.SetRoles},
		{Method: "POST", Pattern: "/api/users/{id}/disable", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.account.DisableUser},
		{Method: "POST", Pattern: "/api/users/{id}/enable", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.account.EnableUser},
		{Method: "POST", Pattern: "/api/users/reset", Access: edge.Open, Class: edge.Resets, Limit: edge.TextLimit, Handler: g.account.Reset},
		{Method: "POST", Pattern: "/api/users/reset/confirm", Access: edge.Open, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.ConfirmReset},
		{Method: "POST", Pattern: "/api/users/verify", Access: edge.User, Class: edge.Resets, Limit: edge.TextLimit, Handler: g.account.Verify},
		{Method: "POST", Pattern: "/api/users/verify/confirm", Access: edge.Open, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.ConfirmVerify},
		{Method: "POST", Pattern: "/api/setup", Access: edge.Open, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.Setup},
		{Method: "POST", Pattern: "/api/token", Access: edge.Open, Bare: true, Class: edge.Auth, Limit: edge.TextLimit, Handler: g.account.Token},
		{Method: "POST", Pattern: "/api/keys/rotate", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.account.RotateKeys},
		{Method: "GET", Pattern: "/api/keys", Access: edge.Operator, Handler: g.programs.ListKeys},
		{Method: "POST", Pattern: "/api/keys", Access: edge.Operator, Proven: true, Limit: edge.TextLimit,
			Speaks: true, Handler: g.programs.CreateKey},
		{Method: "POST", Pattern: "/api/keys/{id}/rotate", Access: edge.Operator, Proven: true, Limit: edge.TextLimit,
			Handler: g.programs.RotateKey},
		{Method: "DELETE", Pattern: "/api/keys/{id}", Access: edge.Operator, Proven: true, Limit: edge.TextLimit,
			Handler: g.programs.EndKey},
		{Method: "GET", Pattern: "/api/apps", Access: edge.Operator, Handler: g.programs.ListApps},
		{Method: "POST", Pattern: "/api/apps", Access: edge.Operator, Proven: true, Limit: edge.TextLimit,
			Handler: g.programs.CreateApp},
		{Method: "DELETE", Pattern: "/api/apps/{id}", Access: edge.Operator, Proven: true, Limit: edge.TextLimit,
			Handler: g.programs.EndApp},
		{Method: "GET", Pattern: "/.well-known/jwks.json", Access: edge.Open, Handler: g.account.Jwks},

		{Method: "POST", Pattern: "/api/posts", Access: edge.User, Speaks: true, Limit: edge.TextLimit, Handler: g.content.CreatePost},
		{Method: "GET", Pattern: "/api/posts", Access: edge.Anyone, Copy: true, Weaker: twins, Handler: g.content.ListFeed},
		{Method: "GET", Pattern: "/api/posts/{post}", Access: edge.Anyone, Handler: g.content.GetPost},
		{Method: "PATCH", Pattern: "/api/posts/{post}", Access: edge.User, Speaks: true, Limit: edge.TextLimit, Handler: g.content.EditPost},
		{Method: "DELETE", Pattern: "/api/posts/{post}", Access: edge.User, Limit: edge.TextLimit, Handler: g.content.DeletePost},

		{Method: "POST", Pattern: "/api/posts/{post}/comments", Access: edge.User, Speaks: true, Limit: edge.TextLimit, Handler: g.content.CreateComment},
		{Method: "GET", Pattern: "/api/posts/{post}/comments", Access: edge.Anyone, Copy: true, Handler: g.content.ListComments},
		{Method: "GET", Pattern: "/api/posts/{post}/comments/{comment}", Access: edge.Anyone, Handler: g.content.GetComment},
		{Method: "PATCH", Pattern: "/api/posts/{post}/comments/{comment}", Access: edge.User, Speaks: true, Limit: edge.TextLimit, Handler: g.content.EditComment},
		{Method: "DELETE", Pattern: "/api/posts/{post}/comments/{comment}", Access: edge.User, Limit: edge.TextLimit, Handler: g.content.DeleteComment},

		{Method: "GET", Pattern: "/api/feed", Access: edge.Anyone, Copy: true, Handler: g.content.ListFeed},
		{Method: "GET", Pattern: "/api/feed/{post}", Access: edge.Anyone, Copy: true, Handler: g.content.GetThread},
		{Method: "GET", Pattern: "/api/search", Access: edge.Anyone, Copy: true, Handler: g.content.Search},
		{Method: "GET", Pattern: "/api/stats", Access: edge.Moderator, Copy: true, Handler: g.content.Stats},
		{Method: "GET", Pattern: "/api/statistics", Access: edge.Moderator, Copy: true, Handler: g.stats.Get},

		{Method: "POST", Pattern: "/api/tickets", Access: edge.User, Limit: edge.TextLimit, Handler: g.tickets.OpenTicket},
		{Method: "GET", Pattern: "/api/tickets", Access: edge.User, Copy: true, Handler: g.tickets.ListTickets},
		{Method: "GET", Pattern: "/api/tickets/counts", Access: edge.Moderator, Copy: true, Handler: g.tickets.CountTickets},
		{Method: "GET", Pattern: "/api/tickets/{id}", Access: edge.User, Handler: g.tickets.GetTicket},
		{Method: "POST", Pattern: "/api/tickets/decide", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.tickets.DecideTickets},
		{Method: "POST", Pattern: "/api/tickets/{id}/decide", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.tickets.DecideTicket},
		{Method: "POST", Pattern: "/api/tickets/{id}/undo", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.tickets.UndoTicket},
		{Method: "POST", Pattern: "/api/tickets/{id}/claim", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.tickets.ClaimTicket},
		{Method: "POST", Pattern: "/api/tickets/{id}/release", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.tickets.ReleaseTicket},
		{Method: "POST", Pattern: "/api/tickets/{id}/notes", Access: edge.User, Limit: edge.TextLimit, Handler: g.tickets.NoteTicket},
		{Method: "POST", Pattern: "/api/tickets/{id}/escalate", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.tickets.EscalateTicket},
		{Method: "POST", Pattern: "/api/tickets/{id}/appeal", Access: edge.User, Limit: edge.TextLimit, Weaker: twins, Handler: g.tickets.AppealTicket},

		{Method: "GET", Pattern: "/api/users/me/posts", Access: edge.User, Copy: true, Handler: g.own.OwnPosts},
		{Method: "GET", Pattern: "/api/users/me/comments", Access: edge.User, Copy: true, Handler: g.own.OwnComments},
		{Method: "GET", Pattern: "/api/users/me/notices", Access: edge.User, Copy: true, Handler: g.own.Notices},
		{Method: "POST", Pattern: "/api/users/me/notices/read", Access: edge.User, Limit: edge.TextLimit, Handler: g.own.ReadNotices},
		{Method: "GET", Pattern: "/api/users/{id}/history", Access: edge.Moderator, Copy: true, Handler: g.tickets.AuthorHistory},
		{Method: "GET", Pattern: "/api/events", Access: edge.Anyone, Certain: true, Handler: g.edge.Events},

		{Method: "GET", Pattern: "/api/plugins", Access: edge.Operator, Handler: g.rules.ListPlugins},
		{Method: "POST", Pattern: "/api/plugins/{name}/versions", Access: edge.Operator, Proven: true, Limit: moduleSize + edge.ModuleExcess, Class: edge.Uploads, Handler: g.rules.UploadPlugin, Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/plugins/{name}/versions", Access: edge.Operator, Handler: g.rules.ListVersions},
		{Method: "GET", Pattern: "/api/plugins/{name}/history", Access: edge.Operator, Handler: g.rules.PluginHistory},
		{Method: "POST", Pattern: "/api/plugins/{name}/signatures", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.rules.SignVersion},
		{Method: "POST", Pattern: "/api/plugins/{name}/resume", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.rules.ResumeVersion, Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/plugins/usage", Access: edge.Operator, Handler: g.rules.RuleUsage},
		{Method: "GET", Pattern: "/api/signers", Access: edge.Operator, Handler: g.rules.ListSigners},
		{Method: "POST", Pattern: "/api/signers", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.rules.AddSigner},
		{Method: "DELETE", Pattern: "/api/signers/{key}", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.rules.RemoveSigner},
		{Method: "GET", Pattern: "/api/rules", Access: edge.Operator, Handler: g.rules.ListRules},
		{Method: "GET", Pattern: "/api/rules/{name}", Access: edge.Operator, Handler: g.rules.GetRule},
		{Method: "PUT", Pattern: "/api/rules/{name}", Access: edge.Operator, Proven: true, Limit: edge.RuleLimit, Handler: g.rules.PutRule, Timeout: edge.ImportExpiry},
		{Method: "DELETE", Pattern: "/api/rules/{name}", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.rules.RetireRule, Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/rules/{name}/rollback", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.rules.RollbackRule, Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/rules/{name}/promote", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.rules.PromoteRule, Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/rules/{name}/lists", Access: edge.Operator, Handler: g.rules.ListRuleLists},
		{Method: "POST", Pattern: "/api/rules/{name}/lists", Access: edge.Operator, Proven: true, Limit: edge.ListLimit,
			Handler: g.rules.ChangeRuleList, Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/rules/{name}/stats", Access: edge.Operator, Handler: g.rules.RuleStats},
		{Method: "GET", Pattern: "/api/rules/{name}/logs", Access: edge.Operator, Handler: g.rules.RuleLogs},
		{Method: "POST", Pattern: "/api/rules/{name}/try", Access: edge.Operator, Limit: edge.RuleLimit, Handler: g.rules.TryRule},
		{Method: "GET", Pattern: "/api/decisions", Access: edge.User, Handler: g.rules.ListDecisions},
		{Method: "GET", Pattern: "/api/decisions/{id}/replay", Access: edge.Operator, Handler: g.rules.ReplayDecision},
		{Method: "GET", Pattern: "/api/recalls/candidates", Access: edge.Moderator, Handler: g.recall.Candidates},
		{Method: "POST", Pattern: "/api/recalls/preview", Access: edge.Moderator, Limit: edge.TextLimit,
			Handler: g.recall.Preview},
		{Method: "POST", Pattern: "/api/recalls", Access: edge.Moderator, Limit: edge.TextLimit, Handler: g.recall.Start},
		{Method: "GET", Pattern: "/api/recalls", Access: edge.Moderator, Handler: g.recall.List},
		{Method: "GET", Pattern: "/api/recalls/{id}", Access: edge.Moderator, Handler: g.recall.Get},
		{Method: "POST", Pattern: "/api/recalls/{id}/undo", Access: edge.Moderator, Limit: edge.TextLimit,
			Handler: g.recall.Undo},
		{Method: "POST", Pattern: "/api/backtests", Access: edge.Operator, Limit: edge.LabelsLimit, Handler: g.rules.StartBacktest, Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/backtests", Access: edge.Operator, Handler: g.rules.ListBacktests},
		{Method: "GET", Pattern: "/api/backtests/{id}", Access: edge.Operator, Handler: g.rules.GetBacktest},
		{Method: "DELETE", Pattern: "/api/backtests/{id}", Access: edge.Operator, Limit: edge.TextLimit, Handler: g.rules.CancelBacktest},
		{Method: "GET", Pattern: "/api/backtests/{id}/events", Access: edge.Operator, Handler: g.rules.BacktestEvents},
		{Method: "POST", Pattern: "/api/webhooks", Access: edge.Operator, Proven: true,
			Limit: edge.TextLimit, Handler: g.hooks.Create},
		{Method: "GET", Pattern: "/api/webhooks", Access: edge.Operator, Handler: g.hooks.List},
		{Method: "GET", Pattern: "/api/webhooks/{id}", Access: edge.Operator, Handler: g.hooks.Get},
		{Method: "PATCH", Pattern: "/api/webhooks/{id}", Access: edge.Operator, Proven: true,
			Limit: edge.TextLimit, Handler: g.hooks.Change},
		{Method: "DELETE", Pattern: "/api/webhooks/{id}", Access: edge.Operator, Proven: true,
			Limit: edge.TextLimit, Handler: g.hooks.Delete},
		{Method: "POST", Pattern: "/api/webhooks/{id}/secret", Access: edge.Operator, Proven: true,
			Limit: edge.TextLimit, Handler: g.hooks.Rotate},
		{Method: "POST", Pattern: "/api/webhooks/{id}/test", Access: edge.Operator,
			Limit: edge.TextLimit, Handler: g.hooks.Test},
		{Method: "POST", Pattern: "/api/webhooks/{id}/replay", Access: edge.Operator,
			Limit: edge.TextLimit, Handler: g.hooks.Replay},
		{Method: "GET", Pattern: "/api/webhooks/{id}/events", Access: edge.Operator,
			Handler: g.hooks.Events},
		{Method: "GET", Pattern: "/api/webhooks/{id}/stream", Access: edge.Operator,
			Handler: g.hooks.Stream},

		{Method: "GET", Pattern: "/api/suggestions", Access: edge.Operator, Handler: g.analyze.ListSuggestions},
		{Method: "DELETE", Pattern: "/api/suggestions", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.analyze.ForgetSuggestions},

		{Method: "GET", Pattern: "/api/site", Access: edge.Open, Handler: g.site.Get},
		{Method: "PATCH", Pattern: "/api/site", Access: edge.Operator, Limit: edge.RuleLimit, Handler: g.site.Change},

		{Method: "GET", Pattern: "/api/cluster", Access: edge.Operator, Handler: g.cluster.GetCluster},
		{Method: "POST", Pattern: "/api/cluster/format", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.cluster.RaiseFormat},
		{Method: "GET", Pattern: "/api/cluster/letters", Access: edge.Operator, Handler: g.cluster.DeadLetters},
		{Method: "POST", Pattern: "/api/cluster/letters/{letter}/redeliver", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.cluster.Redeliver},
		{Method: "POST", Pattern: "/api/cluster/nodes/{node}/drain", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.cluster.DrainNode},
		{Method: "POST", Pattern: "/api/cluster/nodes/{node}/undrain", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.cluster.UndrainNode},
		{Method: "DELETE", Pattern: "/api/cluster/nodes/{node}", Access: edge.Operator, Proven: true, Limit: edge.TextLimit, Handler: g.cluster.RemoveNode},

		{Method: "GET", Pattern: "/api/backup", Access: edge.Operator, Proven: true, Handler: g.cluster.Backup, Timeout: cluster.BackupBegins},
		{Method: "POST", Pattern: "/api/import", Access: edge.Operator, Limit: edge.ImportLimit, Class: edge.Unlimited, Handler: g.content.ImportRows, Timeout: edge.ImportExpiry},

		{Method: "GET", Pattern: "/api/spaces", Access: edge.Anyone, Handler: g.spaces.List},
		{Method: "POST", Pattern: "/api/spaces", Access: edge.Operator, Limit: edge.TextLimit, Handler: g.spaces.Create},
		{Method: "GET", Pattern: "/api/spaces/{space}", Access: edge.Anyone, Handler: g.spaces.Get},
		{Method: "PATCH", Pattern: "/api/spaces/{space}", Access: edge.Operator, Proven: true, Limit: edge.TextLimit,
			Handler: g.spaces.Change},
		{Method: "GET", Pattern: "/api/spaces/{space}/members", Access: edge.Moderator, Handler: g.spaces.ListMembers},
		{Method: "POST", Pattern: "/api/spaces/{space}/members", Access: edge.Operator, Proven: true,
			Limit: edge.TextLimit, Handler: g.spaces.SetMember},
		{Method: "DELETE", Pattern: "/api/spaces/{space}/members/{id}", Access: edge.Operator, Proven: true,
			Limit: edge.TextLimit, Handler: g.spaces.RemoveMember},
		{Method: "POST", Pattern: "/api/spaces/{space}/leave", Access: edge.User, Limit: edge.TextLimit,
			Handler: g.spaces.Leave},
		{Method: "POST", Pattern: "/api/spaces/{space}/judge", Access: edge.Moderator, Limit: edge.TextLimit,
			Class: edge.Unlimited, Handler: g.spaces.Judge},
		{Method: "POST", Pattern: "/api/spaces/{space}/judge/batch", Access: edge.Moderator, Limit: edge.ImportLimit,
			Class: edge.Unlimited, Handler: g.spaces.JudgeMany},
		{Method: "POST", Pattern: "/v1alpha1/comments:analyze", Access: edge.Open, Limit: edge.AnalyzeLimit, Class: edge.Unlimited, Foreign: true, Handler: g.analyze.Analyze},
		{Method: "POST", Pattern: "/v1alpha1/comments:suggestscore", Access: edge.Open, Limit: edge.AnalyzeLimit, Foreign: true, Handler: g.analyze.Suggest},
		{Method: "POST", Pattern: "/v1alpha1/batch", Access: edge.Open, Limit: edge.AnalyzeLimit, Class: edge.Unlimited, Foreign: true, Handler: g.analyze.Batch},
		{Method: "GET", Pattern: "/$discovery/rest", Access: edge.Open, Foreign: true, Handler: g.analyze.Discovery},

		{Method: "GET", Pattern: "/healthz", Access: edge.Open, Class: edge.Unlimited, Handler: g.edge.Healthz},
		{Method: "GET", Pattern: "/readyz", Access: edge.Open, Class: edge.Unlimited, Handler: g.edge.Readyz},
		{Method: "GET", Pattern: "/openapi.json", Access: edge.Open, Handler: g.web.OpenAPI},
		{Method: "GET", Pattern: "/docs", Access: edge.Anyone, Handler: g.web.DocsHome, Page: true},
		{Method: "GET", Pattern: "/docs/{subject}", Access: edge.Anyone, Handler: g.web.DocsSubject, Page: true},

		{Method: "GET", Pattern: "/assets/{file}", Access: edge.Open, Handler: g.web.Asset, Page: true},
	}))
}

// scopes say which scope of a program's key opens a route. What is not here needs a person: who somebody is, who may do
// what, whose signatures count, and the cluster.
var scopes = map[domain.Scopes][]string{
	domain.ScopeRead: {
		"GET /api/users/me", "GET /api/users/names", "GET /api/users/me/posts", "GET /api/users/me/comments",
		"GET /api/users/me/notices", "GET /api/posts", "GET /api/posts/{post}", "GET /api/posts/{post}/comments",
		"GET /api/posts/{post}/comments/{comment}", "GET /api/feed", "GET /api/feed/{post}", "GET /api/search",
		"GET /api/spaces/{space}",
	},
	domain.ScopeWrite: {
		"POST /api/posts", "PATCH /api/posts/{post}", "DELETE /api/posts/{post}", "POST /api/posts/{post}/comments",
		"PATCH /api/posts/{post}/comments/{comment}", "DELETE /api/posts/{post}/comments/{comment}",
		"POST /api/users/me/notices/read", "POST /api/users/{id}/report", "POST /api/tickets",
	},
	domain.ScopeModerate: {
		"GET /api/users", "GET /api/users/{id}", "GET /api/users/{id}/history", "POST /api/users/{id}/suspend",
		"POST /api/users/{id}/unsuspend", "POST /api/users/{id}/name", "GET /api/stats", "GET /api/statistics",
		"GET /api/tickets", "GET /api/tickets/counts", "GET /api/tickets/{id}", "POST /api/tickets/decide",
		"POST /api/tickets/{id}/decide",
		"POST /api/tickets/{id}/undo", "POST /api/tickets/{id}/claim", "POST /api/tickets/{id}/release",
		"POST /api/tickets/{id}/notes", "POST /api/tickets/{id}/escalate", "GET /api/decisions",
		"GET /api/spaces/{space}/members",
	},
	domain.ScopeRules: {
		"GET /api/plugins", "GET /api/plugins/usage", "GET /api/plugins/{name}/versions", "GET /api/plugins/{name}/history",
		"POST /api/plugins/{name}/versions", "POST /api/plugins/{name}/signatures", "POST /api/plugins/{name}/resume",
		"GET /api/signers", "GET /api/rules", "GET /api/rules/{name}", "PUT /api/rules/{name}", "DELETE /api/rules/{name}",
		"POST /api/rules/{name}/rollback", "POST /api/rules/{name}/promote", "GET /api/rules/{name}/stats",
		"GET /api/rules/{name}/logs", "POST /api/rules/{name}/try", "GET /api/decisions/{id}/replay",
		"GET /api/rules/{name}/lists", "POST /api/rules/{name}/lists", "GET /api/backtests", "POST /api/backtests",
		"GET /api/recalls/candidates", "POST /api/recalls/preview", "POST /api/recalls", "GET /api/recalls",
		"GET /api/recalls/{id}", "POST /api/recalls/{id}/undo",
		"GET /api/backtests/{id}", "DELETE /api/backtests/{id}",
		"GET /api/backtests/{id}/events", "GET /api/suggestions",
	},
	domain.ScopeEvents: {
		"GET /api/events", "POST /api/webhooks", "GET /api/webhooks", "GET /api/webhooks/{id}",
		"PATCH /api/webhooks/{id}", "DELETE /api/webhooks/{id}", "POST /api/webhooks/{id}/secret",
		"POST /api/webhooks/{id}/test", "POST /api/webhooks/{id}/replay", "GET /api/webhooks/{id}/events",
		"GET /api/webhooks/{id}/stream",
	},
	domain.ScopeJudge: {"GET /api/spaces", "POST /api/spaces/{space}/judge", "POST /api/spaces/{space}/judge/batch"},
}

// scoped gives each route its scope.
func scoped(all []edge.Route) []edge.Route {
	for scope, opened := range scopes {
		for i := range all {
			if slices.Contains(opened, all[i].Method+" "+all[i].Pattern) {
				all[i].Scope = scope
			}
		}
	}
	return all
}
