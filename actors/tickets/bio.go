package tickets

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

type syncBioCommand struct {
	domain.Meta `cbor:"1,keyasint"`
	Ticket      domain.ID        `cbor:"2,keyasint"`
	Author      domain.Author    `cbor:"3,keyasint"`
	Review      domain.BioReview `cbor:"4,keyasint,omitzero"`
}

// SyncBio opens a ticket if the user's held bio waits for it, and closes it if they have replaced that bio. It can be
// repeated. The result is zero if the ticket was never opened.
func (c Client) SyncBio(ctx context.Context, ticket domain.ID, u *domain.User) (domain.Ticket, error) {
	cmd := &syncBioCommand{Ticket: ticket, Author: domain.Author{ID: u.ID, Name: u.Name}, Review: u.BioReview}
	t, _, err := system.Command[domain.Ticket](ctx, c.sys, Name, ticket.Slot(), opSyncBio, cmd)
	return t, err
}

func syncBio(tx *shard.Tx, c *syncBioCommand) (t domain.Ticket, err error) {
	exists := tx.Get(key(c.Ticket), &t)
	current := c.Review.Ticket == c.Ticket
	switch {
	case !current && t.State == domain.TicketOpen && !t.Crisis(): // in a crisis, the author still needs a moderator
		closeObsolete(tx, &t, domain.OutcomeSuperseded, "A newer version took its place.")
	case current && !exists && c.Review.Pending != "":
		t = domain.Ticket{
			ID:        c.Ticket,
			Kind:      domain.TicketHeld,
			State:     domain.TicketOpen,
			Item:      domain.KindBio,
			Author:    c.Author.ID,
			Opener:    c.Author.ID,
			Text:      c.Review.Pending,
			CreatedAt: tx.At(),
		}
		appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, By: c.Author, Text: t.Text})
		appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryNote, Text: c.Review.Reason})
		if c.Review.Crisis {
			setRank(tx, &t, domain.TicketRank{Priority: domain.PriorityUrgent, Cause: domain.CauseCrisis})
		}
		put(tx, &t)
		tx.Put(aboutKey(tx, &t), t.ID)
		tx.Emit(&domain.TicketOpened{Ticket: t})
	}
	return t, nil
}
