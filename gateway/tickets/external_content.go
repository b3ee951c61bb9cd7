package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// externalSubject returns a ticket's external content, or nil if it was deleted. It has the full text that the rules
// saw, or only an excerpt if that is no longer stored.
func (g *Handlers) externalSubject(c *edge.Call, t *domain.Ticket) (*subjectView, error) {
	m := t.Outside.Comment(t)
	if m.Deleted {
		return nil, nil
	}
	v := &subjectView{Link: t.Outside.Link, Author: m.Author, Content: m.Content, Outside: true,
		PublicFields: domain.PublicFields{Title: t.Outside.Title, Text: t.Outside.Text, Images: m.Images}}
	decided, err := g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject)
	if err != nil {
		return nil, domain.Wrap("gateway.externalSubject", err)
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

// maxEarlierTickets limits the other tickets about an external author that a review shows.
const maxEarlierTickets = 10

// earlierTickets returns the latest other tickets about an external author's content in the same space.
func (g *Handlers) earlierTickets(c *edge.Call, t *domain.Ticket) ([]domain.Ticket, error) {
	filter := domain.TicketFilter{Author: t.Author, Spaces: []string{t.Space}}
	found, err := c.Tickets(filter, domain.Page{Limit: maxEarlierTickets})
	return slices.DeleteFunc(found.Tickets, func(other domain.Ticket) bool {
		return other.ID == t.ID || other.Outside == nil || !other.Outside.HasContent()
	}), domain.Wrap("gateway.earlierTickets", err)
}
