package web

import (
	"context"

	"ticketing/domain"
	"ticketing/gateway/translation"
	"ticketing/internal/delivery/mailhtml"
)

// NewEmailHTML begins the HTML part of an email, with the site's name, logo and color.
func (g *Web) NewEmailHTML(ctx context.Context, l *translation.Language) *mailhtml.Document {
	d := &mailhtml.Document{Language: l.Code(), Site: g.SenderName()}
	if palette := g.PaletteOf(nil); palette != nil {
		d.Accent = palette.Fill
	}

	branding := &g.Site().Branding
	if branding.Logo.File == "" {
		return d
	}
	// The logo may just have been replaced, which is no reason to delay the email.
	if image, err := g.Services.Spaces.LogoImage(ctx, domain.FirstSpace, branding.Logo.File); err == nil {
		d.SetLogo(branding, image)
	}
	return d
}
