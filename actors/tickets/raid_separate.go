package tickets

import (
	"context"
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
	"ticketing/runtime/system"
)

type separateCopy struct {
	domain.Meta `cbor:"1,keyasint"`
	By          domain.Principal `cbor:"2,keyasint"`
	Ticket      domain.ID        `cbor:"3,keyasint"`
	Subject     domain.ID        `cbor:"4,keyasint"`
}

// SeparateCopy takes one copy out of an open raid ticket. The copy stays held, and gets a ticket of its own.
func (c Client) SeparateCopy(ctx context.Context, m domain.Meta, by domain.Principal, ticket, subject domain.ID) (
	domain.TicketChange, error) {
	r, pos, err := system.Command[domain.TicketChange](ctx, c.sys, Name, ticket.Slot(), opSeparateCopy,
		&separateCopy{m, by, ticket, subject})
	r.Position = pos
	return r, err
}

func (s *service) separateCopy(tx *shard.Tx, c *separateCopy) (domain.TicketChange, error) {
	t, err := findUndecided(tx, c.Ticket, c.By)
	if err != nil {
		return domain.TicketChange{}, err
	}

	copies := slices.DeleteFunc(raidCopies(&tx.View, t.ID, domain.MaxRaidCopies),
		func(one domain.RaidCopy) bool { return one.Subject != c.Subject })
	if len(copies) == 0 {
		return domain.TicketChange{}, domain.Errorf(domain.Conflict, "This copy is no longer part of the spam wave.")
	}

	for i := range copies {
		removeCopy(tx, &t, &copies[i])
	}

	tx.Emit(&domain.RaidChanged{
		Ticket:  t.ID,
		Moved:   t.Moved,
		Space:   t.Space,
		Copies:  copies,
		Outcome: domain.OutcomeSuperseded,
	})
	return domain.TicketChange{Ticket: t}, nil
}
