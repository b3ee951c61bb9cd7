package branding

import (
	"bytes"
	"cmp"
	"image"
	"image/color"
	_ "image/jpeg" // logos are PNG or JPEG files
	"image/png"
	"net/http"

	"golang.org/x/image/draw"
	"golang.org/x/image/vector"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/pages/accent"
)

const (
	iconSize = 512 // pixels
	// iconMargin keeps the picture within the circle that a launcher may cut the icon to.
	iconMargin = 112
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

// AppIcon serves the icon for a home screen: the site's logo if that is about square, and otherwise a speech bubble on
// the accent color.
func (g *Handlers) AppIcon(c *edge.Call) error {
	branding := g.Site().Branding
	g.decoding.Lock()
	defer g.decoding.Unlock()
	if g.icon == nil || g.iconOf != branding {
		icon, err := g.drawIcon(c, branding)
		var encoded bytes.Buffer
		if err == nil {
			err = png.Encode(&encoded, icon)
		}
		if err != nil {
			return domain.Wrap("branding.AppIcon", err)
		}
		g.icon = encoded.Bytes()
		g.iconOf = branding
	}
	c.Response.Header.SetCanonical(edge.HdrCache, []byte("public, max-age=3600"))
	c.SetContentType("image/png")
	c.Response.SetBodyRaw(g.icon)
	return nil
}

func (g *Handlers) drawIcon(c *edge.Call, b domain.Branding) (image.Image, error) {
	icon := image.NewRGBA(image.Rect(0, 0, iconSize, iconSize))
	longer := max(b.Logo.Width, b.Logo.Height)
	if b.Logo.File == "" || longer > 2*min(b.Logo.Width, b.Logo.Height) {
		rgb, _ := accent.Parse(cmp.Or(b.Accent, defaultAccent))
		fill := rgb.Palette().Fill
		draw.Draw(icon, icon.Rect, image.NewUniform(color.RGBA{fill[0], fill[1], fill[2], 255}), image.Point{}, draw.Src)
		bubble().Draw(icon, icon.Rect, image.White, image.Point{})
		return icon, nil
	}
	file, err := g.Services.Logos.LogoImage(c.Context(), domain.FirstSpace, b.Logo.File)
	if err != nil {
		return nil, err
	}
	logo, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, err
	}
	center := image.Pt(iconSize/2, iconSize/2)
	half := logo.Bounds().Size().Mul(iconSize/2 - iconMargin).Div(longer)
	draw.Draw(icon, icon.Rect, image.White, image.Point{}, draw.Src)
	draw.CatmullRom.Scale(icon, image.Rectangle{center.Sub(half), center.Add(half)}, logo, logo.Bounds(), draw.Over, nil)
	return icon, nil
}

func bubble() *vector.Rasterizer {
	const left, right, top, bottom, radius = 128, 384, 148, 332, 40
	r := vector.NewRasterizer(iconSize, iconSize)
	r.MoveTo(left+radius, top)
	r.LineTo(right-radius, top)
	r.QuadTo(right, top, right, top+radius)
	r.LineTo(right, bottom-radius)
	r.QuadTo(right, bottom, right-radius, bottom)
	r.LineTo(250, bottom)
	r.LineTo(184, 388)
	r.LineTo(184, bottom)
	r.LineTo(left+radius, bottom)
	r.QuadTo(left, bottom, left, bottom-radius)
	r.LineTo(left, top+radius)
	r.QuadTo(left, top, left+radius, top)
	r.ClosePath()
	return r
}
