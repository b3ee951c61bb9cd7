package query

import (
	"context"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// The queue index has one list of open tickets for each scope, lane and ticket kind. A scope is a space or the whole
// server. A lane holds the ranks that have the same time allowed, ordered by when that time started. Adding the time
// allowed to each lane, less the lead of its priority, and merging the lanes gives the queue order. The index is
// therefore independent of the settings.

// allSpaces is the scope of the whole server. It is not a valid slug.
const allSpaces = "*"

// listDue identifies the cursors of the order by due time.
const listDue = 38

func queueLanes() [4]domain.TicketRank {
	return [...]domain.TicketRank{{Priority: domain.PriorityUrgent}, {Priority: domain.PriorityUrgent, Unverified: true},
		{Priority: domain.PriorityNormal}, {Priority: domain.PriorityLow}}
}

func queuePrefix(scope string, lane domain.TicketRank, kind domain.TicketKind) []byte {
	number := byte(lane.Priority) << 1
	if lane.Unverified {
		number++
	}
	return append(ticketList(queuedTickets, []byte(scope)...), 0, number, byte(kind))
}

// queueKeys returns a ticket's keys in the queue index.
func queueKeys(t *domain.Ticket) [][]byte {
	if t.State != domain.TicketOpen {
		return nil
	}
	r := t.Rank()
	at := placeOf(r.Since, t.ID)
	return [][]byte{at.append(queuePrefix(allSpaces, r, t.Kind)), at.append(queuePrefix(t.Space, r, t.Kind))}
}

// A queueList is one list of the index.
type queueList struct {
	prefix   []byte
	priority domain.TicketPriority
	offset   int64 // milliseconds from the time in a key to the position in the queue
	check    bool  // the filter may reject some of its tickets
}

// queueLists returns the lists that hold the tickets of a filter's spaces, kind and priority.
func queueLists(f *domain.TicketFilter) (lists []queueList) {
	scopes := f.Spaces
	if scopes == nil {
		scopes = []string{allSpaces}
	}
	for _, lane := range queueLanes() {
		for _, kind := range domain.TicketKinds {
			if (f.Priority != 0 && f.Priority != lane.Priority) || (f.Kind != 0 && f.Kind != kind) {
				continue
			}
			for _, scope := range scopes {
				lists = append(lists, queueList{queuePrefix(scope, lane, kind), lane.Priority,
					(f.Due.Allowed(lane) - lane.Priority.Lead()).Milliseconds(),
					f.Cause != "" || (f.NoRules && kind == domain.TicketRule)})
			}
		}
	}
	return lists
}

// A dueRange is the part of the order by due time that follows a position.
type dueRange struct {
	from      place // with a due time
	bounded   bool  // else the range is the whole order
	inclusive bool
	backward  bool
}

// compare orders positions in the direction of the range.
func (r dueRange) compare(a, b place) int {
	if r.backward {
		return b.compare(a)
	}
	return a.compare(b)
}

func (r dueRange) contains(at place) bool {
	return !r.bounded || r.compare(at, r.from) > 0 || (r.inclusive && at == r.from)
}

// walkQueue calls yield with the due positions of a list's tickets in a range, until it returns false.
func (p *Projection) walkQueue(it iterator, f *domain.TicketFilter, l queueList, r dueRange,
	yield func(place) bool) error {
	lower := l.prefix
	upper := prefixEnd(l.prefix)
	start := place{r.from.ms - l.offset, r.from.id}.append(slices.Clone(l.prefix))
	first := it.First
	step := it.Next
	if r.backward {
		first = it.Last
		step = it.Prev
	}
	if r.bounded && r.backward {
		upper = append(start, 0)
	} else if r.bounded {
		lower = start
	}

	it.SetBounds(lower, upper)
	for ok := first(); ok; ok = step() {
		if l.check {
			if t, err := p.readListedTicket(f, it.Key(), it.Value()); err != nil {
				return err
			} else if t == nil {
				continue
			}
		}
		at := lastPlace(it.Key())
		at.ms += l.offset
		if r.contains(at) && !yield(at) {
			break
		}
	}
	return it.Error()
}

// firstDue returns the due positions of the first n tickets in a range, in order.
func (p *Projection) firstDue(f *domain.TicketFilter, r dueRange, n int) ([]place, error) {
	var found []place
	add := func(at place) (kept bool) {
		i, known := slices.BinarySearchFunc(found, at, r.compare)
		if !known && i < n {
			found = slices.Insert(found[:min(len(found), n-1)], i, at)
		}
		return i < n
	}
	// The lists of one person, and of escalated tickets, are short. They are read whole and sorted here.
	var short [][]byte
	var lists []queueList
	if f.Escalated || !f.Claimant.IsZero() || !f.Opener.IsZero() || !f.Author.IsZero() {
		short = ticketLists(f)
	} else {
		lists = queueLists(f)
		if f.Spaces != nil && !f.Own.IsZero() {
			short = [][]byte{ticketList(ticketsByUser, f.Own[:]...)}
		}
	}

	for _, prefix := range short {
		err := p.scan(prefix, func(k, v []byte) error {
			t, err := p.readListedTicket(f, k, v)
			if t != nil {
				if at := placeOf(f.PlaceOf(t).At, t.ID); r.contains(at) {
					add(at)
				}
			}
			return err
		})
		if err != nil {
			return nil, err
		}
	}

	err := p.eachQueueList(lists, func(it iterator, l queueList) error { return p.walkQueue(it, f, l, r, add) })
	return found, err
}

// eachQueueList calls read for each list with the same iterator, so that all are read from one snapshot.
func (p *Projection) eachQueueList(lists []queueList, read func(iterator, queueList) error) error {
	index := ticketList(queuedTickets)
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: index, UpperBound: prefixEnd(index)})
	if err != nil {
		return err
	}
	defer it.Close()
	for _, l := range lists {
		if err := read(it, l); err != nil {
			return err
		}
	}
	return nil
}

// ticketsByDue lists open tickets in queue order.
func (p *Projection) ticketsByDue(f domain.TicketFilter, pg domain.Page) (domain.TicketPage, error) {
	page := domain.TicketPage{Tickets: []domain.Ticket{}}
	if f.State == domain.TicketClosed {
		return page, nil
	}

	f.State = domain.TicketOpen
	behind, paged, err := parseAfter(listDue, pg.After)
	if err != nil {
		return page, err
	}

	r := dueRange{from: behind, bounded: paged, backward: !f.Oldest}
	if !paged && !f.From.ID.IsZero() {
		r.from = placeOf(f.From.At, f.From.ID)
		r.bounded = true
		r.inclusive = true
	}

	limit := p.pager(pg).limit
	found, err := p.firstDue(&f, r, limit+1)
	if err != nil {
		return page, err
	}
	if len(found) > limit {
		found = found[:limit]
		page.Next = formatAfter(listDue, found[limit-1])
	}
	for _, at := range found {
		var t domain.Ticket
		if _, err := p.read(idKey(kindTicket, at.id), &t); err != nil {
			return page, err
		}
		if !matchesTicketFilter(&f, &t) { // it has just changed
			continue
		}
		hit, err := p.subject(&t)
		if err != nil {
			return page, err
		}
		page.Tickets = append(page.Tickets, t)
		page.Items = append(page.Items, hit)
	}
	return page, nil
}

// CountQueue implements domain.QueueQuery.
func (p *Projection) CountQueue(_ context.Context, f domain.TicketFilter, limit int) (n domain.QueueCounts, _ error) {
	f = domain.TicketFilter{At: f.At, Due: f.Due, Spaces: f.Spaces, NoRules: f.NoRules}
	now := f.At.UnixMilli()
	err := p.eachQueueList(queueLists(&f), func(it iterator, l queueList) error {
		return p.walkQueue(it, &f, l, dueRange{}, func(at place) bool {
			overdue := at.ms+l.priority.Lead().Milliseconds() < now
			n.Open[0]++
			n.Open[l.priority]++
			if overdue {
				n.Overdue[0]++
				n.Overdue[l.priority]++
			}
			return n.Open[l.priority] < limit || (overdue && n.Overdue[l.priority] < limit)
		})
	})
	return n, domain.Wrap("query.CountQueue", err)
}

// CountQueue implements domain.QueueQuery.
func (r *Relay) CountQueue(ctx context.Context, f domain.TicketFilter, limit int) (domain.QueueCounts, error) {
	defer r.mu.RUnlock()
	return r.acquire().CountQueue(ctx, f, limit)
}
