package web

import (
	"strings"

	"ticketing/gateway/edge"

	"ticketing/domain"
)

// OwnTicket is a row in the list of the caller's tickets.
type OwnTicket struct {
	domain.Ticket
	Heading string // the text that identifies the ticket
}

// OwnTickets gives each ticket a heading: the text of its question, or of its item if the viewer may read that, or else
// a generic title.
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

// heading returns a post's title or a comment's text, or "" if the viewer may not see it.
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
