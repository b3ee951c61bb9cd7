package edge

import "ticketing/domain"

// ImageUploads reports whether a space stores images. Nil is the default space.
func (g *Edge) ImageUploads(space *domain.Space) bool {
	if space != nil && space.Slug != domain.FirstSpace {
		return space.ImageUploads
	}
	return g.Services.Site != nil && g.Services.Site.Site().ImageUploads
}
