package query

import (
	"context"

	"ticketing/domain"
)

// CountHoldCauses implements domain.QueueQuery. Of a longer queue, it reads both ends, because the oldest tickets
// often come from one import or spam wave.
func (p *Projection) CountHoldCauses(_ context.Context, spaces []string,
	limit int) (counts map[domain.HoldCause]int, partial bool, err error) {
	f := domain.TicketFilter{State: domain.TicketOpen, Kind: domain.TicketHeld, Spaces: spaces}
	counts = map[domain.HoldCause]int{}
	counted := map[domain.ID]bool{}
	count := func(start, step func(iterator) bool, upTo int) error {
		partial = false
		return p.eachQueueList(queueLists(&f), func(it iterator, l queueList) error {
			it.SetBounds(l.prefix, prefixEnd(l.prefix))
			for ok := start(it); ok && !counted[lastPlace(it.Key()).id]; ok = step(it) {
				if len(counted) == upTo {
					partial = true
					break
				}
				counted[lastPlace(it.Key()).id] = true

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
	}

	err = count(iterator.First, iterator.Next, limit/2)
	if err == nil && partial {
		err = count(iterator.Last, iterator.Prev, limit)
	}
	return counts, partial, domain.Wrap("query.CountHoldCauses", err)
}

// CountHoldCauses implements domain.QueueQuery.
func (r *Relay) CountHoldCauses(ctx context.Context, spaces []string,
	limit int) (map[domain.HoldCause]int, bool, error) {
	defer r.mu.RUnlock()
	return r.acquire().CountHoldCauses(ctx, spaces, limit)
}
