package integrations

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/keys", Handler: g.ListKeys, Access: edge.Operator, Where: edge.Anywhere},
		{Method: "POST", Pattern: "/api/keys", Handler: g.CreateKey, Access: edge.Operator, Where: edge.Anywhere,
			RecentAuth: true, Publishes: true, Audit: "key.create"},
		{Method: "POST", Pattern: "/api/keys/{id}/rotate", Handler: g.RotateKey, Access: edge.Operator,
			Where: edge.OfKey, RecentAuth: true, Audit: "key.rotate"},
		{Method: "DELETE", Pattern: "/api/keys/{id}", Handler: g.EndKey, Access: edge.Operator, Where: edge.OfKey,
			RecentAuth: true, Audit: "key.revoke"},
		{Method: "GET", Pattern: "/api/apps", Handler: g.ListApps, Access: edge.Operator, Where: edge.Anywhere},
		{Method: "POST", Pattern: "/api/apps", Handler: g.CreateApp, Access: edge.Operator, Where: edge.Anywhere,
			RecentAuth: true, Audit: "app.create"},
		{Method: "DELETE", Pattern: "/api/apps/{id}", Handler: g.EndApp, Access: edge.Operator, Where: edge.Anywhere,
			RecentAuth: true, Audit: "app.delete"},
		{Method: "POST", Pattern: "/api/apps/{id}/rotate", Handler: g.RotateApp, Access: edge.Operator,
			Where: edge.Anywhere, RecentAuth: true, Audit: "app.rotate"},
		{Method: "POST", Pattern: "/api/credentials/{id}/adopt", Handler: g.Adopt, Access: edge.Operator,
			Where: edge.Anywhere, RecentAuth: true, Publishes: true, AllowMuted: true, Audit: "key.adopt"},
		{Method: "DELETE", Pattern: "/api/credentials/{id}/previous-secret", Handler: g.EndPreviousSecret,
			Access: edge.Operator, Where: edge.Anywhere, RecentAuth: true, Audit: "key.end_previous"},

		{Method: "GET", Pattern: "/admin/wordpress", Handler: g.WordPressPage, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/admin/wordpress", Handler: g.WordPressForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Publishes: true, Audit: "key.create"},
		{Method: "GET", Pattern: "/admin/wordpress/plugin.zip", Handler: g.WordPressPlugin, Page: true,
			Access: edge.Operator, Where: edge.InQuery},

		{Method: "GET", Pattern: "/programs", Handler: g.ProgramsPage, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/programs/keys", Handler: g.KeyForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Publishes: true, Audit: "key.create"},
		{Method: "POST", Pattern: "/programs/keys/{id}/rotate", Handler: g.RotateKeyForm, Page: true,
			Access: edge.Operator, Where: edge.InQuery, RecentAuth: true, Audit: "key.rotate"},
		{Method: "POST", Pattern: "/programs/keys/{id}/end", Handler: g.EndKeyForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "key.revoke"},
		{Method: "GET", Pattern: "/programs/apps", Handler: g.ProgramsPage, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/programs/apps", Handler: g.AppForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "app.create"},
		{Method: "POST", Pattern: "/programs/apps/{id}/end", Handler: g.EndAppForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, RecentAuth: true, Audit: "app.delete"},
		{Method: "POST", Pattern: "/programs/apps/{id}/rotate", Handler: g.RotateAppForm, Page: true,
			Access: edge.Operator, Where: edge.InQuery, RecentAuth: true, Audit: "app.rotate"},
		{Method: "POST", Pattern: "/programs/credentials/{id}/adopt", Handler: g.AdoptForm, Page: true,
			Access: edge.Operator, Where: edge.Anywhere, RecentAuth: true, Publishes: true, AllowMuted: true,
			Audit: "key.adopt"},
		{Method: "POST", Pattern: "/programs/credentials/{id}/end-previous", Handler: g.EndPreviousSecretForm,
			Page: true, Access: edge.Operator, Where: edge.Anywhere, RecentAuth: true, Audit: "key.end_previous"},
	}
}
