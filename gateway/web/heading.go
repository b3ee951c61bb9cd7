package web

import (
	"strings"

	"ticketing/gateway/edge"

	"ticketing/domain"
)

// OwnTicket is a ticket in a list of one's own.
type OwnTicket struct {
	domain.Ticket
	Heading string // how what it is about begins
}

// OwnTickets names each ticket of a page by the first words of its item, as far as the viewer may read them, or of the question.
func OwnTickets(c *edge.Call, found *domain.TicketPage) []OwnTicket {
	out := make([]OwnTicket, len(found.Tickets))
	for i, t := range found.Tickets {
		out[i].Ticket = t
		if t.Kind == domain.TicketSupport {
			out[i].Heading = t.Text
		} else if who, err := c.In(t.Space); err == nil && i < len(found.Items) {
			out[i].Heading = heading(found.Items[i], who.Viewer())
		}
		if out[i].Heading = strings.TrimSpace(out[i].Heading); out[i].Heading == "" {
			out[i].Heading = TicketTitle(&t)
		}
	}
	return out
}

// heading is an item's title or text, "" if the viewer may not see it.
func heading(h domain.SearchHit, v domain.Viewer) string {
	switch {
	case h.Post != nil && v.Sees(h.Post.Author.ID):
		return h.Post.Title
	case h.Post != nil:
		shown, _ := h.Post.Public()
		return shown.Title
	case h.Comment != nil && v.Sees(h.Comment.Author.ID):
		return h.Comment.Text
	case h.Comment != nil:
		shown, _ := h.Comment.Public()
		return shown.Text
	}
	return ""
}
