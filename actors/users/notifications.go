package users

import (
	"context"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableNotices holds the time up to which each user has read their notifications: user ID → time.
const tableNotices = 'n'

func noticesKey(user domain.ID) shard.Key { return shard.KeyOf(tableNotices, user) }

// readNotices advances the time up to which a user has read their notifications. The time never moves backward, and is
// capped at the present, so that future notifications are unread.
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

// exportNotices emits the time up to which a user has read their notifications.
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
