package dashboard

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/users/me/export", Handler: g.ExportMe, Access: edge.User,
			Timeout: edge.ImportExpiry, NonMembers: true},
		{Method: "GET", Pattern: "/api/users/me/posts", Handler: g.OwnPosts, Access: edge.User, Where: edge.Anywhere,
			Scope: domain.ScopeRead, ReadModel: true, NonMembers: true},
		{Method: "GET", Pattern: "/api/users/me/comments", Handler: g.OwnComments, Access: edge.User,
			Where: edge.Anywhere, Scope: domain.ScopeRead, ReadModel: true, NonMembers: true},
		{Method: "GET", Pattern: "/api/users/me/notices", Handler: g.Notices, Access: edge.User, Where: edge.Anywhere,
			Scope: domain.ScopeRead, ReadModel: true, NonMembers: true},
		{Method: "POST", Pattern: "/api/users/me/notices/read", Handler: g.ReadNotices, Access: edge.User,
			Where: edge.Anywhere, Scope: domain.ScopeWrite, NonMembers: true},

		{Method: "GET", Pattern: "/dashboard", Handler: g.DashboardPage, Page: true, Access: edge.User,
			NonMembers: true},
		{Method: "GET", Pattern: "/dashboard/posts", Handler: g.OwnPostsPage, Page: true, Access: edge.User,
			NonMembers: true},
		{Method: "GET", Pattern: "/dashboard/comments", Handler: g.OwnCommentsPage, Page: true, Access: edge.User,
			NonMembers: true},
		{Method: "GET", Pattern: "/dashboard/notices", Handler: g.NoticesPage, Page: true, Access: edge.User,
			NonMembers: true},
		{Method: "POST", Pattern: "/dashboard/notices", Form: g.ReadNoticesForm, Page: true, Access: edge.User,
			NonMembers: true},
	}
}
