package query

import (
	"context"

	"github.com/cockroachdb/pebble/v2"

	"ticketing/domain"
	"ticketing/runtime/wire"
)

// kindMutes maps user(16) → the accounts that the user has muted (CBOR).
const kindMutes = 'k'

// writeMutes stores the changed lists, and deletes those of deleted accounts: a snapshot has no event for such a list.
func (c *change) writeMutes(b *pebble.Batch) error {
	for id, s := range c.users {
		if s.now.Removed {
			c.mutes = append(c.mutes, &domain.MutesChanged{User: id})
		}
	}
	for _, list := range c.mutes {
		if err := setOrDelete(b, idKey(kindMutes, list.User), wire.Marshal(list.Mutes), len(list.Mutes) > 0); err != nil {
			return err
		}
	}
	return nil
}

func (p *Projection) mutes(user domain.ID) (muted domain.Mutes, err error) {
	_, err = p.read(idKey(kindMutes, user), &muted)
	return muted, err
}

// Mutes implements domain.ProfileQuery.
func (p *Projection) Mutes(_ context.Context, user domain.ID) (domain.Mutes, error) {
	muted, err := p.mutes(user)
	return muted, domain.Wrap("query.Mutes", err)
}

// Mutes implements domain.ProfileQuery.
func (r *Relay) Mutes(ctx context.Context, user domain.ID) (domain.Mutes, error) {
	defer r.mu.RUnlock()
	return r.acquire().Mutes(ctx, user)
}
