package content

import (
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
)

// Appeals are a user's own appeals, newest first.
type Appeals []domain.Ticket

// OwnAppeals returns the caller's newest hundred appeals.
func OwnAppeals(c *edge.Call) (Appeals, error) {
	filter := domain.TicketFilter{Opener: c.Caller.User, Kind: domain.TicketAppeal}
	found, err := c.Tickets(filter, domain.Page{Limit: domain.MaxLimit})
	return found.Tickets, domain.Wrap("content.OwnAppeals", err)
}

// Against returns the appeal against the current rejection of an item, or the zero ticket if it can still be appealed.
func (all Appeals) Against(item domain.ID, content *domain.Content) domain.Ticket {
	i := slices.IndexFunc(all, func(t domain.Ticket) bool { return t.Subject == item && t.Rev == content.Rev })
	if i < 0 || (content.Status == domain.Rejected && !all[i].ContestsState(content)) {
		return domain.Ticket{}
	}
	return all[i]
}

// AppealFor returns the ID of the caller's appeal against the current rejection of an item, or zero.
func (g *Handlers) AppealFor(c *edge.Call, item domain.ID, content *domain.Content) (domain.ID, error) {
	all, err := OwnAppeals(c)
	return all.Against(item, content).ID, err
}

// linkAppeals links the reader's own rejected items in a thread to their appeals.
func (g *Handlers) linkAppeals(c *edge.Call, t *threadView) error {
	var all Appeals
	find := func(mine bool, item domain.ID, content *domain.Content) (id domain.ID, err error) {
		if !mine || content.Status != domain.Rejected {
			return id, nil
		}
		if all == nil {
			all, err = OwnAppeals(c)
		}
		return all.Against(item, content).ID, err
	}
	var err error
	if t.Appeal, err = find(t.Mine, t.Post.ID, &t.Post.Content); err != nil {
		return err
	}
	for i := range t.Thread {
		m := &t.Thread[i]
		if m.Appeal, err = find(m.Mine, m.ID, &m.Content); err != nil {
			return err
		}
	}
	return nil
}
