package query

import (
	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// maxTicketsPerDecision is how many of an author's tickets are searched for the one about an item.
const maxTicketsPerDecision = 16

// approvedByUser reports whether the inbox's user has approved an item's ticket, and so knows the item already. After a
// failed read, the notification is shown.
func (in *inbox) approvedByUser(item, author domain.ID, c *domain.Content) bool {
	if c.ReviewedAt.IsZero() {
		return false
	}

	list := func() []byte { return ticketList(ticketsByAuthor, author[:]...) }
	it, err := in.p.db.NewIter(&pebble.IterOptions{
		LowerBound: place{ms: c.CreatedAt.UnixMilli()}.append(list()),
		UpperBound: prefixEnd(list()),
	})
	if err != nil {
		return false
	}
	defer it.Close()

	for n, ok := 0, it.First(); ok && n < maxTicketsPerDecision; n, ok = n+1, it.Next() {
		var t domain.Ticket
		if _, err := in.p.read(idKey(kindTicket, lastPlace(it.Key()).id), &t); err != nil {
			return false
		}
		if t.Subject == item && t.Kind != domain.TicketReport && t.Outcome == domain.OutcomeApprove {
			return t.DecidedBy == in.user
		}
	}
	return false
}
