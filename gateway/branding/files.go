package branding

import (
	"fmt"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/images/logo"
	"ticketing/internal/pages/accent"
)

// Logo serves a logo to anyone who can read its space.
func (g *Handlers) Logo(c *edge.Call) error {
	name, _ := c.UserValue("file").(string)
	file := strings.Clone(name) // the query may outlive the request's buffers
	image, err := g.Services.Spaces.LogoImage(c.Context(), c.Slug(), file)
	if err != nil {
		return domain.Wrap("branding.Logo", err)
	}
	if c.Space == nil || c.Space.Public {
		c.Response.Header.Set("Cross-Origin-Resource-Policy", "cross-origin")
	}
	c.Response.Header.SetCanonical(edge.HdrCache, []byte(logoCaching(c)))
	if !c.CheckNotModified([]byte(`"` + file + `"`)) {
		c.SetContentType(logo.MediaType(file))
		c.Response.SetBodyRaw(image)
	}
	return nil
}

// logoCaching returns the Cache-Control header of a logo, whose URL changes with its content.
func logoCaching(c *edge.Call) string {
	scope := "public"
	age := "31536000, immutable"
	if c.Space != nil {
		age = "86400" // the space can become private, and the viewer can leave it
	}
	// Only a request with credentials gets a private space's logo, and only its response can set a session cookie.
	if c.Caller != nil || len(c.Request.Header.Peek("Cookie")) > 0 {
		scope = "private"
	}
	return scope + ", max-age=" + age
}

// The last rule is for the settings page, which previews both color schemes at once.
const stylesheet = `:root { --accent: %s; --accent-fill: %s; --accent-ink: %s; }
@media (prefers-color-scheme: dark) { :root { --accent-ink: %s; } }
:root { --accent-on-light: %[3]s; --accent-on-dark: %[4]s; }
`

// Stylesheet serves the design tokens for the color in its file name, such as 0f766e.css. The Content-Security-Policy
// forbids inline styles. The response depends on nothing but the name, so it reveals nothing about any space.
func (g *Handlers) Stylesheet(c *edge.Call) error {
	file, _ := c.UserValue("file").(string)
	digits, isCSS := strings.CutSuffix(file, ".css")
	color, ok := accent.Parse("#" + digits)
	if !ok || !isCSS {
		return edge.NotFound()
	}
	p := color.Palette()
	c.Response.Header.SetCanonical(edge.HdrCache, []byte("public, max-age=86400"))
	c.SetContentType("text/css; charset=utf-8")
	c.Response.SetBodyRaw(fmt.Appendf(nil, stylesheet, color, p.Fill, p.LightText, p.DarkText))
	return nil
}
