package content

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// ticketsRead limits the open tickets that a thread reads for one author, and the space's newest reports. Others are
// decided in the queue.
const ticketsRead = 100

// addModeration gives a moderator the controls to decide held and reported content, and to ban its authors.
func (g *Handlers) addModeration(c *edge.Call, t *threadView) (err error) {
	if !c.Viewer().Moderates {
		return nil
	}
	tickets, read := map[domain.ID]*domain.Ticket{}, map[domain.ID]bool{} // by item and by author
	reports := domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketReport, Spaces: []string{t.Post.Space}}
	err = findOpenTickets(c, reports, tickets)
	add := func(k *controls, id domain.ID, author domain.Author, item *domain.Content) {
		k.CanBan = !k.Mine && !author.Moderator && author.Name != domain.RemovedName
		held := item.Status == domain.Held
		if held && !read[author.ID] && err == nil {
			filter := domain.TicketFilter{Undecided: true, Author: author.ID, Spaces: []string{item.Space}}
			read[author.ID] = true
			err = findOpenTickets(c, filter, tickets)
		}
		open := tickets[id]
		if open != nil && (held || (item.Status == domain.Approved && open.Rev == item.Rev && !k.Mine && !open.Crisis())) {
			k.Ticket = open.ID
			k.Cause = g.CauseOf(c, open)
			k.Reported = !held
		}
	}
	add(&t.controls, t.Post.ID, t.Post.Author, &t.Post.Content)
	if g.IsPage(t.Post.ID) {
		t.CanBan = false
		t.ManagedAsPage = g.IsBlog(c.Context())
	}
	if edge.IsPathWithheld(&t.Post) {
		t.HostPage = g.HostPageForStaff(c.Context(), t.Post.ID, domain.ID{})
	}
	for i := range t.merged {
		p := &t.merged[i]
		add(&p.controls, p.Post.ID, p.Post.Author, &p.Post.Content)
	}
	for i := range t.Thread {
		row := &t.Thread[i]
		add(&row.controls, row.ID, row.Author, &row.Content)
		if !row.Ticket.IsZero() && t.Post.Embedded {
			row.HostPage = g.HostPageForStaff(c.Context(), row.Post, row.ID)
		}
	}
	return err
}

// findOpenTickets adds the tickets that decide held or reported content to byItem.
func findOpenTickets(c *edge.Call, filter domain.TicketFilter, byItem map[domain.ID]*domain.Ticket) error {
	found, err := c.HandledTickets(filter, domain.Page{Limit: ticketsRead})
	for i := range found.Tickets {
		t := &found.Tickets[i]
		if t.Kind == domain.TicketHeld || (t.Kind == domain.TicketReport && byItem[t.Subject] == nil) {
			byItem[t.Subject] = t
		}
	}
	return err
}
