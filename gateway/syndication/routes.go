package syndication

import "ticketing/gateway/edge"

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/feed.atom", Handler: g.SiteFeed, Page: true, Access: edge.Open},
		{Method: "GET", Pattern: "/spaces/{space}/feed.atom", Handler: g.SpaceFeed, Page: true, Access: edge.Open},
		{Method: "GET", Pattern: "/posts/{post}/feed.atom", Handler: g.ThreadFeed, Page: true, Access: edge.Open},
		{Method: "GET", Pattern: "/robots.txt", Handler: g.Robots, Page: true, Access: edge.Open, NonMembers: true},
		{Method: "GET", Pattern: "/sitemap.xml", Handler: g.Sitemap, Page: true, Access: edge.Open},
		{Method: "GET", Pattern: "/sitemap-{part}", Handler: g.SitemapPart, Page: true, Access: edge.Open},
	}
}
