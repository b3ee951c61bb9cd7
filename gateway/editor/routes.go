package editor

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/plugins/scripts/new", Handler: g.NewPage, Page: true, Access: edge.Operator},
		{Method: "GET", Pattern: "/plugins/scripts/edit", Handler: g.EditorPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/plugins/scripts/edit", Handler: g.DraftForm, Page: true, Access: edge.Operator,
			Audit: edge.NotAudited, Limit: edge.RuleLimit, Timeout: edge.ImportExpiry},
		// The handler counts new versions as uploads.
		{Method: "POST", Pattern: "/plugins/scripts/save", Handler: g.SaveForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "plugin.upload", Limit: edge.RuleLimit, Timeout: edge.ImportExpiry},
	}
}
