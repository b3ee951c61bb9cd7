package domain

import "time"

// SitemapRequest selects the published posts of one part of the sitemap. Post IDs are spread evenly over the slots, so
// a range of slots holds a predictable share of all posts.
type SitemapRequest struct {
	Spaces      []string // the caller checks that they are public
	Part, Parts int      // Parts is a power of two up to Slots, and Part counts from 0
	Limit       int
	Pages       map[string]PageListing // by the slug of the space
}

// SitemapEntry is a post that everyone can read.
type SitemapEntry struct {
	Post     ID
	Modified time.Time // of the latest published change to the post, or its latest published comment
}

// ModifiedAt returns when the published revision appeared or was last edited. It ignores the time of an edit that is
// not published.
func (c Content) ModifiedAt() time.Time {
	if c.ShownRev > 1 && c.ShownRev == c.Rev && c.EditedAt.After(c.AppearedAt()) {
		return c.EditedAt
	}
	return c.AppearedAt()
}
