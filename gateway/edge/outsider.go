package edge

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/internal/outsider"
)

// An outsider has content, tickets or sanctions in a space that they cannot read, because a thread was moved or they
// have left. They keep their own words and the decisions about them, but learn nothing else, not even the space's slug.

// CanRead reports whether the caller may read a space. For many spaces, use [Call.SpaceReader].
func (c *Call) CanRead(space string) bool {
	_, err := c.In(space)
	return err == nil
}

// OutOfReach reports whether an error of [Call.In] only means that the caller is an outsider to a post's thread. That
// is not so if the space was deleted, or if the caller's token is for a space that the thread has never been in.
func (c *Call) OutOfReach(post domain.ID, space string, closed error) bool {
	if domain.KindOf(closed) != domain.NotFound {
		return domain.KindOf(closed) == domain.Forbidden && c.leftTokenSpace(post)
	}
	if space == domain.FirstSpace {
		return true
	}

	_, err := c.Edge.Services.Spaces.Space(c.Context(), space)
	return err == nil
}

// leftTokenSpace reports whether a post has moved out of the space to which the caller's token is restricted.
func (c *Call) leftTokenSpace(id domain.ID) bool {
	if c.Caller == nil || c.Caller.scope.IsZero() {
		return false
	}
	post, err := c.Edge.Services.Posts.Post(c.Context(), id)
	// A guest has written in one space only, so the moves from before format 8 need no record.
	return err == nil && post.Space != c.Caller.home &&
		(post.Relocation.Left(c.Caller.home) || (post.Relocated && c.Caller.Guest))
}

// HideSpaces clears the slugs of the spaces that the caller cannot read.
func (c *Call) HideSpaces(slugs ...*string) {
	for _, slug := range slugs {
		if *slug != domain.FirstSpace && !c.CanRead(*slug) {
			*slug = ""
		}
	}
}

// OwnItem returns the caller's own post or comment, reduced to their own words if they cannot read its space.
func (c *Call) OwnItem(item domain.SearchHit) domain.SearchHit {
	switch {
	case c.CanRead(item.Space()):
	case item.Post != nil:
		item.Post = new(outsider.Post(*item.Post))
	case item.Comment != nil:
		item.Comment = new(outsider.Comment(*item.Comment))
	}
	return item
}

// OwnSanction returns a sanction as its account sees it.
func (c *Call) OwnSanction(s *domain.Sanction) api.Sanction {
	own := api.SanctionOf(s, c.At).ForAuthor()
	c.HideSpaces(&own.Space)
	own.Inaccessible = own.Space != s.Space
	return own
}
