package branding

import (
	"cmp"
	"net/http"

	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Manifest serves the web app manifest, with which a phone adds the forum to its home screen.
func (g *Handlers) Manifest(c *edge.Call) error {
	site := g.Site()
	err := c.Reply(http.StatusOK, map[string]any{
		"name":        cmp.Or(site.Name, web.Product),
		"description": site.Description,
		"start_url":   "/",
		"display":     "standalone",
		"theme_color": cmp.Or(site.Branding.Accent, defaultAccent),
		"icons": []map[string]string{
			{"src": "/app-icon.png", "sizes": "512x512", "type": "image/png", "purpose": "any maskable"}},
	})
	c.SetContentType("application/manifest+json")
	c.Response.Header.SetCanonical(edge.HdrCache, []byte("public, max-age=3600"))
	return err
}
