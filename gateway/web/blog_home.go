package web

import (
	"net/http"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// HasLists reports whether the server has anything to list on its home page and to search: a forum, or a site whose
// operator lists its pages.
func (g *Web) HasLists(c *edge.Call) bool {
	if g.ServerPurpose() != domain.PurposeComments || g.HasForum(c.Context()) || g.EmbedSettings(nil).Listed {
		return true
	}

	spaces, _ := c.Spaces() // after a failed lookup, the page has no lists
	return slices.ContainsFunc(spaces, func(s domain.Space) bool { return s.Embed.Listed })
}

// BlogHomePage is the home page of a server without lists. It links to the sites whose comments the server hosts.
func (g *Web) BlogHomePage(c *edge.Call) error {
	spaces, err := c.Spaces()
	if err != nil {
		return err
	}

	spaces = slices.DeleteFunc(spaces, func(s domain.Space) bool {
		return s.Link == "" || s.Name == PreviewSpaceName || (c.Space != nil && s.Slug != c.Slug())
	})
	return g.Render(c, http.StatusOK, "blog_home.html", View{Title: "Comments", Data: spaces})
}
