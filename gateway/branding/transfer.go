package branding

import (
	"context"

	"ticketing/api"
	"ticketing/domain"
)

// Export returns the branding of a space, or of the site if space is nil, with its images. It is nil if none is set.
func (g *Handlers) Export(ctx context.Context, space *domain.Space) (*api.RecordBranding, error) {
	b := g.BrandingOf(space)
	if b == (domain.Branding{}) {
		return nil, nil
	}

	slug := domain.FirstSpace
	if space != nil {
		slug = space.Slug
	}
	out := &api.RecordBranding{Accent: b.Accent, HideName: b.HideName, Links: linksOf(&b)}
	for image, stored := range map[*[]byte]domain.Logo{&out.Logo: b.Logo, &out.DarkLogo: b.DarkLogo, &out.Icon: b.Icon} {
		if stored.File == "" {
			continue
		}

		var err error
		*image, err = g.Services.Spaces.LogoImage(ctx, slug, stored.File)
		if err != nil && domain.KindOf(err) != domain.NotFound { // NotFound: it was removed during the export
			return nil, err
		}
	}
	return out, nil
}

// ParseExported validates an exported branding like the settings form, and returns the change that applies it to a
// space. Only the default space takes the icon and the links.
func (g *Handlers) ParseExported(in *api.RecordBranding, slug string) (*domain.BrandingChange, error) {
	settings := api.BrandingChange{Accent: &in.Accent}
	images := map[imageKind][]byte{mainLogo: in.Logo, darkLogo: in.DarkLogo}
	if in.HideName {
		settings.HideName = &in.HideName
	}
	if slug == domain.FirstSpace {
		images[tabIcon] = in.Icon
		if len(in.Links) > 0 {
			settings.Links = &in.Links
		}
	}

	change, err := parseChange(settings)
	for kind, image := range images {
		if err == nil && len(image) > 0 {
			err = g.addUpload(change, kind, image)
		}
	}
	return change, err
}
