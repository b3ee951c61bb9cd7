package webhooks

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/webhooks", Handler: g.Create, Access: edge.Operator, Where: edge.Anywhere,
			Scope: domain.ScopeEvents, RecentAuth: true, Audit: "webhook.create"},
		{Method: "GET", Pattern: "/api/webhooks", Handler: g.List, Access: edge.Operator, Where: edge.Anywhere,
			Scope: domain.ScopeEvents},
		{Method: "GET", Pattern: "/api/webhooks/{id}", Handler: g.Get, Access: edge.Operator, Where: edge.OfWebhook,
			Scope: domain.ScopeEvents},
		{Method: "PATCH", Pattern: "/api/webhooks/{id}", Handler: g.Change, Access: edge.Operator,
			Where: edge.OfWebhook, Scope: domain.ScopeEvents, RecentAuth: true, Audit: "webhook.change"},
		{Method: "DELETE", Pattern: "/api/webhooks/{id}", Handler: g.Delete, Access: edge.Operator,
			Where: edge.OfWebhook, Scope: domain.ScopeEvents, RecentAuth: true, Audit: "webhook.delete"},
		{Method: "POST", Pattern: "/api/webhooks/{id}/secret", Handler: g.Rotate, Access: edge.Operator,
			Where: edge.OfWebhook, Scope: domain.ScopeEvents, RecentAuth: true, Audit: "webhook.rotate_secret"},
		{Method: "POST", Pattern: "/api/webhooks/{id}/test", Handler: g.Test, Access: edge.Operator,
			Where: edge.OfWebhook, Scope: domain.ScopeEvents, Audit: "webhook.test"},
		{Method: "POST", Pattern: "/api/webhooks/{id}/replay", Handler: g.Replay, Access: edge.Operator,
			Where: edge.OfWebhook, Scope: domain.ScopeEvents, Audit: "webhook.replay"},
		{Method: "GET", Pattern: "/api/webhooks/{id}/events", Handler: g.Events, Access: edge.Operator,
			Where: edge.OfWebhook, Scope: domain.ScopeEvents},
		{Method: "GET", Pattern: "/api/webhooks/{id}/stream", Handler: g.Stream, Access: edge.Operator,
			Where: edge.OfWebhook, Scope: domain.ScopeEvents},

		{Method: "GET", Pattern: "/webhooks", Handler: g.ListPage, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/webhooks", Handler: g.CreateForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "webhook.create"},
		{Method: "GET", Pattern: "/webhooks/{id}", Handler: g.Page, Page: true, Access: edge.Operator,
			Where: edge.OfWebhook},
		{Method: "POST", Pattern: "/webhooks/{id}", Handler: g.ChangeForm, Page: true, Access: edge.Operator,
			Where: edge.OfWebhook, RecentAuth: true, Audit: "webhook.change"},
		{Method: "POST", Pattern: "/webhooks/{id}/switch", Form: g.SwitchForm, Page: true, Access: edge.Operator,
			Where: edge.OfWebhook, RecentAuth: true, Audit: "webhook.change"},
		{Method: "POST", Pattern: "/webhooks/{id}/secret", Handler: g.RotateForm, Page: true, Access: edge.Operator,
			Where: edge.OfWebhook, RecentAuth: true, Audit: "webhook.rotate_secret"},
		{Method: "POST", Pattern: "/webhooks/{id}/test", Handler: g.TestForm, Page: true, Access: edge.Operator,
			Where: edge.OfWebhook, Audit: "webhook.test"},
		{Method: "POST", Pattern: "/webhooks/{id}/replay", Handler: g.ReplayForm, Page: true, Access: edge.Operator,
			Where: edge.OfWebhook, Audit: "webhook.replay"},
		{Method: "POST", Pattern: "/webhooks/{id}/delete", Handler: g.DeleteForm, Page: true, Access: edge.Operator,
			Where: edge.OfWebhook, RecentAuth: true, Audit: "webhook.delete"},
	}
}
