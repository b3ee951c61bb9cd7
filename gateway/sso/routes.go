package sso

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/oidc", Handler: g.Get, Access: edge.Operator},
		{Method: "PATCH", Pattern: "/api/oidc", Handler: g.Change, Access: edge.Operator, RecentAuth: true,
			Audit: "sso.configure"},
		{Method: "PUT", Pattern: "/api/oidc/providers/{provider}", Handler: g.PutProvider, Access: edge.Operator,
			RecentAuth: true, Audit: "sso_provider.save"},
		{Method: "DELETE", Pattern: "/api/oidc/providers/{provider}", Handler: g.DeleteProvider, Access: edge.Operator,
			RecentAuth: true, Audit: "sso_provider.delete", Replay: edge.ReplayNoContent},

		{Method: "GET", Pattern: "/oidc/{provider}/login", Handler: g.SignIn, Page: true, Access: edge.Anyone,
			PreSession: true, Timeout: RequestTimeout, NonMembers: true},
		{Method: "GET", Pattern: "/oidc/{provider}/callback", Handler: g.Callback, Page: true, Access: edge.Anyone,
			PreSession: true, Class: edge.Auth, Timeout: RequestTimeout, NonMembers: true},
		{Method: "GET", Pattern: "/oidc/{provider}/reauthenticate", Handler: g.Reauthenticate, Page: true,
			Access: edge.User, PreSession: true, Timeout: RequestTimeout, NonMembers: true},
		{Method: "GET", Pattern: "/oidc/{provider}/link", Handler: g.LinkPage, Page: true, Access: edge.User,
			RecentAuth: true, NonMembers: true},
		{Method: "POST", Pattern: "/oidc/{provider}/link", Handler: g.LinkForm, Page: true, Access: edge.User,
			RecentAuth: true, Timeout: RequestTimeout, NonMembers: true},
		{Method: "POST", Pattern: "/oidc/{provider}/logout", Handler: g.BackChannelLogout, Access: edge.Open,
			Class: edge.Reads, Timeout: RequestTimeout, IgnoreCookie: true, ExternalAPI: true, NonMembers: true},
		{Method: "GET", Pattern: "/admin/sso", Handler: g.ListPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/admin/sso", Form: g.PasswordsForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "sso.configure"},
		{Method: "GET", Pattern: "/admin/sso/edit", Handler: g.EditorPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/admin/sso/edit", Handler: g.SaveForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "sso_provider.save"},
		{Method: "POST", Pattern: "/admin/sso/{provider}/test", Handler: g.TestForm, Page: true, Access: edge.Operator,
			Audit: edge.NotAudited, Timeout: RequestTimeout},
		{Method: "POST", Pattern: "/admin/sso/{provider}/delete", Handler: g.DeleteForm, Page: true,
			Access: edge.Operator, RecentAuth: true, Audit: "sso_provider.delete"},
	}
}
