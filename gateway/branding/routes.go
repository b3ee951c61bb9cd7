package branding

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Routes returns the routes that this package serves.
func (g *Handlers) Routes() []edge.Route {
	return []edge.Route{
		{Method: "GET", Pattern: "/api/branding", Handler: g.Get, Access: edge.Anyone, Where: edge.InQuery,
			Scope: domain.ScopeRead, NonMembers: true},
		{Method: "PATCH", Pattern: "/api/branding", Handler: g.Change, Access: edge.Operator, Where: edge.InQuery,
			Audit: "branding.change"},
		{Method: "PUT", Pattern: "/api/branding/logo", Handler: g.PutLogo, Access: edge.Operator, Where: edge.InQuery,
			Audit: "branding.change", Limit: edge.RuleLimit},
		{Method: "DELETE", Pattern: "/api/branding/logo", Handler: g.DeleteLogo, Access: edge.Operator,
			Where: edge.InQuery, Audit: "branding.change"},

		{Method: "GET", Pattern: "/logos/{file}", Handler: g.Logo, Page: true, Access: edge.Anyone,
			Where: edge.InQuery, NonMembers: true},
		{Method: "GET", Pattern: "/accents/{file}", Handler: g.Stylesheet, Page: true, Access: edge.Open,
			Preferred: true, NonMembers: true},
		{Method: "GET", Pattern: "/manifest.webmanifest", Handler: g.Manifest, Page: true, Access: edge.Open,
			NonMembers: true},
		{Method: "GET", Pattern: "/app-icon.png", Handler: g.AppIcon, Page: true, Access: edge.Open, NonMembers: true},
		{Method: "GET", Pattern: "/favicon.ico", Handler: g.Favicon, Page: true, Access: edge.Open, NonMembers: true},
		{Method: "GET", Pattern: "/branding/{file}", Handler: g.DerivedImage, Page: true, Access: edge.Open,
			NonMembers: true},
		{Method: "GET", Pattern: "/appearance", Handler: g.SettingsPage, Page: true, Access: edge.Operator,
			Where: edge.InQuery},
		{Method: "POST", Pattern: "/appearance", Form: g.SettingsForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, Audit: "branding.change", Limit: edge.RuleLimit,
			TooLarge: "An upload can be at most 1 MB. Choose a smaller image, or save one image at a time."},
		{Method: "POST", Pattern: "/appearance/preview", Form: g.PreviewForm, Page: true, Access: edge.Operator,
			Where: edge.InQuery, Audit: edge.NotAudited, Class: edge.Reads, Limit: edge.RuleLimit},
	}
}
