package web

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// spaceView is the space that a page is in.
type spaceView struct {
	Slug, Name, Link    string // empty: the first
	Description         string
	Public              bool
	Moderates, Operates bool   // whoever looks, there
	Tab                 string // which link of the space's navigation the page belongs to
	Others              bool   // the navigation leads to the list of spaces
	CanStartThread      bool
}

// Home is the page of its discussions.
func (s spaceView) Home() string { return LinkToSpace(s.Slug) }

// Query is what keeps a link in it.
func (s spaceView) Query() string { return InSpace(s.Slug) }

// BlockWordURL opens the space's rule for blocked words in the rule builder.
func (s spaceView) BlockWordURL() string {
	return builderPage + "/edit?template=words" + strings.Replace(s.Query(), "?", "&", 1)
}

// LinkToSpace is the page of a space's discussions.
func LinkToSpace(slug string) string {
	if slug == domain.FirstSpace {
		return "/"
	}
	return "/spaces/" + slug
}

// InSpace is the query of a page in a space, with its question mark; "" in the first.
func InSpace(slug string) string {
	if slug == domain.FirstSpace {
		return ""
	}
	return "?space=" + slug
}

// place tells a page of its space. Tickets are worked through across spaces, so their pages are in none.
func (g *Web) place(c *edge.Call, v *View) {
	if s := c.Space; s != nil && c.Route.Where != edge.OfTicket {
		v.Space = spaceView{Slug: s.Slug, Name: s.Name, Link: s.Link, Public: s.Public, Description: s.Description,
			Moderates: c.Viewer().Moderates, Operates: c.Operates(), Tab: v.Tab}
		v.Tab = "spaces"
	}
	v.Space.CanStartThread = c.MayStartThread(c.Space)
	v.Space.Others = c.Operates() || g.AnySpace()
}
