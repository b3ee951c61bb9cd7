package editor

import "ticketing/gateway/edge"

// formLimit fits the largest script, of 1 MiB, with every byte percent-encoded, and the other files.
const formLimit = 3<<20 + edge.RuleLimit

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/plugins/scripts/new", Handler: g.NewPage, Page: true, Access: edge.Operator},
		{Method: "GET", Pattern: "/plugins/scripts/edit", Handler: g.EditorPage, Page: true, Access: edge.Operator},
		{Method: "POST", Pattern: "/plugins/scripts/edit", Handler: g.DraftForm, Page: true, Access: edge.Operator,
			Audit: edge.NotAudited, Limit: formLimit, Timeout: edge.ImportExpiry},
		// The handler counts new versions as uploads.
		{Method: "POST", Pattern: "/plugins/scripts/save", Handler: g.SaveForm, Page: true, Access: edge.Operator,
			RecentAuth: true, Audit: "plugin.upload", Limit: formLimit, Timeout: edge.ImportExpiry},
	}
}
