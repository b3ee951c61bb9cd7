package gateway

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// scopes say which scope of a program's key opens a route. What is not here needs a person: who somebody is, who may do
// what, whose signatures count, and the cluster.
var scopes = map[domain.Scopes][]string{
	domain.ScopeRead: {
		"GET /api/embed/thread", "POST /api/embed/thread", "GET /api/embed/counts", "GET /api/embed/fragment",
		"GET /api/profiles/{handle}",
		"GET /api/users/me", "GET /api/users/names", "GET /api/users/me/posts", "GET /api/users/me/comments",
		"GET /api/users/me/notices", "GET /api/posts", "GET /api/posts/{post}", "GET /api/posts/{post}/comments",
		"GET /api/posts/{post}/comments/{comment}", "GET /api/feed", "GET /api/feed/{post}", "GET /api/search",
		"GET /api/topics", "GET /api/feed/{post}/tree",
		"GET /api/policies", "GET /api/policies/{policy}/versions",
		"GET /api/spaces/{space}",
		"GET /api/spaces/{space}", "GET /api/branding",
	},
	domain.ScopeWrite: {
		"POST /api/embed/comments",
		"POST /api/posts", "PATCH /api/posts/{post}", "DELETE /api/posts/{post}", "POST /api/posts/{post}/comments",
		"PATCH /api/posts/{post}/comments/{comment}", "DELETE /api/posts/{post}/comments/{comment}",
		"POST /api/topics/read", "POST /api/feed/{post}/read",
		"PUT /api/posts/{post}/like", "DELETE /api/posts/{post}/like",
		"PUT /api/posts/{post}/comments/{comment}/like", "DELETE /api/posts/{post}/comments/{comment}/like",
		"POST /api/users/me/notices/read", "POST /api/users/{id}/report", "POST /api/tickets",
	},
	domain.ScopeModerate: {
		"GET /api/posts/{post}/pages", "POST /api/posts/{post}/pages", "DELETE /api/posts/{post}/pages/{id}",
		"PUT /api/posts/{post}/merge", "DELETE /api/posts/{post}/merge",
		"GET /api/users", "GET /api/users/{id}", "GET /api/users/{id}/history", "POST /api/users/{id}/suspend",
		"POST /api/users/{id}/unsuspend", "POST /api/users/{id}/name", "GET /api/stats", "GET /api/statistics",
		"GET /api/quality/statistics", "GET /api/quality/settings",
		"GET /api/tickets", "GET /api/tickets/counts", "GET /api/tickets/{id}", "POST /api/tickets/decide",
		"POST /api/tickets/{id}/decide",
		"POST /api/tickets/{id}/undo", "POST /api/tickets/{id}/claim", "POST /api/tickets/{id}/release",
		"POST /api/tickets/{id}/notes", "POST /api/tickets/{id}/escalate", "GET /api/decisions",
		"GET /api/strikes", "GET /api/statements/{id}",
		"PUT /api/posts/{post}/lock", "DELETE /api/posts/{post}/lock",
		"GET /api/spaces/{space}/items", "DELETE /api/spaces/{space}/items",
		"GET /api/spaces/{space}/authors", "DELETE /api/spaces/{space}/authors",
		"PUT /api/posts/{post}/pin", "DELETE /api/posts/{post}/pin",
		"GET /api/spaces/{space}/members", "GET /api/lockdown", "PUT /api/lockdown", "DELETE /api/lockdown",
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
		"GET /api/rules/{name}/revisions", "POST /api/rules/{name}/restore", "GET /api/conditions", "PUT /api/conditions",
		"GET /api/lists", "GET /api/lists/{name}", "PUT /api/lists/{name}", "DELETE /api/lists/{name}",
		"PUT /api/policies/{policy}", "DELETE /api/policies/{policy}", "DELETE /api/policies",
		"PATCH /api/strike-settings", "PUT /api/quality/settings", "DELETE /api/quality/settings",
		"GET /api/backtests/{id}", "DELETE /api/backtests/{id}",
		"GET /api/backtests/{id}/events", "GET /api/suggestions", "POST /api/rules/conditions/preview",
	},
	domain.ScopeEvents: {
		"GET /api/events", "POST /api/webhooks", "GET /api/webhooks", "GET /api/webhooks/{id}",
		"PATCH /api/webhooks/{id}", "DELETE /api/webhooks/{id}", "POST /api/webhooks/{id}/secret",
		"POST /api/webhooks/{id}/test", "POST /api/webhooks/{id}/replay", "GET /api/webhooks/{id}/events",
		"GET /api/webhooks/{id}/stream",
	},
	domain.ScopeJudge: {
		"GET /api/spaces", "POST /api/spaces/{space}/judge", "POST /api/spaces/{space}/judge/batch",
		"POST /api/spaces/{space}/reports", "POST /api/spaces/{space}/appeals",
	},
	domain.ScopeSpaces: {
		"POST /api/spaces", "PATCH /api/spaces/{space}", "POST /api/spaces/{space}/members",
		"DELETE /api/spaces/{space}/members/{id}",
	},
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
