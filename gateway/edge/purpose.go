package edge

import (
	"context"
	"slices"

	"ticketing/domain"
)

// ServerPurpose returns what the server is for.
func (g *Edge) ServerPurpose() domain.Purpose {
	return g.Services.Site.Site().Purpose
}

// HasForum reports whether pages show the forum. A server for a blog or for the Moderation API hides it, unless it has
// topics, categories or a site for a forum.
func (g *Edge) HasForum(ctx context.Context) bool {
	if !g.ServerPurpose().StaffThreads() || len(g.Categories()) > 0 {
		return true
	}

	if g.AnySpace() {
		spaces, _ := g.Services.Spaces.Spaces(ctx) // their topics still count
		if slices.ContainsFunc(spaces, func(s domain.Space) bool { return s.Purpose == domain.PurposeForum }) {
			return true
		}
	}
	return g.Services.Pages.HasForumTopics()
}

// IsBlog reports whether the server has comments on other sites, and no forum.
func (g *Edge) IsBlog(ctx context.Context) bool {
	return g.ServerPurpose() == domain.PurposeComments && !g.HasForum(ctx)
}
