package content

import (
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// revision is one text of an item.
type revision struct {
	item domain.ID
	rev  uint32
}

// appeals finds the reader's own appeals, of the newest hundred: there is one for each text at most.
func (g *Handlers) appeals(c *edge.Call) (map[revision]domain.ID, error) {
	filter := domain.TicketFilter{Opener: c.Who.User, Kind: domain.TicketAppeal}
	found, err := g.Services.Query.Tickets(c.Context(), filter, domain.Page{Limit: domain.MaxLimit})
	if err != nil {
		return nil, domain.Wrap("gateway.appeals", err)
	}
	all := make(map[revision]domain.ID, len(found.Tickets))
	for _, t := range found.Tickets {
		all[revision{t.Subject, t.Rev}] = t.ID
	}
	return all, nil
}

// AppealFor returns the reader's appeal for a text of an item, the zero ID if there is none.
func (g *Handlers) AppealFor(c *edge.Call, item domain.ID, rev uint32) (domain.ID, error) {
	all, err := g.appeals(c)
	return all[revision{item, rev}], err
}

// appealed says of the reader's own rejected items in a thread where they have appealed.
func (g *Handlers) appealed(c *edge.Call, t *threadView) error {
	var all map[revision]domain.ID
	find := func(mine bool, item domain.ID, content *domain.Content) (id domain.ID, err error) {
		if !mine || content.Status != domain.Rejected {
			return id, nil
		}
		if all == nil {
			all, err = g.appeals(c)
		}
		return all[revision{item, content.Rev}], err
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
