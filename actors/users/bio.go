package users

import (
	"cmp"
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const opSetBio = 640

func setBio(tx *shard.Tx, c *domain.SetBio) (domain.User, error) {
	err := cmp.Or(domain.NeedsFormat(tx.Format(), domain.Format7), domain.CheckBio(c.Bio))
	var a account
	switch {
	case err != nil:
	case c.By.ID == c.User:
		a, err = member(&tx.View, c.User)
	case c.Bio != "":
		err = domain.Errorf(domain.Forbidden, "You can remove another user's bio, but not change it.")
	default:
		a, err = managed(tx, c.By, c.User)
	}
	if err != nil {
		return domain.User{}, err
	}
	if a.User.Bio != c.Bio {
		a.User.Bio = c.Bio
		save(tx, &a)
	}
	return a.User, nil
}

// SetBio implements domain.BioService.
func (c Client) SetBio(ctx context.Context, cmd domain.SetBio) (domain.User, domain.Position, error) {
	return system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opSetBio, &cmd)
}
