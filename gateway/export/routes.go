package export

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/export", Handler: g.Export, Access: edge.Operator, Where: edge.InQuery,
			RecentAuth: true, Audit: "content.export", Timeout: edge.ImportExpiry},
		{Method: "POST", Pattern: "/api/import/records", Handler: g.ImportRecords, Access: edge.Operator,
			RecentAuth: true, Audit: "import.rows", Class: edge.Unlimited, Limit: edge.ImageJSONLimit, Images: true,
			Timeout: edge.ImportExpiry},
	}
}
