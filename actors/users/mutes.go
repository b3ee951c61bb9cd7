package users

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// tableMutes maps user ID → domain.MutesChanged.
const tableMutes = 'M'

func mutesKey(user domain.ID) shard.Key { return shard.KeyOf(tableMutes, user) }

func (s *service) setMute(tx *shard.Tx, c *domain.SetMute) (struct{}, error) {
	list := domain.MutesChanged{User: c.User}
	tx.Get(mutesKey(c.User), &list)
	switch _, err := activeAccount(&tx.View, c.User); {
	case err != nil || list.Mutes.Has(c.Target) == c.Muted:
		return struct{}{}, err
	case !c.Muted:
		list.Mutes = slices.DeleteFunc(list.Mutes, func(id domain.ID) bool { return id == c.Target })
	case c.Target == c.User:
		return struct{}{}, domain.Errorf(domain.Conflict, "You cannot ignore yourself.")
	case len(list.Mutes) >= domain.MaxMutes:
		return struct{}{}, domain.Errorf(domain.Conflict, "You can ignore at most %d users. Stop ignoring one first.",
			domain.MaxMutes)
	default:
		list.Mutes = append(list.Mutes, c.Target)
	}

	tx.Put(mutesKey(c.User), &list)
	tx.Emit(&list)
	return struct{}{}, nil
}

// eraseMutes deletes the list of a deleted account.
func eraseMutes(tx *shard.Tx, user domain.ID) {
	if tx.Has(mutesKey(user)) {
		tx.Delete(mutesKey(user))
		tx.Emit(&domain.MutesChanged{User: user})
	}
}

func exportMutes(decode func(any), emit func(domain.EventData) error) error {
	var list domain.MutesChanged
	decode(&list)
	return emit(&list)
}

// SetMute implements domain.ProfileService.
func (c Client) SetMute(ctx context.Context, cmd domain.SetMute) (domain.Position, error) {
	_, pos, err := system.Command[struct{}](ctx, c.sys, Name, cmd.User.Slot(), opSetMute, &cmd)
	return pos, err
}
