package query

import (
	"context"
	"errors"

	"ticketing/domain"
)

// deletedAuthors returns a directory of the deleted accounts that still have posts or comments. The main directory
// omits deleted accounts to save memory, so this one is built for each request, with one seek for each author.
func (p *Projection) deletedAuthors(ctx context.Context) (_ *directory, err error) {
	it, err := p.iterate([]byte{kindOwn})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, it.Close()) }()

	d := &directory{indexByID: map[domain.ID]int{}}
	var author domain.ID
	for ok := it.First(); ok; ok = it.SeekGE(prefixEnd(idKey(kindOwn, author))) {
		if ctx.Err() != nil {
			return nil, domain.Errorf(domain.Unavailable, "Accounts are still loading. Try again in a moment.")
		}
		author = domain.ID(it.Key()[1:])
		if p.people.exists(author) {
			continue
		}

		var u domain.User
		if _, err := p.read(idKey(kindUser, author), &u); err != nil {
			return nil, err
		}
		if u.Removed {
			d.indexByID[author] = len(d.entries)
			d.entries = append(d.entries, directoryEntryOf(&u))
		}
	}
	return d, nil
}

// exists reports whether the directory has an account that is not deleted.
func (d *directory) exists(account domain.ID) bool {
	d.mu.RLock()
	defer d.mu.RUnlock()
	i, known := d.indexByID[account]
	return known && !d.entries[i].removed
}
