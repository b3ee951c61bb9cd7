package edge

import (
	"slices"

	"ticketing/domain"
)

// CheckApprovable returns a Conflict if one of the images of stored content matched a restricted list when it was
// stored, or matches one now.
func (c *Call) CheckApprovable(space string, stored *domain.Images) error {
	images := slices.Clone(stored.All())
	if err := domain.CheckApprovable(images); err != nil || len(images) == 0 {
		return err
	}
	if err := c.Edge.Services.ImageMatcher.MatchImages(c.Context(), space, images); err != nil {
		return domain.Wrap("edge.CheckApprovable", err)
	}
	return domain.CheckApprovable(images)
}
