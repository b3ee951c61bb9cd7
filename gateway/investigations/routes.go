package investigations

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "POST", Pattern: "/api/investigations/search", Handler: g.Search, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: edge.NotAudited, Class: edge.Reads,
			Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/investigations/search/cancel", Handler: g.CancelSearch, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: edge.NotAudited, Class: edge.Reads},
		{Method: "POST", Pattern: "/api/investigations/actions", Handler: g.StartBulkAction, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: "bulk.start", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/investigations/actions", Handler: g.BulkActions, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate},
		{Method: "GET", Pattern: "/api/investigations/actions/{id}", Handler: g.BulkAction, Access: edge.Moderator,
			Where: edge.OfBulkAction, Scope: domain.ScopeModerate},
		{Method: "POST", Pattern: "/api/investigations/actions/{id}/undo", Handler: g.UndoBulkAction,
			Access: edge.Moderator, Where: edge.OfBulkAction, Scope: domain.ScopeModerate, Audit: "bulk.undo"},
		{Method: "POST", Pattern: "/api/image-blocks/preview", Handler: g.PreviewImageBlock, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: edge.NotAudited, Class: edge.Reads,
			Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/image-blocks", Handler: g.BlockImage, Access: edge.Moderator,
			Where: edge.InQuery, Scope: domain.ScopeModerate, Audit: "bulk.block_image", Timeout: edge.ImportExpiry},

		{Method: "GET", Pattern: investigatePath, Handler: g.InvestigatePage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: investigatePath, Form: g.SearchForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: edge.NotAudited, Class: edge.Reads, Limit: edge.RuleLimit},
		{Method: "POST", Pattern: investigatePath + "/actions", Form: g.BulkForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "bulk.start", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: investigatePath + "/actions/{id}", Handler: g.BulkPage, Page: true,
			Access: edge.Moderator, Where: edge.InQuery},
		{Method: "POST", Pattern: investigatePath + "/actions/{id}/undo", Form: g.UndoBulkForm, Page: true,
			Access: edge.Moderator, Where: edge.InQuery, Audit: "bulk.undo"},
		{Method: "GET", Pattern: web.BlockImagePath, Handler: g.BlockImagePage, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: web.BlockImagePath, Form: g.BlockImageForm, Page: true, Access: edge.Moderator,
			Where: edge.InQuery, Audit: "bulk.block_image", Timeout: edge.ImportExpiry},
	}
}
