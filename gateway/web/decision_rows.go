package web

import (
	"cmp"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// DecisionRow is a decision with the content that it is about.
type DecisionRow struct {
	domain.Decision
	Excerpt    string // empty if the content was deleted, or a moderator decided
	Link       string // empty for external content
	ImageCount int
}

// DecisionRows adds names and content to decisions. It leaves out content in spaces that the viewer does not moderate,
// and the text of a trial's items, so that their reviews stay blind.
func (g *Web) DecisionRows(c *edge.Call, all ...domain.Decision) (rows []DecisionRow) {
	called := g.NameLookup(c)
	moderated, _ := c.AccessibleSpaces(edge.Moderator) // a failed lookup hides the content
	for _, d := range all {
		edge.NameDecision(&d, called)
		item, _ := g.Services.Moderation.Seen(c.Context(), d.ID) // the row can do without the text
		row := DecisionRow{Decision: d}
		post := cmp.Or(d.Post, item.Post)
		space := d.Space
		if d.Kind == domain.KindPost {
			post = d.Subject
		}
		if d.Kind == domain.KindPost || (d.Kind == domain.KindComment && !post.IsZero()) {
			row.Link = domain.ItemPath(d.Kind, d.Subject, post)
			space, _, _ = g.Services.Query.SpaceOf(post) // the thread may have moved
		}
		if moderated.Has(space) && !d.InTrial() {
			row.Excerpt, row.ImageCount = cmp.Or(item.Title, item.Text), len(item.Images())
		}
		rows = append(rows, row)
	}
	return rows
}
