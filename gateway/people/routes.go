package people

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/profiles/{handle}", Handler: g.GetProfile, Access: edge.Anyone,
			Scope: domain.ScopeRead, ReadModel: true},
		{Method: "GET", Pattern: "/api/users", Handler: g.List, Access: edge.Moderator, Scope: domain.ScopeModerate,
			ReadModel: true},
		{Method: "GET", Pattern: "/api/users/{id}", Handler: g.Get, Access: edge.Moderator,
			Scope: domain.ScopeModerate},
		{Method: "DELETE", Pattern: "/api/users/{id}", Handler: g.Delete, Access: edge.Operator, RecentAuth: true,
			Timeout: edge.ImportExpiry, Audit: "user.delete"},
		{Method: "POST", Pattern: "/api/users/{id}/suspend", Handler: g.Suspend, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "user.suspend"},
		{Method: "POST", Pattern: "/api/users/{id}/unsuspend", Handler: g.Unsuspend, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "user.unsuspend"},
		{Method: "POST", Pattern: "/api/users/{id}/name", Handler: g.Name, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "user.rename"},
		{Method: "DELETE", Pattern: "/api/users/{id}/bio", Handler: g.RemoveBio, Access: edge.Moderator,
			Scope: domain.ScopeModerate, Audit: "user.remove_bio"},
		{Method: "POST", Pattern: "/api/users/{id}/report", Handler: g.Report, Access: edge.User,
			Scope: domain.ScopeWrite},
		{Method: "POST", Pattern: "/api/users/{id}/password-link", Handler: g.Link, Access: edge.Operator,
			RecentAuth: true, Audit: "user.password_link"},
		{Method: "DELETE", Pattern: "/api/users/{id}/sessions", Handler: g.EndSessions, Access: edge.Operator,
			Audit: "user.sign_out"},

		{Method: "GET", Pattern: "/u/{handle}", Handler: g.ProfilePage, Page: true, Access: edge.Anyone},
		{Method: "GET", Pattern: "/people", Handler: g.ListPage, Page: true, Access: edge.Moderator},
		{Method: "GET", Pattern: "/people/{id}", Handler: g.PersonPage, Page: true, Access: edge.Moderator},
		{Method: "GET", Pattern: "/people/{id}/{list}", Handler: g.ItemsPage, Page: true, Access: edge.Moderator},
		{Method: "GET", Pattern: "/people/{id}/report", Handler: g.ReportPage, Page: true, Access: edge.User},
		{Method: "POST", Pattern: "/people/{id}/report", Handler: g.ReportForm, Page: true, Access: edge.User},
		{Method: "POST", Pattern: "/people/{id}/suspend", Form: g.SuspendForm, Page: true, Access: edge.Moderator,
			Audit: "user.suspend"},
		{Method: "POST", Pattern: "/people/{id}/approve", Handler: g.ApproveForm, Page: true, Access: edge.Moderator,
			Audit: "user.approve"},
		{Method: "POST", Pattern: "/people/{id}/name", Handler: g.NameForm, Page: true, Access: edge.Moderator,
			Audit: "user.rename"},
		{Method: "POST", Pattern: "/people/{id}/bio", Form: g.RemoveBioForm, Page: true, Access: edge.Moderator,
			Audit: "user.remove_bio"},
		{Method: "POST", Pattern: "/people/{id}/roles", Handler: g.RolesForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "user.roles"},
		{Method: "POST", Pattern: "/people/{id}/password-link", Handler: g.LinkForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "user.password_link"},
		{Method: "POST", Pattern: "/people/{id}/factors", Handler: g.ResetFactorsForm, Page: true,
			Access: edge.Operator, RecentAuth: true, Audit: "user.reset_factors"},
		{Method: "POST", Pattern: "/people/{id}/sessions", Handler: g.SessionsForm, Page: true, Access: edge.Operator,
			Audit: "user.sign_out"},
		{Method: "POST", Pattern: "/people/{id}/delete", Handler: g.DeleteForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Timeout: edge.ImportExpiry, Audit: "user.delete"},
		{Method: "POST", Pattern: "/people/{id}/disable", Form: g.DisableForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "user.disable"},
	}
}
