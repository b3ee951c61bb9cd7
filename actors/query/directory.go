package query

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// card is what a search for people looks at.
type card struct {
	at          place
	name, email string // folded
	roles       domain.Roles
	suspended   time.Time // until then
	removed     bool
}

func cardOf(u *domain.User) card {
	return card{placeOf(u.CreatedAt, u.ID), foldName(u.Name), u.Email, u.Roles, u.Suspension.Until, u.Removed}
}

// directory holds the cards of all accounts, some 200 bytes each, from the first search on: to read the accounts
// themselves takes a hundred times as long.
type directory struct {
	loading sync.Mutex // held before mu
	mu      sync.RWMutex
	number  map[domain.ID]int // of a card; nil: nobody has searched yet
	cards   []card
	staff   []int  // numbers of the cards of moderators and operators, in order: every new name is compared with theirs
	missed  []card // written while the stored ones are read
	reads   bool
}

// put files an account that has changed.
func (d *directory) put(u *domain.User) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.number != nil {
		d.file(cardOf(u))
	} else if d.reads {
		d.missed = append(d.missed, cardOf(u))
	}
}

// file is held: mu.
func (d *directory) file(c card) {
	i, known := d.number[c.at.id]
	if !known {
		i, d.cards = len(d.cards), append(d.cards, card{})
		d.number[c.at.id] = i
	}
	d.cards[i] = c
	switch at, was := slices.BinarySearch(d.staff, i); {
	case c.roles.Moderates() && !was:
		d.staff = slices.Insert(d.staff, at, i)
	case !c.roles.Moderates() && was:
		d.staff = slices.Delete(d.staff, at, at+1)
	}
}

// open reads the stored accounts, if nobody has. Changes do not wait for it.
func (d *directory) open(ctx context.Context, db *pebble.DB) error {
	d.loading.Lock()
	defer d.loading.Unlock()
	d.mu.Lock()
	ready := d.number != nil
	d.reads = !ready
	d.mu.Unlock()
	if ready {
		return nil
	}

	stored, err := readCards(ctx, db)
	d.mu.Lock()
	defer d.mu.Unlock()
	if err == nil {
		slices.SortFunc(stored, func(a, b card) int { return a.at.compare(b.at) })
		d.number = make(map[domain.ID]int, len(stored))
		for _, c := range append(stored, d.missed...) {
			d.file(c)
		}
	}

	d.reads = false
	d.missed = nil
	return err
}

func readCards(ctx context.Context, db *pebble.DB) (cards []card, err error) {
	it, err := db.NewIter(&pebble.IterOptions{LowerBound: []byte{kindUser}, UpperBound: []byte{kindUser + 1}})
	if err != nil {
		return nil, err
	}
	defer it.Close()

	for n, ok := 1, it.First(); ok; n, ok = n+1, it.Next() {
		if n%4096 == 0 && ctx.Err() != nil {
			return nil, domain.Errorf(domain.Unavailable, "Accounts are still loading. Try again in a moment.")
		}
		var u domain.User
		if err := wire.Unmarshal(it.Value(), &u); err != nil {
			return nil, err
		}
		cards = append(cards, cardOf(&u))
	}
	return cards, it.Error()
}

// find returns the newest cards that a filter selects, behind a place if there is one.
func (d *directory) find(f *domain.PeopleFilter, before *place, most int) []place {
	d.mu.RLock()
	defer d.mu.RUnlock()
	l := newest{most: most}
	look := func(c *card) {
		if (before == nil || before.newer(c.at)) && l.takes(c.at) && isWanted(f, c) {
			l.add(c.at)
		}
	}
	if f.Role != 0 && f.Role&^(domain.RoleModerator|domain.RoleOperator) == 0 {
		for _, i := range slices.Backward(d.staff) {
			look(&d.cards[i])
		}
		return l.places
	}

	for i := len(d.cards) - 1; i >= 0; i-- { // most of the newest are at the end
		look(&d.cards[i])
	}
	return l.places
}
