package web

import (
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// spaceView is the space that a page is in.
type spaceView struct {
	Slug, Name, Link        string // empty for the first space
	Description             string
	Public                  bool
	IsModerator, IsOperator bool   // the viewer's roles in the space
	Tab                     string // the current tab of the space's navigation
	Others                  bool   // the navigation links to the list of categories and spaces
	CanStartThread          bool
}

// Home returns the path of the space's thread list.
func (s spaceView) Home() string { return LinkToSpace(s.Slug) }

// Query returns the query string that selects the space.
func (s spaceView) Query() string { return InSpace(s.Slug) }

// BlockWordURL redirects to the box of blocked words, on the Rules page that the viewer may open.
func (s spaceView) BlockWordURL() string {
	return builderPage + "/edit?template=words" + strings.Replace(s.Query(), "?", "&", 1)
}

// LinkToSpace returns the local URL of the topic list of a space, or of a [domain.CategoryKey].
func LinkToSpace(slug string) string {
	if category, ok := domain.ParseCategoryKey(slug); ok {
		return "/?category=" + category
	}
	if slug == domain.FirstSpace {
		return "/"
	}
	return "/spaces/" + slug
}

// InSpace returns the query string that selects a space, with a leading "?", or "" for the first space.
func InSpace(slug string) string {
	if slug == domain.FirstSpace {
		return ""
	}
	return "?space=" + slug
}

// setSpace adds the request's space to a view. Ticket pages have none, because the queue spans spaces.
func (g *Web) setSpace(c *edge.Call, v *View) {
	if s := c.Space; s != nil && c.Route.Where != edge.OfTicket {
		v.Space = spaceView{
			Slug:        s.Slug,
			Name:        s.Name,
			Link:        s.Link,
			Public:      s.Public,
			Description: s.Description,
			IsModerator: c.Viewer().Moderates,
			IsOperator:  c.IsOperator(),
			Tab:         v.Tab,
		}
		v.Tab = "spaces"
	}
	v.Space.CanStartThread = c.MayStartThread(c.Space)
	v.Space.Others = c.IsOperator() || g.AnySpace() || len(g.Categories()) > 0
}
