package gateway

import (
	"strings"

	"ticketing/gateway/edge"
)

// places say in which space the requests of a route are. What is not here, and has no {space} or {post} in its path, is
// the server's alone: no role in a space counts there. A pattern without a method stands for all, and one that ends
// with * for what begins so.
var places = map[edge.Where][]string{
	edge.InQuery: {
		"GET /api/posts", "/api/feed", "/api/topics", "/api/search", "/api/stats", "/api/statistics", "/api/decisions",
		"/api/export", "/api/recalls*", "/moderation/recall*",
		"/api/lockdown", "/moderation/lockdown",
		"/api/embed/*", "/embed/thread", "/admin/embed",
		"/api/branding*", "/appearance", "/logos/*",
		"/api/mentions",
		"/api/policies*", "/api/strike-settings", "/policies*", "/admin/policies*",
		"/api/mentions", "/moderation/sanctions",
		"/search", "/new", "/ask", "/statistics",
		"/api/quality/*", "/quality*", "/admin/quality",
		"/api/conditions", "/api/lists*", "/moderation/lists*", "/api/rules/{name}/revisions", "/api/rules/{name}/restore",
		"/api/rules/{name}/promote", "/api/plugins/{name}/history", "/api/backtests*", "/plugins/backtests/*",
		"/plugins/{name}/history", "/plugins/{name}/agreement", "/plugins/{name}/change/*", "/plugins/{name}/backtest",
		"/api/plugins", "GET /api/plugins/{name}/versions", "/api/rules", "/api/rules/{name}",
		"/api/rules/{name}/rollback", "/api/rules/{name}/lists", "/api/rules/{name}/stats", "/api/rules/{name}/logs",
		"/api/rules/{name}/try", "/plugins/{name}/lists*",
		"/plugins/{name}", "/plugins/{name}/switch", "/plugins/{name}/settings", "/plugins/{name}/rule",
		"/api/rules/conditions/preview", "/moderation/rules*",
		"/programs", "/programs/keys*", "/programs/apps*", "/webhooks",
	},
	edge.OfTicket:  {"/api/tickets/{id}*", "/tickets/{id}*", "/queue/{id}*"},
	edge.OfKey:     {"/api/keys/{id}*"},
	edge.OfWebhook: {"/api/webhooks/{id}*", "/webhooks/{id}*"},
	edge.Anywhere: {
		"GET /api/spaces", "POST /api/posts", "/api/events", "/api/keys", "/api/webhooks", "/api/apps*",
		"/api/tickets", "/api/tickets/counts", "/api/tickets/decide", "/queue", "/queue/next", "/queue/bulk", "/queue/undo",
		"/api/sanctions/*", "/moderation/sanctions/*", "/sanctions/*",
		"/admin", "/admin/spaces",
		"/api/strikes", "/api/statements/{id}", "/statements/{id}",
		"/admin", "/admin/spaces", "/admin/audit", "/api/audit",
		"GET /api/users/me", "/api/users/me/posts", "/api/users/me/comments", "/api/users/me/notices*",
	},
}

// placed says of each route in which space its requests are.
func placed(all []edge.Route) []edge.Route {
	for i := range all {
		all[i].Where = placeOf(&all[i])
		all[i].Widget = widgetRoutes[all[i].Method+" "+all[i].Pattern]
		all[i].Audit = auditActionOf(&all[i])
	}
	return all
}

func placeOf(r *edge.Route) edge.Where {
	switch {
	case strings.Contains(r.Pattern, "{space}"):
		return edge.InPath
	case strings.Contains(r.Pattern, "{post}"):
		return edge.OfPost
	}
	for where, patterns := range places {
		for _, p := range patterns {
			p, begins := strings.CutSuffix(strings.TrimPrefix(p, r.Method+" "), "*")
			if p == r.Pattern || begins && strings.HasPrefix(r.Pattern, p) {
				return where
			}
		}
	}
	return edge.OnServer
}
