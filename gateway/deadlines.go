package gateway

import "ticketing/gateway/edge"

// withDeadlines lets the routes whose requests carry their own timeout read it before authentication.
func (g *Gateway) withDeadlines(all []edge.Route) []edge.Route {
	for i := range all {
		switch all[i].Pattern {
		case "/api/spaces/{space}/judge":
			all[i].Around = g.spaces.AroundJudge
		case "/api/spaces/{space}/judge/batch":
			all[i].Around = g.spaces.AroundJudgeMany
		}
	}
	return all
}
