package users

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"unicode"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

const opSetBio = 640

// maxRemovedBios is how many removed bios an account cannot use again. The oldest is forgotten first.
const maxRemovedBios = 20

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
	if a.User.Bio == c.Bio {
		return a.User, nil
	}
	if c.Bio != "" && slices.Contains(a.RemovedBios, bioHash(c.User, c.Bio)) {
		return domain.User{}, domain.InvalidField("bio", "A moderator removed this bio. Write a different one.")
	}
	if c.By.ID != c.User && tx.Format() >= domain.Format8 {
		a.RemovedBios = append(a.RemovedBios[max(0, len(a.RemovedBios)+1-maxRemovedBios):], bioHash(c.User, a.User.Bio))
		note(tx, c.User, c.By, domain.AccountEntry{Act: domain.ActBio})
		noteRemoval(tx, &a.User.Removals.Bio)
	}
	a.User.Bio = c.Bio
	save(tx, &a)
	return a.User, nil
}

// bioHash identifies a bio, ignoring case, spacing, punctuation and symbols. Symbols count if it has nothing else.
func bioHash(user domain.ID, bio string) uint64 {
	var folder words.Folder
	folded := folder.Append(nil, bio)
	letters := bytes.Join(bytes.FieldsFunc(folded, func(r rune) bool {
		return !unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark)
	}), nil)
	if len(letters) == 0 {
		letters = bytes.Join(bytes.Fields(folded), nil)
	}
	return domain.Hash64(user[:], letters)
}

// SetBio implements domain.BioService.
func (c Client) SetBio(ctx context.Context, cmd domain.SetBio) (domain.User, domain.Position, error) {
	return system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opSetBio, &cmd)
}
