package query

import (
	"context"
	"math"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// kindSanction begins the keys of sanctions; see doc.go.
const kindSanction = '!'

// The second byte of a key of kindSanction.
const (
	sanctionRecord    = 0
	sanctionOfAccount = 1
	sanctionInSpace   = 2
	sanctionAnywhere  = 3
	sanctionStale     = 4
	sanctionSuspended = 5
)

const (
	classSanction = 's' // a notification about a sanction of the user
	listSanctions = 40
)

var _ domain.SanctionQuery = (*Projection)(nil)

type sanctionState struct{ before, now *domain.Sanction }

// sanctionedAccounts holds the accounts that have a sanction which was not lifted, with the latest end in ms. It spares
// all other accounts a database read for each request.
type sanctionedAccounts struct {
	mu    sync.RWMutex
	until map[domain.ID]int64
}

func (a *sanctionedAccounts) add(user domain.ID, until int64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.until == nil {
		a.until = map[domain.ID]int64{}
	}
	a.until[user] = max(a.until[user], until)
}

func (a *sanctionedAccounts) has(user domain.ID, at time.Time) bool {
	a.mu.RLock()
	defer a.mu.RUnlock()
	return a.until[user] > at.UnixMilli()
}

func sanctionKey(list byte, rest []byte) []byte { return append([]byte{kindSanction, list}, rest...) }

func spaceSanctionsKey(space string) []byte {
	return sanctionKey(sanctionInSpace, []byte(space+"\x00"))
}

// endOf returns a sanction's place in the lists, which are ordered by end time.
func endOf(s *domain.Sanction) place {
	if s.Until.IsZero() {
		return place{math.MaxInt64, s.ID}
	}
	return placeOf(s.Until, s.ID)
}

// sanctionListKeys returns the keys under which a sanction is listed.
func sanctionListKeys(s *domain.Sanction) (keys [][]byte) {
	if s == nil || s.Erased {
		return nil
	}
	if s.SuspensionStale {
		keys = append(keys, endOf(s).append(sanctionKey(sanctionStale, nil)))
	}
	if !s.LiftedAt.IsZero() {
		return keys
	}
	keys = append(keys, endOf(s).append(sanctionKey(sanctionAnywhere, nil)))
	if s.Space != domain.FirstSpace {
		keys = append(keys, endOf(s).append(spaceSanctionsKey(s.Space)))
	}
	return append(keys, endOf(s).append(sanctionKey(sanctionOfAccount, s.Author[:])))
}

// sanctionNotice returns when an account is notified of a sanction, in ms, or 0.
func sanctionNotice(s *domain.Sanction) int64 {
	switch {
	case s == nil || s.Erased || s.External:
		return 0
	case !s.LiftedAt.IsZero():
		return s.LiftedAt.UnixMilli()
	case s.FromSuspension: // it has its own email and banner, and may date from before an upgrade
		return 0
	}
	return s.CreatedAt.UnixMilli()
}

func (p *Projection) sanction(id domain.ID) (*domain.Sanction, error) {
	s := new(domain.Sanction)
	if ok, err := p.read(sanctionKey(sanctionRecord, id[:]), s); !ok {
		return nil, err
	}
	return s, nil
}

// putSanction merges a sanction by its version.
func (c *change) putSanction(s *domain.Sanction) error {
	state := c.sanctions[s.ID]
	if state == nil {
		have, err := c.p.sanction(s.ID)
		if err != nil {
			return err
		}
		if c.sanctions == nil {
			c.sanctions = map[domain.ID]*sanctionState{}
		}
		state = &sanctionState{have, have}
		c.sanctions[s.ID] = state
	}
	if state.now == nil || s.Version > state.now.Version {
		state.now = s
	}
	return nil
}

func (c *change) writeSanctions(b *pebble.Batch) error {
	for id, s := range c.users {
		suspended := !s.now.Suspension.Until.IsZero()
		if suspended || (s.before != nil && !s.before.Suspension.Until.IsZero()) {
			until := appendMS(nil, s.now.Suspension.Until.UnixMilli())
			if err := setOrDelete(b, sanctionKey(sanctionSuspended, id[:]), until, suspended); err != nil {
				return err
			}
		}
	}

	for id, s := range c.sanctions {
		for _, key := range sanctionListKeys(s.before) {
			if err := b.Delete(key, nil); err != nil {
				return err
			}
		}
		for _, key := range sanctionListKeys(s.now) {
			if err := b.Set(key, nil, nil); err != nil {
				return err
			}
		}
		n := note{user: s.now.Author, class: classSanction, subject: id}
		if s.before != nil {
			n.user = s.before.Author // a tombstone has none
		}
		if err := c.updateNotice(b, n, sanctionNotice(s.before), sanctionNotice(s.now)); err != nil {
			return err
		}
		if err := b.Set(sanctionKey(sanctionRecord, id[:]), wire.Marshal(s.now), nil); err != nil {
			return err
		}

		if s.now.Active(time.Time{}) { // before the commit: a superfluous entry only costs a read
			c.p.sanctioned.add(s.now.Author, endOf(s.now).ms)
		}
	}
	return nil
}

func (p *Projection) openSanctions() error {
	return p.scan(sanctionKey(sanctionOfAccount, nil), func(k, _ []byte) error {
		p.sanctioned.add(domain.ID(k[2:]), lastPlace(k).ms)
		return nil
	})
}

// listedSanctions loads at most limit sanctions of a list, beginning after a place.
func (p *Projection) listedSanctions(list []byte, from place, limit int) (all []domain.Sanction, err error) {
	upper := prefixEnd(list)
	it, err := p.db.NewIter(&pebble.IterOptions{LowerBound: append(from.append(list), 0), UpperBound: upper})
	if err != nil {
		return nil, err
	}
	defer it.Close()

	for ok := it.First(); ok && len(all) < limit; ok = it.Next() {
		s, err := p.sanction(lastPlace(it.Key()).id)
		if err != nil {
			return nil, err
		}
		if s != nil && !s.Erased {
			all = append(all, *s)
		}
	}
	return all, it.Error()
}

// ActiveSanctions implements domain.SanctionQuery.
func (p *Projection) ActiveSanctions(_ context.Context, f domain.SanctionFilter,
	pg domain.Page) (page domain.SanctionPage, err error) {
	from := place{ms: f.At.UnixMilli() + 1}
	list := sanctionKey(sanctionAnywhere, nil)
	limit := p.pager(pg).limit
	if f.Space != "" {
		list = spaceSanctionsKey(f.Space)
	}
	last, continued, err := parseAfter(listSanctions, pg.After)
	if continued && last.newer(from) {
		from = last
	}
	if err == nil {
		page.Sanctions, err = p.listedSanctions(list, from, limit+1)
	}
	if len(page.Sanctions) > limit {
		page.Sanctions = page.Sanctions[:limit]
		page.Next = formatAfter(listSanctions, endOf(&page.Sanctions[limit-1]))
	}
	return page, domain.Wrap("query.ActiveSanctions", err)
}

// AccountSanctions implements domain.SanctionQuery.
func (p *Projection) AccountSanctions(_ context.Context, user domain.ID, at time.Time) ([]domain.Sanction, error) {
	if !p.sanctioned.has(user, at) {
		return nil, nil
	}
	all, err := p.listedSanctions(sanctionKey(sanctionOfAccount, user[:]), place{ms: at.UnixMilli() + 1}, math.MaxInt)
	return all, domain.Wrap("query.AccountSanctions", err)
}

// SanctionVersion implements domain.SanctionQuery.
func (p *Projection) SanctionVersion(_ context.Context, id domain.ID) (uint64, error) {
	s, err := p.sanction(id)
	if s == nil {
		return 0, domain.Wrap("query.SanctionVersion", err)
	}
	return s.Version, nil
}

// StaleBans returns some of the bans that are marked as SuspensionStale.
func (p *Projection) StaleBans() ([]domain.Sanction, error) {
	return p.listedSanctions(sanctionKey(sanctionStale, nil), place{}, domain.MaxLimit)
}

// SuspendedAccounts returns the accounts that are suspended at a time.
func (p *Projection) SuspendedAccounts(at time.Time) (users []domain.ID, err error) {
	err = p.scan(sanctionKey(sanctionSuspended, nil), func(k, v []byte) error {
		if readMS(v) > at.UnixMilli() {
			users = append(users, domain.ID(k[2:]))
		}
		return nil
	})
	return users, err
}

// ActiveSanctions implements domain.SanctionQuery.
func (r *Relay) ActiveSanctions(ctx context.Context, f domain.SanctionFilter,
	p domain.Page) (domain.SanctionPage, error) {
	defer r.mu.RUnlock()
	return r.acquire().ActiveSanctions(ctx, f, p)
}

// AccountSanctions implements domain.SanctionQuery.
func (r *Relay) AccountSanctions(ctx context.Context, user domain.ID, at time.Time) ([]domain.Sanction, error) {
	defer r.mu.RUnlock()
	return r.acquire().AccountSanctions(ctx, user, at)
}

// SanctionVersion implements domain.SanctionQuery.
func (r *Relay) SanctionVersion(ctx context.Context, id domain.ID) (uint64, error) {
	defer r.mu.RUnlock()
	return r.acquire().SanctionVersion(ctx, id)
}

// StaleBans is [Projection.StaleBans].
func (r *Relay) StaleBans() ([]domain.Sanction, error) {
	defer r.mu.RUnlock()
	return r.acquire().StaleBans()
}

// SuspendedAccounts is [Projection.SuspendedAccounts].
func (r *Relay) SuspendedAccounts(at time.Time) ([]domain.ID, error) {
	defer r.mu.RUnlock()
	return r.acquire().SuspendedAccounts(at)
}
