package widget

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/embed.js", Handler: Script, Page: true, Access: edge.Open, Class: edge.Unlimited,
			NonMembers: true},
	}
}
