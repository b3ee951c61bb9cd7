package query

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// Statistics depend only on the current state of items and tickets, so a rebuilt projection has the same figures.

// dayLength is the length of a day in ms. Days are numbered from the Unix epoch.
const dayLength = int64(24 * time.Hour / time.Millisecond)

func dayOf(at time.Time) int64 {
	ms := at.UnixMilli()
	day := ms / dayLength
	if ms%dayLength < 0 {
		day--
	}
	return day
}

// A ledgerDay identifies one day's statistics for a space, or for the whole server if ledger is empty.
type ledgerDay struct {
	ledger string
	day    int64
}

// dayKey returns the key of a day's statistics. It is also the prefix of that day's per-moderator keys.
func dayKey(d ledgerDay) []byte { return keyInSpace(d.ledger, appendMS([]byte{kindDay}, d.day)) }

// day returns the change's working copy of a day's statistics.
func (c *change) day(ledger string, at time.Time) (*domain.Figures, error) {
	day := ledgerDay{ledger, dayOf(at)}
	f := c.days[day]
	if f != nil {
		return f, nil
	}

	f = &domain.Figures{By: map[domain.ID]domain.Decided{}}
	numbers, cached := c.p.days[day]
	if !cached {
		v, _, err := c.p.get(dayKey(day))
		if err != nil {
			return nil, err
		}
		numbers = readNumbers(v)
	}

	f.SetNumbers(numbers)
	c.days[day] = f
	return f, nil
}

// openStatistics rebuilds the statistics if they are incomplete, for example because a release without statistics has
// applied events.
func (p *Projection) openStatistics() error {
	_, known, err := p.get(metaKey("counted"))
	if err != nil {
		return err
	}

	counted := 0
	err = p.scan([]byte{kindCounted}, func(k, v []byte) error {
		s, err := readSource(k)
		if f := p.sources[s]; f != nil && bytes.Equal(v, cursorValue(f.cursor)) {
			counted++
		}
		return err
	})
	if err != nil || (known && counted == len(p.sources)) {
		return err
	}
	return p.rebuildStatistics()
}

// rebuildStatistics recomputes the daily statistics from all stored items. The "counted" marker is deleted first and
// written last, so an interrupted rebuild starts over.
func (p *Projection) rebuildStatistics() error {
	b := p.db.NewBatch()
	defer b.Close()

	if err := b.Delete(metaKey("counted"), nil); err != nil {
		return err
	}
	if err := b.DeleteRange([]byte{kindDay}, []byte{kindDay + 1}, nil); err != nil {
		return err
	}
	if err := b.DeleteRange([]byte{ofSpaces(kindDay)}, []byte{ofSpaces(kindDay) + 1}, nil); err != nil {
		return err
	}
	if err := b.Commit(pebble.NoSync); err != nil {
		return err
	}

	c := newChange(p) // the totals that this change computes are discarded
	if err := c.countPosts(); err != nil {
		return err
	}
	if err := c.countComments(); err != nil {
		return err
	}
	if err := c.countTickets(); err != nil {
		return err
	}

	all := p.db.NewBatch()
	defer all.Close()
	for s, f := range p.sources {
		if err := setCursor(all, s, f.cursor); err != nil {
			return err
		}
	}
	if err := c.writeDays(all); err != nil {
		return err
	}
	if err := all.Set(metaKey("counted"), nil, nil); err != nil {
		return err
	}
	return all.Commit(pebble.NoSync)
}

func (c *change) countPosts() error {
	return c.p.scan([]byte{kindPost}, func(_, v []byte) error {
		var post domain.Post
		if err := wire.Unmarshal(v, &post); err != nil {
			return err
		}
		return c.countItem(domain.KindPost, &post.Content, itemSummary{})
	})
}

func (c *change) countComments() error {
	return c.p.scan([]byte{kindComment}, func(k, v []byte) error {
		m, err := decodeComment(domain.ID{}, lastPlace(k).id, v)
		if err != nil {
			return err
		}
		return c.countItem(domain.KindComment, &m.Content, itemSummary{})
	})
}

func (c *change) countTickets() error {
	return c.p.scan([]byte{kindTicket}, func(_, v []byte) error {
		var t domain.Ticket
		if err := wire.Unmarshal(v, &t); err != nil {
			return err
		}
		return c.countTicket(&t, 1)
	})
}

// readNumbers decodes the output of appendNumbers.
func readNumbers(v []byte) (all []uint64) {
	for len(v) > 0 {
		n, used := binary.Uvarint(v)
		if used <= 0 {
			break
		}
		all = append(all, n)
		v = v[used:]
	}
	return all
}

func appendNumbers(b []byte, all ...uint64) []byte {
	for _, n := range all {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

// countItem updates the counters for a changed post or comment.
func (c *change) countItem(kind domain.ItemKind, item *domain.Content, before itemSummary) error {
	if before.leaves(item.Space) {
		for _, ledger := range ledgers(before.space) {
			if err := c.countItemIn(ledger, kind, item.CreatedAt, before, itemSummary{}); err != nil {
				return err
			}
		}
		before = itemSummary{}
	}
	for _, ledger := range ledgers(item.Space) {
		if err := c.countItemIn(ledger, kind, item.CreatedAt, before, summarizeItem(item)); err != nil {
			return err
		}
	}
	return nil
}

// countItemIn updates one ledger's totals, and its statistics for the day on which the item was created.
func (c *change) countItemIn(ledger string, kind domain.ItemKind, at time.Time, before, now itemSummary) error {
	totals := &c.totalsOf(ledger).comments
	if kind == domain.KindPost {
		totals = &c.totalsOf(ledger).posts
	}
	if before.present {
		totals[before.status]--
	}
	if now.present {
		totals[now.status]++
	}
	rejected := func(s itemSummary) bool { return s.present && s.status == domain.Rejected }
	if before.present == now.present && rejected(before) == rejected(now) {
		return nil
	}

	f, err := c.day(ledger, at)
	if err != nil {
		return err
	}

	n := &f.Comments
	if kind == domain.KindPost {
		n = &f.Posts
	}
	adjustCount(n, before.present, now.present)
	adjustCount(&f.Rejected, rejected(before), rejected(now))
	return nil
}

// adjustCount adjusts the count of items that meet a condition, given whether one item met it before and meets it now.
func adjustCount(n *uint64, before, now bool) {
	if before {
		*n--
	}
	if now {
		*n++
	}
}

// countTicket adds a ticket to the counters if by is 1, and subtracts it if by is ^uint64(0).
func (c *change) countTicket(t *domain.Ticket, by uint64) error {
	if t.Erased {
		return nil
	}
	for _, ledger := range ledgers(t.Space) {
		c.totalsOf(ledger).ticket(t, by)
		if err := c.countTicketIn(ledger, t, by); err != nil {
			return err
		}
	}
	return nil
}

// countTicketIn updates one ledger's statistics for the days on which the ticket was opened and closed.
func (c *change) countTicketIn(ledger string, t *domain.Ticket, by uint64) error {
	if t.Kind == domain.TicketRule {
		return nil
	}

	f, err := c.day(ledger, t.CreatedAt)
	if err != nil {
		return err
	}

	f.Opened += by
	switch {
	case t.Kind == domain.TicketHeld:
		f.Held += by
	case t.Kind == domain.TicketReport && !t.Removal() && (!t.Automatic || len(t.Reporters) > 0):
		f.Reports += by
	case t.Kind == domain.TicketAppeal:
		f.Appeals += by
	}

	if t.State != domain.TicketClosed {
		return nil
	}
	if f, err = c.day(ledger, t.ClosedAt); err != nil {
		return err
	}

	f.Closed += by
	if t.DecidedBy.IsZero() {
		return nil
	}
	return c.countDecision(ledger, f, t, by)
}

// countDecision counts a moderator's decision in a day's statistics.
func (c *change) countDecision(ledger string, f *domain.Figures, t *domain.Ticket, by uint64) error {
	if t.Kind == domain.TicketAppeal {
		f.Reviewed += by
		if t.Outcome == domain.OutcomeApprove {
			f.Won += by
		}
	}
	if !t.Removal() { // a direct removal never waited in the queue
		i := 0
		waited := t.ClosedAt.Sub(t.CreatedAt)
		for i < len(domain.WaitSteps) && waited > domain.WaitSteps[i] {
			i++
		}
		f.Waits[i] += by
	}

	d, known := f.By[t.DecidedBy]
	if !known {
		v, _, err := c.p.get(append(dayKey(ledgerDay{ledger, dayOf(t.ClosedAt)}), t.DecidedBy[:]...))
		if err != nil {
			return err
		}
		d = decidedOf(v)
	}

	switch t.Outcome {
	case domain.OutcomeApprove:
		d.Approved += by
	case domain.OutcomeReject:
		d.Rejected += by
	default:
		d.Answered += by
	}

	f.By[t.DecidedBy] = d
	return nil
}

func decidedOf(v []byte) (d domain.Decided) {
	if n := readNumbers(v); len(n) >= 3 {
		d = domain.Decided{Approved: n[0], Rejected: n[1], Answered: n[2]}
	}
	return d
}

// writeDays writes the changed daily statistics. It must run after all items and tickets have been counted.
func (c *change) writeDays(b *pebble.Batch) error {
	for day, f := range c.days {
		if err := b.Set(dayKey(day), appendNumbers(nil, f.Numbers()...), nil); err != nil {
			return err
		}
		for id, d := range f.By {
			v := appendNumbers(nil, d.Approved, d.Rejected, d.Answered)
			if err := b.Set(append(dayKey(day), id[:]...), v, nil); err != nil {
				return err
			}
		}
	}
	return nil
}

// Statistics returns the server's daily statistics, starting with the day that contains since.
func (p *Projection) Statistics(ctx context.Context, since time.Time) (domain.Statistics, error) {
	return p.StatisticsIn(ctx, "", since)
}

// StatisticsIn is like Statistics, for one space. An empty space means the whole server.
func (p *Projection) StatisticsIn(_ context.Context, space string, since time.Time) (domain.Statistics, error) {
	const op = "query.Statistics"
	s := domain.Statistics{}
	days := keyInSpace(space, []byte{kindDay})
	first := dayKey(ledgerDay{space, dayOf(since)})
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: first, UpperBound: prefixEnd(days)})
	if err != nil {
		return s, domain.Wrap(op, err)
	}
	defer it.Close()

	for ok := it.First(); ok; ok = it.Next() {
		k := it.Key()[len(days):]
		if len(k) == 8 {
			f := domain.Figures{From: time.UnixMilli(readMS(k) * dayLength).UTC(), By: map[domain.ID]domain.Decided{}}
			f.SetNumbers(readNumbers(it.Value()))
			s.Days = append(s.Days, f)
		} else if d := decidedOf(it.Value()); d.All() > 0 { // a moderator's key follows the key of its day
			s.Days[len(s.Days)-1].By[domain.ID(k[8:])] = d
		}
	}

	if err := it.Error(); err != nil {
		return s, domain.Wrap(op, err)
	}

	// Omit days whose activity was all undone or deleted.
	s.Days = slices.DeleteFunc(s.Days, func(f domain.Figures) bool {
		return len(f.By) == 0 && !slices.ContainsFunc(f.Numbers(), func(n uint64) bool { return n > 0 })
	})
	s.Waiting, err = p.waiting(space)
	return s, domain.Wrap(op, err)
}

// waiting counts the open tickets, and finds the oldest of each kind.
func (p *Projection) waiting(ledger string) (all []domain.Waiting, err error) {
	p.mu.RLock()
	open := p.totals.open
	if ledger != "" {
		open = p.spaces[ledger].open
	}
	p.mu.RUnlock()
	for _, kind := range domain.TicketKinds {
		if kind == domain.TicketRule {
			continue
		}
		w := domain.Waiting{Kind: kind, Open: open[kind]}
		prefix := keyInSpace(ledger, ticketList(ticketsByStateKind, byte(domain.TicketOpen), byte(kind)))
		it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: prefixEnd(prefix)})
		if err != nil {
			return nil, err
		}
		if it.First() {
			w.Oldest = time.UnixMilli(lastPlace(it.Key()).ms).UTC()
		}
		if err := it.Close(); err != nil {
			return nil, err
		}
		all = append(all, w)
	}
	return all, nil
}
