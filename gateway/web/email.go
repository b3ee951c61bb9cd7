package web

import (
	"ticketing/gateway/translation"
	"ticketing/internal/delivery/mailhtml"
)

// NewEmailHTML begins the HTML part of an email, with the site's name and color.
func (g *Web) NewEmailHTML(l *translation.Language) *mailhtml.Document {
	d := &mailhtml.Document{Language: l.Code(), Site: g.SenderName()}
	if palette := g.PaletteOf(nil); palette != nil {
		d.Accent = palette.Fill
	}
	return d
}
