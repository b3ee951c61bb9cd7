package web

import (
	"cmp"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/pages/accent"
)

// BrandingOf returns the settings of a space, or of the site if space is nil.
func (g *Web) BrandingOf(space *domain.Space) domain.Branding {
	if space == nil {
		return g.Site().Branding
	}
	return space.Branding
}

// AccentOf returns the accent color that applies in a space: its own or the site's. It is empty for the default.
func (g *Web) AccentOf(space *domain.Space) string {
	return cmp.Or(g.BrandingOf(space).Accent, g.Site().Branding.Accent)
}

// PaletteOf returns the readable shades of [Web.AccentOf], or nil for the default color.
func (g *Web) PaletteOf(space *domain.Space) *api.Palette {
	color, ok := accent.Parse(g.AccentOf(space))
	if !ok {
		return nil
	}
	p := color.Palette()
	return &api.Palette{Fill: p.Fill.String(), LightText: p.LightText.String(), DarkText: p.DarkText.String()}
}

// LogoOf returns the logo of a space, or of the site if space is nil. Its URL is a path. It is nil if there is none.
func (g *Web) LogoOf(space *domain.Space) *api.Logo {
	logo := g.BrandingOf(space).Logo
	if logo.File == "" {
		return nil
	}
	url := "/logos/" + logo.File
	if space != nil {
		url += InSpace(space.Slug)
	}
	return &api.Logo{URL: url, Width: logo.Width, Height: logo.Height}
}

// PublicLogoOf returns the logo that stands for a space on other sites: its own or the site's, with an absolute URL.
func (g *Web) PublicLogoOf(space *domain.Space) *api.Logo {
	logo := cmp.Or(g.LogoOf(space), g.LogoOf(nil))
	if logo != nil {
		logo.URL = g.Home() + logo.URL
	}
	return logo
}

// brandingView is the branding data of the page layout.
type brandingView struct {
	Stylesheet          string // empty for the default accent color
	SiteLogo, SpaceLogo *api.Logo
}

func (g *Web) brandingView(c *edge.Call) brandingView {
	v := brandingView{SiteLogo: g.LogoOf(nil)}
	space := c.Space
	if c.Route.Where == edge.OfTicket { // the queue covers all spaces
		space = nil
	}
	if space != nil {
		v.SpaceLogo = g.LogoOf(space)
	}
	if color := g.AccentOf(space); color != "" {
		v.Stylesheet = "/accents/" + color[1:] + ".css"
	}
	return v
}
