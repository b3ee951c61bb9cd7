package edge

import (
	"context"

	"ticketing/domain"
)

// The comments of another site's page are served only to someone who names the page. Lists leave pages out, except for
// staff, for API keys, and in a space whose operator lists them.

// PublicAccess returns what lists show of a space to visitors and members. A nil space is the default space.
func (g *Edge) PublicAccess(space *domain.Space) (in domain.SpaceAccess) {
	forComments := g.ServerPurpose() == domain.PurposeComments
	if space != nil {
		in.Slug = space.Slug
		forComments = forComments || space.Purpose == domain.PurposeComments
	}

	switch {
	case g.EmbedSettings(space).Listed:
		in.Pages = domain.PagesListed
	case forComments:
		in.Pages = domain.ImportedPagesUnlisted
	}
	return in
}

// accessTo returns what lists show to an identity that may read a space, and has its roles there.
func (g *Edge) accessTo(space *domain.Space, who *Identity) domain.SpaceAccess {
	in := g.PublicAccess(space)
	in.Moderates = who.Viewer().Moderates
	if who != nil && !who.key.IsZero() {
		in.Pages = domain.PagesListed
	}
	return in
}

// Access returns what lists show of the request's space.
func (c *Call) Access() domain.SpaceAccess { return c.Edge.accessTo(c.Space, c.Caller) }

// AccessTo is [Call.Access] for a space that the caller can read, and in which they have the given roles.
func (c *Call) AccessTo(space *domain.Space, roles domain.Roles) domain.SpaceAccess {
	in := c.Edge.accessTo(space, c.Self())
	in.Moderates = in.Moderates || roles.Moderates()
	return in
}

// SpaceReader returns a function that looks up the caller's access to a space, and remembers its results.
func (c *Call) SpaceReader() domain.SpaceReader {
	type result struct {
		access domain.SpaceAccess
		reads  bool
	}

	known := map[string]result{}
	return func(slug string) (domain.SpaceAccess, bool) {
		r, ok := known[slug]
		if !ok {
			if space, who, err := c.Edge.visit(c.Context(), c.Self(), slug); err == nil {
				r = result{c.Edge.accessTo(space, who), true}
			}
			known[slug] = r
		}
		return r.access, r.reads
	}
}

// LeavesOut reports whether a post stands for a page that the lists with this access do not include.
func (g *Edge) LeavesOut(in domain.SpaceAccess, post domain.ID) bool {
	return !in.ListsPages() && g.Services.Pages.IsPage(post, in.Pages.Purpose())
}

// IsListedFor reports whether a user's lists include a post, for work that is not part of that user's request.
func (g *Edge) IsListedFor(ctx context.Context, u *domain.User, post *domain.Post) (bool, error) {
	space, who, err := g.visit(ctx, readerOf(u), post.Space)
	if err != nil {
		return false, ignoreNotFound(err)
	}
	return !g.LeavesOut(g.accessTo(space, who), g.ThreadOf(post.ID).Root), nil
}
