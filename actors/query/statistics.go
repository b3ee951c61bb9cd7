package query

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// Statistics are functions of items and tickets as they are now, so that a projection that was built anew has the same.

// dayLength is a day in ms. Days are numbered from 1970 on.
const dayLength = int64(24 * time.Hour / time.Millisecond)

func dayOf(at time.Time) int64 {
	ms := at.UnixMilli()
	day := ms / dayLength
	if ms%dayLength < 0 {
		day--
	}
	return day
}

// A ledgerDay is a day of the whole server, or of one space.
type ledgerDay struct {
	ledger string
	day    int64
}

// dayKey is where a day's figures are, and those of each moderator behind them.
func dayKey(d ledgerDay) []byte { return within(d.ledger, appendMS([]byte{kindDay}, d.day)) }

// day finds the figures of a day.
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

// openStatistics counts all items if somebody has changed them who does not count: a program from before there were
// statistics.
func (p *Projection) openStatistics() error {
	_, known, err := p.get(metaKey("counted"))
	if err != nil {
		return err
	}

	counted := 0
	err = p.scan([]byte{kindCounted}, func(k, v []byte) error {
		s, err := readSource(k)
		if f := p.feeds[s]; f != nil && bytes.Equal(v, cursorValue(f.cursor)) {
			counted++
		}
		return err
	})
	if err != nil || (known && counted == len(p.feeds)) {
		return err
	}
	return p.countAgain()
}

// countAgain counts everything that the DB has. A crash in between leaves no mark, so that it begins anew.
func (p *Projection) countAgain() error {
	b := p.db.NewBatch()
	defer b.Close()
	err := errors.Join(b.Delete(metaKey("counted"), nil), b.DeleteRange([]byte{kindDay}, []byte{kindDay + 1}, nil),
		b.DeleteRange([]byte{ofSpaces(kindDay)}, []byte{ofSpaces(kindDay) + 1}, nil),
		b.Commit(pebble.NoSync))
	if err != nil {
		return err
	}

	c := newChange(p) // its totals are of no use
	if err := errors.Join(c.countPosts(), c.countComments(), c.countTickets()); err != nil {
		return err
	}

	all := p.db.NewBatch()
	defer all.Close()
	for s, f := range p.feeds {
		if err := setCursor(all, s, f.cursor); err != nil {
			return err
		}
	}
	return errors.Join(c.writeDays(all), all.Set(metaKey("counted"), nil, nil), all.Commit(pebble.NoSync))
}

func (c *change) countPosts() error {
	return c.p.scan([]byte{kindPost}, func(_, v []byte) error {
		var post domain.Post
		if err := wire.Unmarshal(v, &post); err != nil {
			return err
		}
		return c.countItem(domain.KindPost, &post.Content, standing{})
	})
}

func (c *change) countComments() error {
	return c.p.scan([]byte{kindComment}, func(k, v []byte) error {
		m, err := decodeComment(domain.ID{}, lastPlace(k).id, v)
		if err != nil {
			return err
		}
		return c.countItem(domain.KindComment, &m.Content, standing{})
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

// readNumbers reads what appendNumbers wrote.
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

// countItem counts what has become of a post or a comment.
func (c *change) countItem(kind domain.ItemKind, item *domain.Content, before standing) error {
	if before.leaves(item.Space) {
		for _, ledger := range ledgers(before.space) {
			if err := c.countItemIn(ledger, kind, item.CreatedAt, before, standing{}); err != nil {
				return err
			}
		}
		before = standing{}
	}
	for _, ledger := range ledgers(item.Space) {
		if err := c.countItemIn(ledger, kind, item.CreatedAt, before, standingOf(item)); err != nil {
			return err
		}
	}
	return nil
}

// countItemIn counts one that was written at a time, in all and on its day.
func (c *change) countItemIn(ledger string, kind domain.ItemKind, at time.Time, before, now standing) error {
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
	rejected := func(s standing) bool { return s.present && s.status == domain.Rejected }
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
	step(n, before.present, now.present)
	step(&f.Rejected, rejected(before), rejected(now))
	return nil
}

// step counts what has become true, and no longer what was.
func step(n *uint64, before, now bool) {
	if before {
		*n--
	}
	if now {
		*n++
	}
}

// countTicket counts a ticket, or with -1 no longer.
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

// countTicketIn counts it on its days.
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

// countDecision counts what a person decided on a day.
func (c *change) countDecision(ledger string, f *domain.Figures, t *domain.Ticket, by uint64) error {
	if t.Kind == domain.TicketAppeal {
		f.Reviewed += by
		if t.Outcome == domain.OutcomeApprove {
			f.Won += by
		}
	}
	if !t.Removal() { // nobody had waited for that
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

// writeDays writes the figures that have changed, after everything was counted.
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

// Statistics returns what happened since the day of a time.
func (p *Projection) Statistics(ctx context.Context, since time.Time) (domain.Statistics, error) {
	return p.StatisticsIn(ctx, "", since)
}

// StatisticsIn returns that of a space; without one, of the whole server.
func (p *Projection) StatisticsIn(_ context.Context, space string, since time.Time) (domain.Statistics, error) {
	const op = "query.Statistics"
	s := domain.Statistics{}
	days := within(space, []byte{kindDay})
	first := dayKey(ledgerDay{space, dayOf(since)})
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: first, UpperBound: after(days)})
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
		} else if d := decidedOf(it.Value()); d.All() > 0 { // behind its day
			s.Days[len(s.Days)-1].By[domain.ID(k[8:])] = d
		}
	}

	if err := it.Error(); err != nil {
		return s, domain.Wrap(op, err)
	}

	s.Days = slices.DeleteFunc(s.Days, func(f domain.Figures) bool { // what happened was taken back, or deleted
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
		prefix := within(ledger, ticketList(ticketsByStateKind, byte(domain.TicketOpen), byte(kind)))
		it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: after(prefix)})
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
