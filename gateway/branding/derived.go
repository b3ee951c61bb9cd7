package branding

import (
	"bytes"
	"cmp"
	"context"
	"image"
	"image/color"
	"image/png"
	"sync"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/images/logo"
	"ticketing/internal/pages/accent"
)

// appIconImage names the icon for a phone's home screen, which has a route of its own.
const appIconImage = "app-icon.png"

// derivedImages caches the PNG files that are derived from one version of the site's branding.
type derivedImages struct {
	mu      sync.Mutex
	version string
	files   map[string][]byte
}

// DerivedImage serves the tab icon, the logo for dark pages, or the image of link previews.
func (g *Handlers) DerivedImage(c *edge.Call) error {
	requested, _ := c.UserValue("file").(string)
	for _, name := range [...]string{web.TabIconImage, web.DarkLogoImage, web.PreviewImage} {
		if name == requested {
			return g.sendDerived(c, name, "no-cache") // another version may be one that this node does not know yet
		}
	}
	return edge.NotFound()
}

// AppIcon serves the icon for a phone's home screen.
func (g *Handlers) AppIcon(c *edge.Call) error {
	return g.sendDerived(c, appIconImage, "public, max-age=3600")
}

// Favicon serves the tab icon to clients that do not read a page's link to it, such as feed readers. It is a PNG file.
func (g *Handlers) Favicon(c *edge.Call) error {
	return g.sendDerived(c, web.TabIconImage, "public, max-age=3600")
}

// sendDerived sends an image with the given Cache-Control header, unless the URL names the current version.
func (g *Handlers) sendDerived(c *edge.Call, name, caching string) error {
	site := g.Site()
	file, err := g.derivedFile(c.Context(), name, site)
	if err != nil {
		return domain.Wrap("branding.sendDerived", err)
	}

	if string(c.QueryArgs().Peek("v")) == web.DerivedVersion(site) {
		caching = "public, max-age=31536000, immutable"
	}
	c.Response.Header.SetCanonical(edge.HdrCache, []byte(caching))
	c.Response.Header.Set("Cross-Origin-Resource-Policy", "cross-origin")
	c.SetContentType("image/png")
	c.Response.SetBodyRaw(file)
	return nil
}

func (g *Handlers) derivedFile(ctx context.Context, name string, site *domain.Site) ([]byte, error) {
	cache := &g.derived
	cache.mu.Lock()
	defer cache.mu.Unlock()

	if version := web.DerivedVersion(site); version != cache.version {
		cache.version = version
		cache.files = map[string][]byte{}
	}
	if file, ok := cache.files[name]; ok {
		return file, nil
	}

	source := artwork{
		Branding: site.Branding,
		initial:  web.InitialOf(site),
		read:     func(file string) ([]byte, error) { return g.Services.Spaces.LogoImage(ctx, domain.FirstSpace, file) },
	}
	file, err := source.encode(name)
	if err == nil {
		cache.files[name] = file
	}
	return file, err
}

// artwork is the input of the derived images. It is stored, or else a draft on the settings page.
type artwork struct {
	domain.Branding
	initial string
	read    func(file string) ([]byte, error)
}

// encode returns a derived image as a PNG file.
func (a *artwork) encode(name string) ([]byte, error) {
	picture, err := a.derive(name)
	if err != nil {
		return nil, err
	}

	var encoded bytes.Buffer
	err = png.Encode(&encoded, picture)
	return encoded.Bytes(), err
}

func (a *artwork) derive(name string) (image.Image, error) {
	iconSource := cmp.Or(a.Icon, a.Logo)
	switch {
	case name == web.DarkLogoImage:
		return a.transform(a.Logo, logo.OnDark)
	case name == web.PreviewImage:
		return a.transform(cmp.Or(a.Logo, a.Icon), logo.Preview)
	case name == web.TabIconImage && iconSource.File == "":
		return logo.InitialTabIcon(a.initial, a.fill()), nil
	case name == web.TabIconImage:
		return a.transform(iconSource, logo.TabIcon)
	case iconSource.File == "":
		return logo.InitialAppIcon(a.initial, a.fill()), nil
	}
	return a.transform(iconSource, logo.AppIcon)
}

func (a *artwork) transform(source domain.Logo, f func(image.Image) image.Image) (image.Image, error) {
	if source.File == "" {
		return nil, edge.NotFound()
	}

	file, err := a.read(source.File)
	if err != nil {
		return nil, err
	}
	decoded, _, err := image.Decode(bytes.NewReader(file))
	if err != nil {
		return nil, err
	}
	return f(decoded), nil
}

func (a *artwork) fill() color.Color {
	rgb, _ := accent.Parse(cmp.Or(a.Accent, defaultAccent))
	fill := rgb.Palette().Fill
	return color.RGBA{fill[0], fill[1], fill[2], 255}
}
