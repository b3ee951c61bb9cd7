package query

import (
	"context"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
)

// keyInSpace scopes a key or prefix to a space. The result is the kind in upper case, the slug, a zero byte and the
// rest of the key. Keys of the default space and server-wide keys are returned unchanged.
func keyInSpace(space string, key []byte) []byte {
	if space == domain.FirstSpace {
		return key
	}
	return slices.Concat([]byte{ofSpaces(key[0])}, []byte(space), []byte{0}, key[1:])
}

func ofSpaces(kind byte) byte { return kind - 'a' + 'A' }

// ledgers returns the scopes in which a space's items are counted and listed: the whole server (""), and the space
// itself unless it is the default space.
func ledgers(space string) []string {
	both := [...]string{"", space}
	if space == domain.FirstSpace {
		return both[:1]
	}
	return both[:]
}

// totalsOf returns the change's working copy of the totals of a space, or of the server if ledger is empty.
func (c *change) totalsOf(ledger string) *totals {
	if ledger == "" {
		return &c.totals
	}
	if c.spaces[ledger] == nil {
		c.spaces[ledger] = new(c.p.spaces[ledger])
	}
	return c.spaces[ledger]
}

func (c *change) writeSpaces(b *pebble.Batch) error {
	for space, n := range c.spaces {
		if err := b.Set(keyInSpace(space, []byte{kindMeta}), n.append(nil), nil); err != nil {
			return err
		}
	}
	return nil
}

func (p *Projection) openSpaces() error {
	p.spaces = map[string]totals{}
	return p.scan([]byte{ofSpaces(kindMeta)}, func(k, v []byte) error {
		var n totals
		err := n.decode(v)
		p.spaces[string(k[1:len(k)-1])] = n
		return err
	})
}

// add adds other to t if by is 1, and subtracts it if by is ^uint64(0).
func (t *totals) add(other totals, by uint64) {
	var all []uint64
	other.fields(func(n *uint64) { all = append(all, *n) })
	t.fields(func(n *uint64) {
		*n += by * all[0]
		all = all[1:]
	})
}

// TotalsIn implements domain.QueryService.
func (p *Projection) TotalsIn(_ context.Context, spaces ...string) (domain.Totals, error) {
	sum := p.totalsIn(spaces...)
	return sum.named(), nil
}

func (p *Projection) totalsIn(spaces ...string) (sum totals) {
	p.mu.RLock()
	defer p.mu.RUnlock()
	for _, space := range spaces {
		if space != domain.FirstSpace {
			sum.add(p.spaces[space], 1)
			continue
		}
		sum.add(p.totals, 1)
		for key, other := range p.spaces {
			if !isCategoryKey(key) { // categories are part of the default space
				sum.add(other, ^uint64(0))
			}
		}
	}
	return sum
}

// SpaceOf implements domain.QueryService.
func (p *Projection) SpaceOf(post domain.ID) (space string, known bool, err error) {
	have, err := p.post(post)
	if err != nil || have == nil {
		return "", false, domain.Wrap("query.SpaceOf", err)
	}
	return have.Space, true, nil
}
