package edge

import "ticketing/domain"

// EmbedSettings returns the embed settings of a space. A nil space is the default space.
func (g *Edge) EmbedSettings(space *domain.Space) domain.EmbedSettings {
	switch {
	case space != nil:
		return space.Embed
	case g.Services.Site != nil:
		return g.Services.Site.Site().Embed
	}
	return domain.EmbedSettings{}
}
