package users

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

func changePicture(tx *shard.Tx, c *domain.ChangePicture) (domain.PictureChange, error) {
	a, err := pictureOwner(tx, c)
	if err != nil {
		return domain.PictureChange{}, err
	}

	u := &a.User
	before := a.User
	switch c.Action {
	case domain.PictureSet, domain.PictureApprove:
		u.Picture = c.Upload
		u.PendingPicture = domain.PendingPicture{}
		u.PictureRefused = false
	case domain.PictureSubmit:
		u.PendingPicture = domain.PendingPicture{Upload: c.Upload, Ticket: c.Ticket}
	case domain.PictureReject:
		u.PendingPicture = domain.PendingPicture{}
		u.PictureRefused = true
	case domain.PictureRemove:
		u.Picture = domain.ID{}
		u.PendingPicture = domain.PendingPicture{}
		if c.By.ID != c.User && *u != before {
			u.PictureRefused = true
			logAccountAction(tx, c.User, c.By, domain.AccountEntry{Act: domain.ActPicture})
			noteRemoval(tx, u, domain.DetailPicture, c.Grounds)
		}
	default:
		return domain.PictureChange{}, domain.Errorf(domain.Invalid, "Unknown profile picture action.")
	}

	if *u != before {
		save(tx, &a)
	}
	return describePictureChange(&before, u), nil
}

// pictureOwner returns the account if the principal may take the action on it.
func pictureOwner(tx *shard.Tx, c *domain.ChangePicture) (account, error) {
	own := c.By.ID == c.User
	decides := c.Action == domain.PictureApprove || c.Action == domain.PictureReject
	switch {
	case own && !decides:
		return activeAccount(&tx.View, c.User)
	case !decides && c.Action != domain.PictureRemove:
		return account{}, domain.Errorf(domain.Forbidden, "You can remove another user's picture, but not change it.")
	}

	a, err := accountToModerate(tx, c.By, c.User)
	if err == nil && decides && (c.Upload.IsZero() || a.User.PendingPicture.Upload != c.Upload) {
		err = domain.Errorf(domain.Conflict, "This picture is no longer waiting for review.")
	}
	return a, err
}

func describePictureChange(before, now *domain.User) domain.PictureChange {
	change := domain.PictureChange{User: *now}
	for _, upload := range []domain.ID{before.Picture, before.PendingPicture.Upload} {
		if !upload.IsZero() && upload != now.Picture && upload != now.PendingPicture.Upload {
			change.Discarded = append(change.Discarded, upload)
		}
	}
	if before.PendingPicture.Ticket != now.PendingPicture.Ticket {
		change.Settled = before.PendingPicture.Ticket
	}
	return change
}

// ChangePicture implements domain.ProfileService.
func (c Client) ChangePicture(ctx context.Context,
	cmd domain.ChangePicture) (domain.PictureChange, domain.Position, error) {
	return system.Command[domain.PictureChange](ctx, c.sys, Name, cmd.User.Slot(), opChangePicture, &cmd)
}
