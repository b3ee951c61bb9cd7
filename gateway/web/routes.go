package web

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Web) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/openapi.json", Handler: g.OpenAPI, Access: edge.Open, NonMembers: true},

		{Method: "GET", Pattern: "/avatars/{file}", Handler: g.Avatar, Page: true, Access: edge.Open,
			Class: edge.Unlimited, NonMembers: true},
		{Method: "GET", Pattern: "/docs", Handler: g.DocsHome, Page: true, Access: edge.Anyone, NonMembers: true},
		{Method: "GET", Pattern: "/docs/{subject}", Handler: g.DocsSubject, Page: true, Access: edge.Anyone,
			NonMembers: true},
		{Method: "GET", Pattern: "/docs/manual", Handler: g.ManualIndex, Page: true, Access: edge.Anyone,
			NonMembers: true},
		{Method: "GET", Pattern: "/docs/manual/{section}/{page}", Handler: g.ManualPage, Page: true, Access: edge.Anyone,
			NonMembers: true},
		{Method: "GET", Pattern: "/docs/manual/images/{file}", Handler: g.ManualImage, Page: true, Access: edge.Open,
			NonMembers: true},
		{Method: "GET", Pattern: "/assets/{file}", Handler: g.Asset, Page: true, Access: edge.Open, Preferred: true,
			NonMembers: true},
		{Method: "GET", Pattern: "/tally", Handler: g.TallyPage, Page: true, Access: edge.User, NonMembers: true},
	}
}
