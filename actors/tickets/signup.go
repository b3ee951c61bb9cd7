package tickets

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

// OpenSignUp opens the ticket about a user's sign-up unless it exists, and returns it.
func (c Client) OpenSignUp(ctx context.Context, u *domain.User) (domain.Ticket, error) {
	cmd := &domain.OpenTicket{ID: u.SignUpReview.Ticket, By: domain.Principal{ID: u.ID, Name: u.Name},
		Text: u.SignUpReview.Message}
	t, _, err := system.Command[domain.Ticket](ctx, c.sys, Name, cmd.ID.Slot(), opOpenSignUp, cmd)
	return t, err
}

func openSignUp(tx *shard.Tx, c *domain.OpenTicket) (t domain.Ticket, err error) {
	if tx.Get(key(c.ID), &t) {
		return t, nil
	}
	t = domain.Ticket{ID: c.ID, Kind: domain.TicketHeld, State: domain.TicketOpen, Item: domain.KindSignUp,
		Author: c.By.ID, Opener: c.By.ID, Text: c.Text, CreatedAt: tx.At()}
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, By: author(c.By), Text: t.Text})
	put(tx, &t)
	tx.Put(aboutKey(&t), t.ID)
	tx.Emit(&domain.TicketOpened{Ticket: t})
	return t, nil
}
