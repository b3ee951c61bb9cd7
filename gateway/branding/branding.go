// Package branding handles the appearance of the site and of each space: logos, the tab icon, the accent color and the
// footer's links.
package branding

import (
	"log/slog"
	"net/http"
	"sync"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// Handlers serves the branding API, its settings page, the images and the accent stylesheets.
type Handlers struct {
	*web.Web
	decoding sync.Mutex // one upload is decoded at a time, because each can take 50 MB
	derived  derivedImages
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }

// Get returns the branding of the request's space, or of the site.
func (g *Handlers) Get(c *edge.Call) error {
	b := g.BrandingOf(c.Space)
	out := api.Branding{
		Accent:   b.Accent,
		Palette:  g.PaletteOf(c.Space),
		Logo:     g.Absolute(web.LinkToLogo(c.Space, b.Logo)),
		DarkLogo: g.Absolute(web.LinkToLogo(c.Space, b.DarkLogo)),
		Icon:     g.Absolute(web.LinkToLogo(c.Space, b.Icon)),
		HideName: b.HideName,
	}
	if links := linksOf(&b); len(links) > 0 {
		out.Links = &links
	}
	return c.Reply(http.StatusOK, &out)
}

// Change updates the branding, except for its images.
func (g *Handlers) Change(c *edge.Call) error {
	var in api.BrandingChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in == (api.BrandingChange{}) {
		return g.Get(c)
	}

	change, err := parseChange(in)
	if err == nil {
		err = g.commit(c, change)
	}
	if err != nil {
		return err
	}
	return g.Get(c)
}

// PutLogo replaces an image with the request body.
func (g *Handlers) PutLogo(c *edge.Call) error {
	kind, err := kindInQuery(c)
	if err != nil {
		return err
	}
	upload, err := c.Body("application/octet-stream", "image/png", "image/jpeg")
	if err != nil {
		return err
	}

	var change domain.BrandingChange
	if err := g.addUpload(&change, kind, upload); err != nil {
		return err
	}
	if err := g.commit(c, &change); err != nil {
		return err
	}
	return g.Get(c)
}

// DeleteLogo removes an image.
func (g *Handlers) DeleteLogo(c *edge.Call) error {
	kind, err := kindInQuery(c)
	if err != nil {
		return err
	}

	var change domain.BrandingChange
	kind.set(&change, domain.Logo{}, nil)
	return c.NoContent(g.commit(c, &change))
}

// commit applies a change to the site, or to the request's space, which it then updates.
func (g *Handlers) commit(c *edge.Call, change *domain.BrandingChange) error {
	if c.Space != nil && (change.Icon != nil || change.Links != nil) {
		return domain.InvalidField("space", "The tab icon and the footer's links are set for the entire server.")
	}

	meta, err := c.Meta()
	switch {
	case err != nil:
		return err
	case c.Space != nil:
		var space domain.Space
		space, err = g.Services.Spaces.ChangeSpace(c.Context(),
			domain.ChangeSpace{Meta: meta, By: c.Caller.Principal(), Slug: c.Slug(), Branding: change})
		if err == nil {
			c.Space = &space
		}
	default:
		_, err = g.Services.Site.ChangeSite(c.Context(),
			domain.ChangeSite{Meta: meta, By: c.Caller.Principal(), IfMatch: domain.AnyMatch, Branding: change})
	}
	if err == nil {
		g.Audit(c, slog.LevelInfo, "branding changed", c.Caller.User, slog.String("space", c.Slug()))
	}
	return domain.Wrap("branding.commit", err)
}
