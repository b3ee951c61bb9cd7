package content

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ticketsPerAuthor limits the open tickets that a thread reads for one author. Others are decided in the queue.
const ticketsPerAuthor = 100

// addModeration gives a moderator the controls to decide held content and to ban its authors.
func (g *Handlers) addModeration(c *edge.Call, t *threadView) (err error) {
	if !c.Viewer().Moderates {
		return nil
	}
	tickets, read := map[domain.ID]*domain.Ticket{}, map[domain.ID]bool{} // by item and by author
	add := func(k *controls, id domain.ID, author domain.Author, item *domain.Content) {
		k.CanBan = g.HasSanctions() && !k.Mine && !author.Moderator && author.Name != domain.RemovedName
		if item.Status != domain.Held || err != nil {
			return
		}
		if !read[author.ID] {
			read[author.ID], err = true, findOpenTickets(c, item.Space, author.ID, tickets)
		}
		if open := tickets[id]; open != nil {
			k.Ticket, k.Cause = open.ID, g.CauseOf(c, open)
		}
	}
	add(&t.controls, t.Post.ID, t.Post.Author, &t.Post.Content)
	for i := range t.merged {
		p := &t.merged[i]
		add(&p.controls, p.Post.ID, p.Post.Author, &p.Post.Content)
	}
	for i := range t.Thread {
		row := &t.Thread[i]
		add(&row.controls, row.ID, row.Author, &row.Content)
	}
	return err
}

// findOpenTickets adds the tickets that decide an author's held content to byItem.
func findOpenTickets(c *edge.Call, space string, author domain.ID, byItem map[domain.ID]*domain.Ticket) error {
	found, err := c.HandledTickets(domain.TicketFilter{State: domain.TicketOpen, Author: author, Spaces: []string{space}},
		domain.Page{Limit: ticketsPerAuthor})
	for i := range found.Tickets {
		t := &found.Tickets[i]
		if t.Kind == domain.TicketHeld || t.Kind == domain.TicketReport && byItem[t.Subject] == nil {
			byItem[t.Subject] = t
		}
	}
	return err
}
