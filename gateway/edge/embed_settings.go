package edge

import "ticketing/domain"

// EmbedSettings returns the embed settings of a space. A nil space is the default space.
func (g *Edge) EmbedSettings(space *domain.Space) domain.EmbedSettings {
	if space != nil {
		return space.Embed
	}
	return g.Services.Site.Site().Embed
}
