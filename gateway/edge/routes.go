package edge

import "ticketing/domain"

// Routes returns the routes that this package serves.
func (g *Edge) Routes() []Route {
	return []Route{
		{Method: "GET", Pattern: "/api/csrf", Handler: g.CSRFToken, Access: User, NonMembers: true},
		{Method: "GET", Pattern: "/api/events", Handler: g.Events, Access: Anyone, Where: Anywhere,
			Scope: domain.ScopeEvents, Widget: WidgetGuests, StrictCookie: true},
		{Method: "GET", Pattern: "/healthz", Handler: g.Healthz, Access: Open, Class: Unlimited, NonMembers: true},
		{Method: "GET", Pattern: "/quorumz", Handler: g.Quorumz, Access: Open, Class: Unlimited, NonMembers: true},
		{Method: "GET", Pattern: "/readyz", Handler: g.Readyz, Access: Open, Class: Unlimited, NonMembers: true},
	}
}
