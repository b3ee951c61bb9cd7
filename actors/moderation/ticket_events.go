package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// ticketOpened runs for every new ticket. It announces a user's report or appeal, counts and evaluates the report, and
// records a legal notice or an appeal against a sanction. If the content was deleted meanwhile, it has the ticket
// closed instead.
func (s *service) ticketOpened(tx *shard.Tx, _ *domain.Event, e *domain.TicketOpened) error {
	if e.Ticket.Late { // the content is already removed
		return nil
	}

	// A ticket that this log has caused is closed by the event of a later deletion, which follows in the same log.
	if ours := e.Ticket.Automatic || e.Ticket.Kind == domain.TicketHeld; !ours && closeIfWithdrawn(tx, &e.Ticket) {
		return nil
	}
	if !e.Ticket.Sanction.IsZero() {
		sanctionAppealed(tx, &e.Ticket)
	}
	if e.Ticket.Automatic || e.Ticket.Notices > 0 { // nobody has reported it
		trackReports(tx, &e.Ticket)
		return nil
	}

	emitDisputed(tx, &e.Ticket)
	if e.Ticket.Kind != domain.TicketReport {
		return nil
	}
	return s.handleReport(tx, &e.Ticket)
}

// ticketChanged handles a change to a ticket. A further report is announced and evaluated, and any other change only
// updates the item's storedReports. If the content was deleted meanwhile, it has the ticket closed instead.
func (s *service) ticketChanged(tx *shard.Tx, _ *domain.Event, e *domain.TicketChanged) error {
	if closeIfWithdrawn(tx, &e.Ticket) {
		return nil
	}
	if !e.Reported {
		trackReports(tx, &e.Ticket)
		return nil
	}
	emitDisputed(tx, &e.Ticket)
	return s.handleReport(tx, &e.Ticket)
}

// ticketDecided handles a ticket that a moderator has decided or reopened. It undoes the ticket's previous decisions,
// records the new outcome, and updates the samples, strikes, edits and reports that depend on it. A ticket about a
// sanction or a rule's surge updates that sanction or the rule's fallback to holding.
func (s *service) ticketDecided(tx *shard.Tx, _ *domain.Event, e *domain.TicketDecided) error {
	t := &e.Ticket
	if !t.Sanction.IsZero() {
		sanctionAppealed(tx, t)
	}
	snoozeFallbacks(tx, t)
	if t.Subject.IsZero() || !advanceTicketVersion(tx, t) {
		return nil
	}

	undoTicketDecisions(tx, t)
	t = withDecidedRevision(tx, t)
	recordTicketOutcome(tx, t)
	s.sampleTicket(tx, t)
	s.reviewStrikes(tx, t)
	holdEditsAfterRemoval(tx, t.Author, t.Subject)
	trackReports(tx, t)
	requeueUndecided(tx, t)
	withdrawUnpublished(tx, t.Author, t.Subject, t.ID)
	closeIfWithdrawn(tx, t)
	return nil
}

// emitDisputed announces a report or an appeal in the moderation log, so that consumers receive it after the decision
// that it disputes. It ignores other kinds of ticket, and tickets that are not about an item.
func emitDisputed(tx *shard.Tx, t *domain.Ticket) {
	dispute := t.Kind == domain.TicketReport || t.Kind == domain.TicketAppeal
	if dispute && !t.Subject.IsZero() {
		tx.Emit(&domain.Disputed{
			Kind:    t.Kind,
			Ticket:  t.ID,
			Item:    t.Item,
			Subject: t.Subject,
			Rev:     t.Rev,
			Author:  t.Author,
			Post:    t.Post,
			Space:   t.Space,
			Text:    t.Outside,
		})
	}
}

// closeIfWithdrawn reports whether t is an open ticket, other than a raid's, about a deleted post or comment. If so, it
// emits Withdrawn again, on which the tickets service closes t. The event has no revision, so webhooks are not told of
// the deletion twice.
func closeIfWithdrawn(tx *shard.Tx, t *domain.Ticket) bool {
	if t.State != domain.TicketOpen || (t.Item != domain.KindPost && t.Item != domain.KindComment) || t.Raid != nil {
		return false
	}
	e, _ := firstEvidence(&tx.View, &domain.Decision{Author: t.Author, Subject: t.Subject, Rev: t.Rev})
	deleted := e.Gone && !hasLaterEvidence(tx, t.Author, t.Subject, t.Rev)
	if deleted {
		tx.Emit(&domain.Withdrawn{Kind: t.Item, Subject: t.Subject, Author: t.Author})
	}
	return deleted
}

// advanceTicketVersion stores a ticket's version, t.Moved. It reports false if a newer version is already stored, which
// happens when a dead letter is redelivered.
func advanceTicketVersion(tx *shard.Tx, t *domain.Ticket) bool {
	var known uint64
	k := shard.KeyOf(tableTicket, t.ID)
	if tx.Get(k, &known) && known > t.Moved {
		return false
	}
	tx.Put(k, t.Moved)
	return true
}
