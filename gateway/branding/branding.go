// Package branding handles the logo and the accent color of the site and of each space.
package branding

import (
	"log/slog"
	"net/http"
	"strings"
	"sync"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/images/logo"
	"ticketing/internal/pages/accent"
)

// Handlers serves the branding API, its settings page, the logos and the accent stylesheets.
type Handlers struct {
	*web.Web
	decoding sync.Mutex // one upload is decoded at a time, because each can take 50 MB

	icon   []byte // see AppIcon; guarded by decoding
	iconOf domain.Branding
}

// New returns the handlers.
func New(w *web.Web) *Handlers { return &Handlers{Web: w} }

// Get returns the branding of the request's space, or of the site.
func (g *Handlers) Get(c *edge.Call) error {
	out := api.Branding{Accent: g.BrandingOf(c.Space).Accent, Logo: g.LogoOf(c.Space), Palette: g.PaletteOf(c.Space)}
	if out.Logo != nil {
		out.Logo.URL = g.Home() + out.Logo.URL
	}
	return c.Reply(http.StatusOK, &out)
}

// Change sets the accent color.
func (g *Handlers) Change(c *edge.Call) error {
	var in api.BrandingChange
	if err := c.JSON(&in); err != nil {
		return err
	}
	if in.Accent != nil {
		if err := g.setAccent(c, *in.Accent); err != nil {
			return err
		}
	}
	return g.Get(c)
}

// PutLogo replaces the logo with the request body.
func (g *Handlers) PutLogo(c *edge.Call) error {
	upload, err := c.Body("application/octet-stream", "image/png", "image/jpeg")
	if err == nil {
		err = g.setLogo(c, upload)
	}
	if err != nil {
		return err
	}
	return g.Get(c)
}

// DeleteLogo removes the logo.
func (g *Handlers) DeleteLogo(c *edge.Call) error {
	return c.NoContent(g.removeLogo(c))
}

func (g *Handlers) setAccent(c *edge.Call, text string) error {
	if text = strings.TrimSpace(text); text != "" {
		color, ok := accent.Parse(text)
		if !ok {
			return domain.InvalidField("accent", "Enter a hexadecimal color, such as #0f766e.")
		}
		text = color.String()
	}
	return g.commit(c, &domain.BrandingChange{Accent: &text})
}

func (g *Handlers) setLogo(c *edge.Call, upload []byte) error {
	description, image, err := g.prepare(upload)
	if err != nil {
		return err
	}
	return g.commit(c, &domain.BrandingChange{Logo: &description, Image: image})
}

func (g *Handlers) prepare(upload []byte) (domain.Logo, []byte, error) {
	g.decoding.Lock()
	defer g.decoding.Unlock()
	return logo.Prepare(upload)
}

func (g *Handlers) removeLogo(c *edge.Call) error {
	return g.commit(c, &domain.BrandingChange{Logo: &domain.Logo{}})
}

// commit applies a change to the site, or to the request's space, which it then updates.
func (g *Handlers) commit(c *edge.Call, change *domain.BrandingChange) error {
	if err := c.RequireFormat(domain.Format6); err != nil {
		return err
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
	case g.Services.Site == nil:
		return edge.NotFound()
	default:
		_, err = g.Services.Site.ChangeSite(c.Context(),
			domain.ChangeSite{Meta: meta, By: c.Caller.Principal(), IfMatch: domain.AnyMatch, Branding: change})
	}
	if err == nil {
		g.Audit(c, slog.LevelInfo, "branding changed", c.Caller.User, slog.String("space", c.Slug()))
	}
	return domain.Wrap("branding.commit", err)
}
