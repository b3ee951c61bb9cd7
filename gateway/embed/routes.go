package embed

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/embed/thread", Handler: g.GetThread, Access: edge.Anyone, Where: edge.InQuery,
			Scope: domain.ScopeRead, Widget: edge.WidgetGuests, ReadModel: true, Around: g.AroundThread},
		{Method: "POST", Pattern: "/api/embed/thread", Handler: g.GetThread, Access: edge.Anyone, Where: edge.InQuery,
			Scope: domain.ScopeRead, Widget: edge.WidgetGuests, Class: edge.Reads, ReadModel: true,
			Around: g.AroundThread},
		{Method: "GET", Pattern: "/api/embed/counts", Handler: g.GetCounts, Access: edge.Anyone, Where: edge.InQuery,
			Scope: domain.ScopeRead, Widget: edge.WidgetGuests, ReadModel: true, Around: g.AroundRead},
		{Method: "GET", Pattern: "/api/embed/fragment", Handler: g.GetFragment, Access: edge.Anyone,
			Where: edge.InQuery, Scope: domain.ScopeRead, Widget: edge.WidgetGuests, ReadModel: true,
			Around: g.AroundRead},
		{Method: "POST", Pattern: "/api/embed/comments", Handler: g.CreateComment, Access: edge.User,
			Where: edge.InQuery, Scope: domain.ScopeWrite, Widget: edge.WidgetGuests, Publishes: true},
		{Method: "POST", Pattern: "/api/embed/preview", Handler: g.Preview, Access: edge.Anyone, Where: edge.InQuery,
			Scope: domain.ScopeRead, Widget: edge.WidgetGuests, Class: edge.Reads},
		{Method: "POST", Pattern: "/api/drafts/check", Handler: g.CheckDraft, Access: edge.Anyone, Where: edge.InQuery,
			Scope: domain.ScopeWrite, Widget: edge.WidgetGuests, Class: edge.Reads},
		{Method: "GET", Pattern: "/api/embed/settings", Handler: g.GetSettings, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "PUT", Pattern: "/api/embed/settings", Handler: g.PutSettings, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "embed.change"},
		{Method: "POST", Pattern: "/api/embed/attach", Handler: g.AttachImported, Access: edge.Operator,
			Where: edge.InQuery, Audit: "embed.attach", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: "/api/posts/{post}/pages", Handler: g.GetPages, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "POST", Pattern: "/api/posts/{post}/pages", Handler: g.AddPage, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "thread.link"},
		{Method: "DELETE", Pattern: "/api/posts/{post}/pages/{id}", Handler: g.RemovePage, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "thread.unlink"},
		{Method: "PUT", Pattern: "/api/posts/{post}/merge", Handler: g.Merge, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "thread.merge"},
		{Method: "DELETE", Pattern: "/api/posts/{post}/merge", Handler: g.Unmerge, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "thread.unmerge"},

		{Method: "GET", Pattern: "/embed/thread", Handler: g.ThreadPage, Page: true, Access: edge.Anyone,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/embed/thread", Form: g.FirstCommentForm, Page: true, Access: edge.User,
			Where: edge.InQuery, Publishes: true},
		{Method: "GET", Pattern: "/posts/{post}/pages", Handler: g.LinksPage, Page: true, Access: edge.Moderator},
		{Method: "POST", Pattern: "/posts/{post}/pages", Form: g.LinksForm, Page: true, Access: edge.Moderator,
			Audit: "thread.link"},
		{Method: "GET", Pattern: edge.PagesPath, Handler: g.PagesPage, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere},
		{Method: "POST", Pattern: edge.PagesPath, Form: g.RestorePagesForm, Page: true, Access: edge.Moderator,
			Where: edge.Anywhere, Audit: "pages.restore", Timeout: edge.ImportExpiry},
		{Method: "GET", Pattern: edge.PagesPath + "/{post}", Handler: g.PageCommentsPage, Page: true,
			Access: edge.Moderator},
		{Method: "POST", Pattern: edge.PagesPath + "/{post}", Form: g.PageForm, Page: true, Access: edge.Moderator,
			Audit: "thread.lock"},
		{Method: "GET", Pattern: "/admin/embed", Handler: g.SetupPage, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/admin/embed", Handler: g.SetupForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "embed.change", Timeout: edge.ImportExpiry},
	}
}
