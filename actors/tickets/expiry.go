package tickets

import (
	"context"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

type expiryRequest struct {
	domain.Meta `cbor:"1,keyasint"`
	Author      domain.ID `cbor:"2,keyasint"`
	Subject     domain.ID `cbor:"3,keyasint,omitzero"` // zero for the account itself
}

// routine reports whether a ticket records only a hold or a moderator's decision, and nobody has taken it further.
func routine(t *domain.Ticket) bool {
	attended := t.Notes > 0 || !t.EscalatedAt.IsZero()
	return (t.Kind == domain.TicketHeld || t.Removal()) && !attended && !t.Crisis()
}

// expiringTickets returns the tickets that expire with an item, or reports that a ticket spares the item or account.
// It reads the author's whole slot, because the times in IDs may come from a wrong clock.
func expiringTickets(v *shard.View, r *expiryRequest) (expiring []domain.Ticket, spared bool) {
	v.Scan(shard.KeyAt(tableTicket, r.Author.Slot()), func(_ shard.Key, decode func(any)) bool {
		var t domain.Ticket
		decode(&t)
		switch {
		case t.Author != r.Author:
		case r.Subject.IsZero():
			spared = true
		case t.Subject.IsZero(): // a legal notice, a report of the profile or an appeal against a ban may concern any item
			spared = !routine(&t)
		case t.Subject == r.Subject:
			spared = !routine(&t) || t.Outcome == domain.OutcomeApprove
			expiring = append(expiring, t)
		}
		return !spared
	})
	return expiring, spared
}

func spares(v *shard.View, r *expiryRequest) (bool, error) {
	if _, spared := expiringTickets(v, r); spared || !r.Subject.IsZero() {
		return spared, nil
	}
	notes, err := authorNotes(v, &noteFilter{Slot: r.Author.Slot(), Author: r.Author})
	return len(notes) > 0, err
}

func expire(tx *shard.Tx, r *expiryRequest) (done struct{}, _ error) {
	expiring, spared := expiringTickets(&tx.View, r)
	if spared {
		return done, nil
	}
	for i := range expiring {
		eraseTicket(tx, &expiring[i])
	}
	return done, nil
}

// Spares reports whether a ticket exempts an item from spam retention. With a zero subject, it reports whether there is
// any ticket or note about the author.
func (c Client) Spares(ctx context.Context, author, subject domain.ID) (bool, error) {
	return system.Query[bool](ctx, c.sys, Name, author.Slot(), opSpares, &expiryRequest{Author: author, Subject: subject})
}

// Expire erases the tickets about an expired item, unless one of them spares it by now. It can be repeated.
func (c Client) Expire(ctx context.Context, author, subject domain.ID) error {
	cmd := &expiryRequest{Author: author, Subject: subject}
	_, _, err := system.Command[struct{}](ctx, c.sys, Name, author.Slot(), opExpire, cmd)
	return err
}
