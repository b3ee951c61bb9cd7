package tickets

import (
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// undo reverses a decision. The ticket is reopened and claimed by the moderator who decided it. The moderation service
// reverses the effect on the item.
func (s *service) undo(tx *shard.Tx, c *domain.UndoTicket) (domain.TicketChange, error) {
	t, err := find(tx, c.ID, c.By, "reopen")
	if err == nil {
		err = checkUndo(tx, &t, c.By)
	}
	if err != nil {
		return domain.TicketChange{}, err
	}
	if t.Removal() {
		return undoRemoval(tx, &t, c.By), nil
	}

	t.State = domain.TicketOpen
	t.Outcome = ""
	t.Note = ""
	t.ClosedAt = time.Time{}
	t.DecidedBy = domain.ID{}
	t.DecidedPolicy = domain.PolicyRef{}
	t.ClaimedBy = author(c.By)
	t.ClaimedUntil = tx.At().Add(domain.TicketLease)
	if about := aboutKey(tx, &t); about != nil {
		tx.Put(about, t.ID)
	}
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryReopened, By: author(c.By), Staff: true})
	put(tx, &t)
	tx.Emit(&domain.TicketDecided{Ticket: t})
	s.raidDecided(tx, &t)
	return domain.TicketChange{Ticket: t}, nil
}

// checkUndo returns an error if the caller may not undo the ticket's decision.
func checkUndo(tx *shard.Tx, t *domain.Ticket, by domain.Principal) error {
	about := aboutKey(tx, t)
	switch {
	case t.State == domain.TicketOpen:
		return domain.CodeTicketOpen.Errorf("This ticket is still open, so there is no decision to undo.")
	case t.Caller:
		return domain.Errorf(domain.Conflict, "This decision was made in another system. Change it there.")
	case t.DecidedBy != by.ID:
		return domain.Errorf(domain.Forbidden, "Only the moderator who made this decision can undo it.")
	case !t.Undoable(by, tx.At()):
		return domain.CodeUndoTooLate.Errorf("A decision can only be undone within %d minutes.",
			domain.TicketUndo/time.Minute)
	case t.Raid != nil && t.Raid.Copies == 0:
		return domain.Errorf(domain.Conflict, noCopiesLeft)
	case appealed(tx, t):
		return domain.Errorf(domain.Conflict, "The author has appealed, so another moderator will decide.")
	case about != nil && tx.Has(about):
		return domain.Errorf(domain.Conflict, "There is a newer ticket for this content. Resolve that ticket first.")
	case t.Entries >= domain.MaxTicketEntries:
		return domain.Errorf(domain.Conflict, "This ticket has too many entries to be reopened.")
	}
	return nil
}

// appealed reports whether the author has appealed a ticket's decision. The appeal may be about a newer revision than
// the ticket.
func appealed(tx *shard.Tx, t *domain.Ticket) bool {
	return anyAppeal(tx, shard.KeyOf(tableAppeal, t.Author, t.Subject[:]),
		func(a *domain.Ticket) bool { return a.Origin == t.ID })
}
