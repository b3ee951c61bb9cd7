package query

import (
	"context"

	"ticketing/domain"
)

// CountHoldCauses implements domain.HoldCauseQuery.
func (p *Projection) CountHoldCauses(_ context.Context, spaces []string,
	limit int) (counts map[domain.HoldCause]int, partial bool, err error) {
	f := domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketHeld, Spaces: spaces}
	counts = map[domain.HoldCause]int{}
	err = p.eachQueueList(queueLists(&f), func(it iterator, l queueList) error {
		it.SetBounds(l.prefix, prefixEnd(l.prefix))
		for ok := it.First(); ok; ok = it.Next() {
			if limit == 0 {
				partial = true
				break
			}
			limit--

			t, err := p.readListedTicket(&f, it.Key(), it.Value())
			if err != nil {
				return err
			}
			if t != nil {
				counts[t.HoldCause()]++
			}
		}
		return it.Error()
	})
	return counts, partial, domain.Wrap("query.CountHoldCauses", err)
}

// CountHoldCauses implements domain.HoldCauseQuery.
func (r *Relay) CountHoldCauses(ctx context.Context, spaces []string,
	limit int) (map[domain.HoldCause]int, bool, error) {
	defer r.mu.RUnlock()
	return r.acquire().CountHoldCauses(ctx, spaces, limit)
}
