package query

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// A directoryEntry holds the fields of an account that the user search needs.
type directoryEntry struct {
	at          place
	name, email string // folded
	handle      string // in lower case
	roles       domain.Roles
	suspended   time.Time // end of the suspension
	removed     bool
	activity    cachedActivity
}

func directoryEntryOf(u *domain.User) directoryEntry {
	return directoryEntry{
		at:        placeOf(u.CreatedAt, u.ID),
		name:      foldName(u.Name),
		email:     u.Email,
		handle:    strings.ToLower(u.Handle),
		roles:     u.Roles,
		suspended: u.Suspension.Until,
		removed:   u.Removed,
	}
}

// directory is an in-memory index of all accounts, with about 260 bytes for each. The first search loads it. Scanning
// the stored accounts instead takes about 100 times as long.
type directory struct {
	loading   sync.Mutex // acquired before mu
	mu        sync.RWMutex
	indexByID map[domain.ID]int // index into entries; nil until the directory is loaded
	entries   []directoryEntry
	// staff holds the sorted indexes of moderators and operators. Every new name is compared with theirs.
	staff    []int
	missed   []directoryEntry // updates that arrived during loading
	scanning bool
}

// put records a new or changed account.
func (d *directory) put(u *domain.User) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.indexByID != nil {
		d.upsert(directoryEntryOf(u))
	} else if d.scanning {
		d.missed = append(d.missed, directoryEntryOf(u))
	}
}

// upsert adds or replaces an entry. The caller holds mu.
func (d *directory) upsert(c directoryEntry) {
	i, known := d.indexByID[c.at.id]
	if !known && c.removed && c.suspended.IsZero() { // no filter matches it
		return
	}
	if !known {
		i = len(d.entries)
		d.entries = append(d.entries, directoryEntry{})
		d.indexByID[c.at.id] = i
	}
	c.activity = d.entries[i].activity
	d.entries[i] = c
	switch at, was := slices.BinarySearch(d.staff, i); {
	case c.roles.Moderates() && !was:
		d.staff = slices.Insert(d.staff, at, i)
	case !c.roles.Moderates() && was:
		d.staff = slices.Delete(d.staff, at, at+1)
	}
}

// open loads the stored accounts on first use. Loading does not block the writer.
func (d *directory) open(ctx context.Context, db database) error {
	d.loading.Lock()
	defer d.loading.Unlock()
	d.mu.Lock()
	ready := d.indexByID != nil
	d.scanning = !ready
	d.mu.Unlock()
	if ready {
		return nil
	}

	stored, err := readDirectoryEntries(ctx, db)
	d.mu.Lock()
	defer d.mu.Unlock()
	if err == nil {
		slices.SortFunc(stored, func(a, b directoryEntry) int { return a.at.compare(b.at) })
		d.indexByID = make(map[domain.ID]int, len(stored))
		for _, c := range append(stored, d.missed...) {
			d.upsert(c)
		}
	}

	d.scanning = false
	d.missed = nil
	return err
}

func readDirectoryEntries(ctx context.Context, db database) (cards []directoryEntry, err error) {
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
		cards = append(cards, directoryEntryOf(&u))
	}
	return cards, it.Error()
}

// find returns the places of the first accounts that match the filter, in its order. If before is not nil, the list
// continues after that place.
func (d *directory) find(f *domain.PeopleFilter, before *place, most int) []place {
	d.mu.RLock()
	defer d.mu.RUnlock()
	l := newestPlaces{most: most}
	look := func(c *directoryEntry) {
		at := c.placeIn(f.Order)
		if (before == nil || before.newer(at)) && l.takes(at) && matchesPeopleFilter(f, c) {
			l.add(at)
		}
	}
	if f.Role != 0 && f.Role&^(domain.RoleModerator|domain.RoleOperator) == 0 {
		for _, i := range slices.Backward(d.staff) {
			look(&d.entries[i])
		}
		return l.places
	}

	for i := len(d.entries) - 1; i >= 0; i-- { // new accounts are usually at the end
		look(&d.entries[i])
	}
	return l.places
}
