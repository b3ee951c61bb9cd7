package users

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableFollows maps a user ID to the threads that the user follows. An emptied list stays, so that a read model which
// reloads the state learns that it is empty.
const tableFollows = 'w'

type followList struct {
	Follows []domain.Follow `cbor:"1,keyasint,omitempty"`
}

func followsKey(user domain.ID) shard.Key { return shard.KeyOf(tableFollows, user) }

func (s *service) changeFollows(tx *shard.Tx, c *domain.ChangeFollows) (none struct{}, err error) {
	// Unfollowing also works for a disabled account, so that deleting a space can remove its follows.
	if _, err := activeAccount(&tx.View, c.User); err != nil && !c.Follow.IsZero() {
		return none, err
	}

	var list followList
	tx.Get(followsKey(c.User), &list)
	changed := &domain.FollowsChanged{User: c.User}
	var kept []domain.Follow
	for _, f := range list.Follows {
		if slices.Contains(c.Unfollow, f.Post) {
			changed.Removed = append(changed.Removed, f.Post)
		} else {
			kept = append(kept, f)
		}
	}

	if !c.Follow.IsZero() && !slices.ContainsFunc(kept, func(f domain.Follow) bool { return f.Post == c.Follow }) {
		if len(kept) >= domain.MaxFollows {
			return none, domain.Errorf(domain.Conflict,
				"You can follow at most %d topics, categories and sites. Unfollow one first.",
				domain.MaxFollows)
		}
		changed.Added = []domain.Follow{{Post: c.Follow, Since: tx.At(), Space: c.Space}}
	}
	if len(changed.Added)+len(changed.Removed) > 0 {
		tx.Put(followsKey(c.User), followList{append(kept, changed.Added...)})
		tx.Emit(changed)
	}
	return none, nil
}

// eraseFollows unfollows all threads of a deleted account.
func eraseFollows(tx *shard.Tx, user domain.ID) {
	if tx.Has(followsKey(user)) {
		tx.Put(followsKey(user), followList{})
		tx.Emit(&domain.FollowsChanged{User: user, Reset: true})
	}
}

func exportFollows(k shard.Key, decode func(any), emit func(domain.EventData) error) error {
	var list followList
	decode(&list)
	return emit(&domain.FollowsChanged{User: domain.ID(k[3:]), Added: list.Follows, Reset: true})
}

// ChangeFollows implements domain.NotificationService.
func (c Client) ChangeFollows(ctx context.Context, cmd domain.ChangeFollows) (domain.Position, error) {
	_, position, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opChangeFollows, &cmd)
	return position, err
}
