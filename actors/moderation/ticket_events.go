package moderation

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// ticketOpened handles an appeal, or the first report of an item.
func (s *service) ticketOpened(tx *shard.Tx, _ *domain.Event, e *domain.TicketOpened) error {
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

// ticketChanged handles further reports.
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

// ticketDecided turns a person's verdict into a decision like any other, which travels to the item, and forgets what
// the same ticket had decided before. Who rejects a report takes away what everybody sees. Which text that is by now
// only the item knows, so the verdict is about all of them that were approved since; what is written after it waits for
// a person.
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

// emitDisputed tells of a report or an appeal. Whoever follows moderation hears of it behind the decision that it is about.
func emitDisputed(tx *shard.Tx, t *domain.Ticket) {
	about := t.Kind == domain.TicketReport || t.Kind == domain.TicketAppeal
	if about && !t.Subject.IsZero() && tx.Format() >= domain.WebhookFormat {
		tx.Emit(&domain.Disputed{Kind: t.Kind, Ticket: t.ID, Item: t.Item, Subject: t.Subject, Rev: t.Rev,
			Author: t.Author, Post: t.Post, Space: t.Space, Text: t.Outside})
	}
}

// closeIfWithdrawn closes a ticket that was opened or reopened after its post or comment was deleted, and reports
// whether it did. The event has no revision, so webhooks are not told of the deletion again.
func closeIfWithdrawn(tx *shard.Tx, t *domain.Ticket) bool {
	if t.State != domain.TicketOpen || (t.Item != domain.KindPost && t.Item != domain.KindComment) || t.Raid != nil {
		return false
	}
	e, _ := firstEvidence(&tx.View, &domain.Decision{Author: t.Author, Subject: t.Subject, Rev: t.Rev})
	if e.Gone {
		tx.Emit(&domain.Withdrawn{Kind: t.Item, Subject: t.Subject, Author: t.Author})
	}
	return e.Gone
}

// advanceTicketVersion remembers how often a ticket has changed, and reports whether nothing newer is known: an event that could not be
// taken may come again later.
func advanceTicketVersion(tx *shard.Tx, t *domain.Ticket) bool {
	var known uint64
	k := shard.KeyOf(tableTicket, t.ID)
	if tx.Get(k, &known) && known > t.Moved {
		return false
	}
	tx.Put(k, t.Moved)
	return true
}
