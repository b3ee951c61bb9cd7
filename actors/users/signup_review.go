package users

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// applyApplication records how a new account has entered the site.
func applyApplication(u *domain.User, a domain.Application) {
	u.Challenge = a.Challenge
	if a.NeedsApproval {
		u.SignUpReview = domain.SignUpReview{
			State:   domain.ApprovalPending,
			Message: a.Message,
			Ticket:  domain.NewID(u.ID.Slot(), u.CreatedAt, domain.Hash64([]byte("sign-up"), u.ID[:])),
		}
	}
}

func applySignUpTicket(tx *shard.Tx, c *accountTicket) (done struct{}, err error) {
	t := &c.Ticket
	a, err := find(&tx.View, t.Author)
	review := &a.User.SignUpReview
	if err != nil || t.ID != review.Ticket || t.Moved <= review.Applied {
		return done, err
	}
	*review = domain.SignUpReview{Ticket: t.ID, State: t.Approval(), Applied: t.Moved}
	save(tx, &a)
	return done, nil
}

// ApplySignUpTicket makes an account reflect the ticket about its sign-up. A repeated or outdated state has no effect.
func (c Client) ApplySignUpTicket(ctx context.Context, t domain.Ticket) error {
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, t.Author.Slot(), opApplySignUpTicket,
		&accountTicket{Ticket: t})
	return err
}
