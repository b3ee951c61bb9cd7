package web

import (
	"cmp"
	"strconv"
	"strings"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/images/logo"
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
	return LinkToLogo(space, g.BrandingOf(space).Logo)
}

// LinkToLogo describes a stored image of a space, or of the site if space is nil. Its URL is a path. It is nil for the
// zero logo.
func LinkToLogo(space *domain.Space, l domain.Logo) *api.Logo {
	if l.File == "" {
		return nil
	}
	url := "/logos/" + l.File
	if space != nil {
		url += InSpace(space.Slug)
	}
	return &api.Logo{URL: url, Width: l.Width, Height: l.Height}
}

// PublicLogoOf returns the logo that stands for a space on other sites: its own or the site's, with an absolute URL.
func (g *Web) PublicLogoOf(space *domain.Space) *api.Logo {
	return g.Absolute(cmp.Or(g.LogoOf(space), g.LogoOf(nil)))
}

// Absolute makes an image's URL absolute, and returns the image, which may be nil.
func (g *Web) Absolute(image *api.Logo) *api.Logo {
	if image != nil {
		image.URL = g.Home() + image.URL
	}
	return image
}

// previewImageOf returns the image of link previews, or nil. Previews crop it to a square, so the site's wordmark is
// padded to one.
func (g *Web) previewImageOf(space *domain.Space) *api.Logo {
	site := &g.Site().Branding
	ownLogo := space != nil && space.Branding.Logo.File != ""
	onlyIcon := site.Logo.File == "" && site.Icon.File != ""
	if ownLogo || (!onlyIcon && !logo.IsWide(site.Logo.Width, site.Logo.Height)) {
		return g.PublicLogoOf(space)
	}

	padded := LinkToDerived(PreviewImage, g.Site())
	return g.Absolute(&api.Logo{URL: padded, Width: logo.LargeSize, Height: logo.LargeSize})
}

// The names of the images that are derived from the site's branding.
const (
	TabIconImage  = "icon.png"
	DarkLogoImage = "dark.png"
	PreviewImage  = "preview.png"
)

// DerivedVersion changes whenever an image that is derived from the site's branding may change.
func DerivedVersion(site *domain.Site) string {
	b := &site.Branding
	return strconv.FormatUint(domain.Hash64([]byte(InitialOf(site)+b.Accent+" "+b.Logo.File+" "+b.Icon.File)), 36)
}

// LinkToDerived returns the local URL of an image that is derived from the site's branding.
func LinkToDerived(name string, site *domain.Site) string {
	return "/branding/" + name + "?v=" + DerivedVersion(site)
}

// LinkToAccent returns the local URL of the stylesheet for a color, given as #rrggbb.
func LinkToAccent(color string) string { return "/accents/" + color[1:] + ".css" }

// InitialOf returns the letter that stands for a site without a logo. It is empty if the name has no letter or digit.
func InitialOf(site *domain.Site) string { return strings.TrimSuffix(AvatarInitial(site.Name), "?") }

// DerivesDarkLogo reports whether dark pages show [DarkLogoImage] if no logo was uploaded for them. Only a transparent
// logo can need that.
func DerivesDarkLogo(space *domain.Space, l domain.Logo) bool {
	return space == nil && logo.MediaType(l.File) == "image/png"
}

// A Brand is a name with its logo. It is a cache key.
type Brand struct {
	Name     string
	Initial  string   // stands in for the site's logo
	Logo     api.Logo // zero if there is none
	DarkURL  string   // of the logo in dark mode
	HideName bool
}

// Wide reports whether the logo leaves no room for the name on a phone.
func (b Brand) Wide() bool { return logo.IsWide(b.Logo.Width, b.Logo.Height) }

// BrandOf returns the brand of a space, or of the site if space is nil.
func (g *Web) BrandOf(space *domain.Space) Brand {
	brand := Brand{Name: g.SiteName(), Initial: InitialOf(g.Site())}
	if space != nil {
		brand.Name = space.Name
	}
	b := g.BrandingOf(space)
	if b.Logo.File == "" {
		return brand
	}

	brand.Logo = *LinkToLogo(space, b.Logo)
	brand.HideName = b.HideName
	switch {
	case b.DarkLogo.File != "":
		brand.DarkURL = LinkToLogo(space, b.DarkLogo).URL
	case DerivesDarkLogo(space, b.Logo):
		brand.DarkURL = LinkToDerived(DarkLogoImage, g.Site())
	default:
		brand.DarkURL = brand.Logo.URL
	}
	return brand
}

// cachedBlock returns a block of the layout whose data is comparable.
func cachedBlock[Data comparable](template string, data Data) []Fragment {
	return []Fragment{{Template: template, Data: data, Key: data}}
}

// SiteBrand returns the header's link to the home page.
func (v *View) SiteBrand() []Fragment { return cachedBlock("site brand", v.web.BrandOf(nil)) }

// SpaceBrand returns the brand of the page's space.
func (v *View) SpaceBrand() Brand { return v.web.BrandOf(v.call.Space) }

// BrandingTags returns the tab icon and the accent color for the page's head.
func (v *View) BrandingTags() []Fragment {
	space := v.call.Space
	if v.call.Route.Where == edge.OfTicket { // the queue covers all spaces
		space = nil
	}

	tags := struct{ Icon, Stylesheet string }{Icon: LinkToDerived(TabIconImage, v.Site.Site)}
	if color := v.web.AccentOf(space); color != "" {
		tags.Stylesheet = LinkToAccent(color)
	}
	return cachedBlock("branding tags", tags)
}

// FooterLinks returns the owner's links and the legal ones.
func (v *View) FooterLinks() []Fragment {
	return cachedBlock("footer links", struct {
		Own                     domain.FooterLinks
		Rules, Privacy, Reports bool
	}{v.Site.Branding.Links, v.Site.Rules != "", v.Site.Privacy != "", len(v.Site.Reports) > 0})
}
