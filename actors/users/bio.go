package users

import (
	"bytes"
	"context"
	"slices"
	"unicode"

	"ticketing/domain"
	"ticketing/internal/text/words"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// maxRemovedBios is how many removed bios an account cannot use again. The oldest is forgotten first.
const maxRemovedBios = 20

func setBio(tx *shard.Tx, c *domain.SetBio) (domain.User, error) {
	err := domain.CheckBio(c.Bio)
	var a account
	switch {
	case err != nil:
	case c.By.ID == c.User:
		a, err = activeAccount(&tx.View, c.User)
	case c.Bio != "":
		err = domain.Errorf(domain.Forbidden, "You can remove another user's bio, but not change it.")
	default:
		a, err = accountToModerate(tx, c.By, c.User)
	}

	if err != nil {
		return domain.User{}, err
	}

	u := &a.User
	switch {
	case u.Bio == c.Bio && u.BioReview.Pending == "":
		return *u, nil
	case u.Bio == c.Bio:
		u.BioReview = domain.BioReview{}
	case c.Bio != "" && slices.Contains(a.RemovedBios, bioHash(c.User, c.Bio)):
		return domain.User{}, domain.InvalidField("bio", "A moderator removed this bio. Write a different one.")
	case !c.Ticket.IsZero():
		u.BioReview = domain.BioReview{Ticket: c.Ticket, Reason: c.Reason, Pending: c.Bio, Crisis: c.Crisis}
	default:
		if c.By.ID != c.User {
			a.blockBio(u.Bio)
			logAccountAction(tx, c.User, c.By, domain.AccountEntry{Act: domain.ActBio})
			noteRemoval(tx, u, domain.DetailBio, c.Grounds)
		}
		u.Bio = c.Bio
		u.BioReview = domain.BioReview{}
		a.BioApproval = bioApproval{}
	}

	save(tx, &a)
	return *u, nil
}

func (a *account) blockBio(bio string) {
	a.RemovedBios = append(a.RemovedBios[max(0, len(a.RemovedBios)+1-maxRemovedBios):], bioHash(a.User.ID, bio))
}

// bioApproval is the decision that published the current bio. It can be undone even while a newer bio is held.
type bioApproval struct {
	Ticket   domain.ID `cbor:"1,keyasint"`
	Moved    uint64    `cbor:"2,keyasint"`
	Replaced string    `cbor:"3,keyasint,omitempty"`
}

type accountTicket struct {
	domain.Meta `cbor:"1,keyasint"`
	Ticket      domain.Ticket `cbor:"2,keyasint"`
}

func applyBioTicket(tx *shard.Tx, c *accountTicket) (done struct{}, err error) {
	t := &c.Ticket
	a, err := find(&tx.View, t.Author)
	if err != nil {
		return done, err
	}

	u := &a.User
	before := a.User
	if last := a.BioApproval; t.ID == last.Ticket && t.Moved > last.Moved && t.Outcome != domain.OutcomeApprove &&
		u.Bio == t.Text {
		u.Bio = last.Replaced
		a.BioApproval = bioApproval{}
	}
	if review := &u.BioReview; t.ID == review.Ticket && t.Moved > review.Applied {
		review.Applied = t.Moved
		review.Pending = ""
		hash := bioHash(u.ID, t.Text)
		a.RemovedBios = slices.DeleteFunc(a.RemovedBios, func(h uint64) bool { return h == hash })
		switch {
		case t.State == domain.TicketOpen:
			review.Pending = t.Text
		case t.Outcome == domain.OutcomeReject:
			a.blockBio(t.Text)
		case t.Outcome == domain.OutcomeApprove && t.ID == a.BioApproval.Ticket:
			a.BioApproval.Moved = t.Moved
		case t.Outcome == domain.OutcomeApprove:
			a.BioApproval = bioApproval{t.ID, t.Moved, u.Bio}
			u.Bio = t.Text
		}
	}
	if *u != before {
		save(tx, &a)
	}
	return done, nil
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

// SetBio implements domain.ProfileService.
func (c Client) SetBio(ctx context.Context, cmd domain.SetBio) (domain.User, domain.Position, error) {
	return system.Command[domain.User](ctx, c.sys, Name, cmd.User.Slot(), opSetBio, &cmd)
}

// ApplyBioTicket makes an account reflect the ticket about its held bio. A repeated or outdated state has no effect.
func (c Client) ApplyBioTicket(ctx context.Context, t domain.Ticket) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, t.Author.Slot(), opApplyBioTicket, &accountTicket{Ticket: t})
	return err
}
