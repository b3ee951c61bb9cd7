package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// outside shows a text of another system: whole, as the rules saw it, or its beginning if that is no longer kept.
func (g *Handlers) outside(c *edge.Call, t *domain.Ticket) (*subjectView, error) {
	m := t.Outside.Comment(t)
	if m.Deleted {
		return nil, nil
	}
	v := &subjectView{Link: t.Outside.Link, Author: m.Author, Content: m.Content, Outside: true,
		PublicFields: domain.PublicFields{Title: t.Outside.Title, Text: t.Outside.Text, Images: m.Images}}
	decided, err := g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject)
	if err != nil {
		return nil, domain.Wrap("gateway.outside", err)
	}
	seen, err := g.revision(c, t.Rev, decided)
	if err != nil {
		return nil, err
	}
	if seen != nil {
		v.Text = seen.PublicFields().Text
	}
	return v, nil
}

// earlierMost is how many other tickets about the author of such a text are shown beside it.
const earlierMost = 10

// earlier returns the newest texts of the same author that people had to look at.
func (g *Handlers) earlier(c *edge.Call, t *domain.Ticket) ([]domain.Ticket, error) {
	filter := domain.TicketFilter{Author: t.Author, Spaces: []string{t.Space}}
	found, err := c.Tickets(filter, domain.Page{Limit: earlierMost})
	return slices.DeleteFunc(found.Tickets, func(other domain.Ticket) bool {
		return other.ID == t.ID || other.Outside == nil || !other.Outside.HasContent()
	}), domain.Wrap("gateway.earlier", err)
}
