package branding

import (
	"cmp"
	"encoding/base64"
	"html/template"
	"net/http"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/images/logo"
)

// previewView shows a branding on a light and on a dark page.
type previewView struct {
	Name, Initial string
	HideName      bool
	Schemes       [2]previewScheme
	TabIcon       template.URL
	Links         []domain.FooterLink
	Stylesheet    string // of the accent color
}

type previewScheme struct {
	Name string       // light or dark
	Logo template.URL // empty if there is none
}

// savedPreview shows the stored branding of a space, or of the site if space is nil.
func (g *Handlers) savedPreview(space *domain.Space) *previewView {
	brand := g.BrandOf(space)
	return &previewView{
		Name:     brand.Name,
		Initial:  brand.Initial,
		HideName: brand.HideName,
		Schemes:  [2]previewScheme{{"light", template.URL(brand.Logo.URL)}, {"dark", template.URL(brand.DarkURL)}},
		TabIcon:  template.URL(web.LinkToDerived(web.TabIconImage, g.Site())),
		Links:    g.Site().Branding.Links.List(),
	}
}

// PreviewForm renders the preview for the settings form as it is filled in. It stores nothing.
func (g *Handlers) PreviewForm(c *edge.Call, f *edge.Form) error {
	change, err := g.changeIn(c, f)
	var preview *previewView
	if err == nil {
		preview, err = g.draftPreview(c, change)
	}
	if err == nil {
		return g.Render(c, http.StatusOK, "appearance preview", web.View{Data: &settingsView{Preview: preview}})
	}

	return g.RedisplayForm(c, err, func(status int, faults *web.FormErrors) error {
		return g.Render(c, status, "appearance preview faults", web.View{Errors: faults})
	})
}

// draftPreview shows a change. Its images are not stored, so they are data URLs.
func (g *Handlers) draftPreview(c *edge.Call, change *domain.BrandingChange) (*previewView, error) {
	draft := g.draftOf(c, change)
	v := g.savedPreview(c.Space)
	v.HideName = draft.HideName && draft.Logo.File != ""
	v.Stylesheet = web.LinkToAccent(cmp.Or(draft.Accent, g.inheritedAccent(c)))

	if c.Space == nil {
		icon, err := draft.encode(web.TabIconImage)
		if err != nil {
			return nil, err
		}
		v.TabIcon = dataURL(web.TabIconImage, icon)
		v.Links = draft.Links.List()
	}

	v.Schemes[0].Logo = ""
	v.Schemes[1].Logo = ""
	if draft.Logo.File == "" {
		return v, nil
	}

	light, err := draft.read(draft.Logo.File)
	if err != nil {
		return nil, err
	}
	dark := light
	darkName := draft.Logo.File
	if draft.DarkLogo.File != "" {
		darkName = draft.DarkLogo.File
		dark, err = draft.read(darkName)
	} else if web.DerivesDarkLogo(c.Space, draft.Logo) {
		dark, err = draft.encode(web.DarkLogoImage)
	}
	v.Schemes[0].Logo = dataURL(draft.Logo.File, light)
	v.Schemes[1].Logo = dataURL(darkName, dark)
	return v, err
}

// draftOf applies a change to a copy of the stored branding.
func (g *Handlers) draftOf(c *edge.Call, change *domain.BrandingChange) *artwork {
	stored := g.BrandingOf(c.Space)
	draft := &artwork{initial: web.InitialOf(g.Site())}
	draft.Branding = domain.Branding{
		Accent:   *cmp.Or(change.Accent, &stored.Accent),
		Logo:     *cmp.Or(change.Logo, &stored.Logo),
		DarkLogo: *cmp.Or(change.DarkLogo, &stored.DarkLogo),
		Icon:     *cmp.Or(change.Icon, &stored.Icon),
		HideName: *cmp.Or(change.HideName, &stored.HideName),
		Links:    *cmp.Or(change.Links, &stored.Links),
	}

	draft.read = func(file string) ([]byte, error) {
		switch {
		case change.Logo != nil && change.Logo.File == file:
			return change.Image, nil
		case change.DarkLogo != nil && change.DarkLogo.File == file:
			return change.DarkImage, nil
		case change.Icon != nil && change.Icon.File == file:
			return change.IconImage, nil
		}
		return g.Services.Spaces.LogoImage(c.Context(), c.Slug(), file)
	}
	return draft
}

func dataURL(name string, image []byte) template.URL {
	return template.URL("data:" + logo.MediaType(name) + ";base64," + base64.StdEncoding.EncodeToString(image))
}
