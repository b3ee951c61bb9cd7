package users

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableNotices holds up to when a user has read their notices: user id → time.
const tableNotices = 'n'

func noticesKey(user domain.ID) shard.Key { return shard.KeyOf(tableNotices, user) }

// readNotices moves the mark up to which a user has read their notices, never back, and never into the future: what is
// still to come is not read.
func (s *service) readNotices(tx *shard.Tx, c *domain.ReadNotices) (struct{}, error) {
	if _, err := find(&tx.View, c.User); err != nil {
		return struct{}{}, err
	}
	upTo := c.UpTo
	if upTo.After(tx.At()) {
		upTo = tx.At()
	}
	var have time.Time
	if tx.Get(noticesKey(c.User), &have) && !upTo.After(have) {
		return struct{}{}, nil
	}
	tx.Put(noticesKey(c.User), upTo)
	tx.Emit(&domain.NoticesRead{User: c.User, UpTo: upTo})
	return struct{}{}, nil
}

// exportNotices emits a user's mark.
func exportNotices(k shard.Key, decode func(any), emit func(domain.EventData) error) error {
	e := domain.NoticesRead{User: domain.ID(k[3:])}
	decode(&e.UpTo)
	return emit(&e)
}

// ReadNotices implements domain.UserService.
func (c Client) ReadNotices(ctx context.Context, cmd domain.ReadNotices) (domain.Position, error) {
	_, pos, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opReadNotices, &cmd)
	return pos, err
}
