package moderation

import (
	"encoding/binary"
	"slices"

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

// emitDisputed tells of a report or an appeal. Whoever follows moderation hears of it behind the decision that it is about.
func emitDisputed(tx *shard.Tx, t *domain.Ticket) {
	about := t.Kind == domain.TicketReport || t.Kind == domain.TicketAppeal
	if about && !t.Subject.IsZero() && tx.Format() >= domain.WebhookFormat {
		tx.Emit(&domain.Disputed{Kind: t.Kind, Ticket: t.ID, Item: t.Item, Subject: t.Subject, Rev: t.Rev,
			Author: t.Author, Post: t.Post, Space: t.Space, Text: t.Outside})
	}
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

// decisionOf returns the decision that a ticket's outcome stands for, if there is one.
func decisionOf(tx *shard.Tx, t *domain.Ticket) (d domain.Decision, ok bool) {
	d = domain.Decision{Kind: t.Item, Subject: t.Subject, Rev: t.Rev, Author: t.Author, By: t.DecidedBy,
		Ticket: t.ID, At: t.ClosedAt, Post: t.Post, Space: t.Space}
	switch t.Outcome {
	case domain.OutcomeApprove:
		last := lastDecision(&tx.View, t.Author, t.Subject, t.Rev)
		d.Status = domain.Approved
		return d, !staysUnpublished(&tx.View, &last)
	case domain.OutcomeReject:
		reject(tx, &d, t, noReason)
		return d, true
	}
	return d, false
}

// recordTicketOutcome turns a ticket that is decided into decisions.
func recordTicketOutcome(tx *shard.Tx, t *domain.Ticket) {
	d, ok := decisionOf(tx, t)
	if !ok {
		return
	}
	recordHumanDecision(tx, d, t.Outside)
	if t.Kind != domain.TicketReport || d.Status != domain.Rejected {
		return
	}
	for _, one := range standingDecisions(tx, t.Author, t.Subject) {
		if one.Rev > t.Rev && one.Status == domain.Approved && !one.At.After(d.At) {
			d.Rev = one.Rev
			recordHumanDecision(tx, d, t.Outside)
		}
	}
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

// recordRemoval records that a moderator has removed an item without a ticket. The event creates a closed ticket, so that
// the moderator can undo the removal and another moderator decides an appeal.
func (s *service) recordRemoval(tx *shard.Tx, d *domain.Decision, r *domain.Removal) error {
	d.By = r.By.ID
	d.Ticket = r.Ticket
	reject(tx, d, &domain.Ticket{Note: r.Reason, DecidedPolicy: r.Policy}, "")
	before := standingDecisions(tx, d.Author, d.Subject)
	if appendHumanDecision(tx, d) {
		storePublishedFingerprint(tx, d, before)
		d.Told = tx.Now()
		tx.Emit(&domain.Moderated{Decision: *d, Removal: r})
		s.enforceStrikeThresholds(tx, d)
		s.sampleHuman(tx, d)
	}
	holdEditsAfterRemoval(tx, d.Author, d.Subject)
	return nil
}

// recordHumanDecision records a person's decision, and tells of it.
func recordHumanDecision(tx *shard.Tx, d domain.Decision, about *domain.OutsideText) {
	if appendHumanDecision(tx, &d) {
		announce(tx, domain.Moderated{Decision: d, Text: about})
	}
}

// appendHumanDecision appends a person's decision to the others about the revision, unless a later decision prevails. It reports
// whether it did.
func appendHumanDecision(tx *shard.Tx, d *domain.Decision) bool {
	number, late := uint16(1), false // behind the last one: where one was taken back is a gap
	key := decisionKey(d.Author, d.Subject, d.Rev, 0)
	tx.Scan(key[:len(key)-2], func(k shard.Key, decode func(any)) bool {
		var one domain.Decision
		decode(&one)
		dropModelRequest(tx, one.ID)
		number, late = numberOf(k)+1, one.Prevails() && one.At.After(d.At)
		notePublished(tx, d, &one)
		noteRestorable(tx, d, &one)
		return true
	})
	if late {
		return false
	}

	d.ID = decisionID(d.Author.Slot(), d.Subject, d.Rev, number, d.At)
	key = decisionKey(d.Author, d.Subject, d.Rev, number)
	tx.Put(key, d)
	tx.Put(humanDecisionKey(d.ID), key)
	markEarly(tx, d)
	excludeReviewer(tx, d)
	if d.Status == domain.Rejected {
		storeFingerprint(tx, d, d.Rev)
		indexStrike(tx, d)
	}
	return true
}

// undoTicketDecisions deletes what was decided by a ticket, so that what was decided before counts again, and tells the item's
// owner.
func undoTicketDecisions(tx *shard.Tx, t *domain.Ticket) {
	var taken []uint32
	scanDecisions(tx, t.Author, t.Subject, func(k shard.Key, one *domain.Decision) {
		if one.Ticket == t.ID && !staysUnpublished(&tx.View, one) {
			tx.Delete(k)
			tx.Delete(humanDecisionKey(one.ID))
			unsampleHuman(tx, one)
			taken = append(taken, one.Rev)
		}
	})
	if taken == nil {
		return
	}

	left := standingDecisions(tx, t.Author, t.Subject)
	for _, rev := range slices.Compact(taken) {
		d := domain.Decision{Kind: t.Item, Subject: t.Subject, Rev: rev, Author: t.Author,
			Status: domain.Pending, Post: t.Post, Space: t.Space} // if no rule has judged it
		if i := slices.IndexFunc(left, func(one domain.Decision) bool { return one.Rev == rev }); i >= 0 {
			d = left[i]
		}
		d.Ticket, d.At = t.ID, tx.At() // told in the ticket's name, which therefore stays open
		announce(tx, domain.Moderated{Decision: d, Undone: true, Text: t.Outside})
	}
}

// announce tells of what counts now that a person has decided, or taken that back.
func announce(tx *shard.Tx, m domain.Moderated) {
	m.Decision.Told = tx.Now()
	tx.Emit(&m)
}

// standingDecisions returns the last decision about each revision of an item.
func standingDecisions(tx *shard.Tx, author, subject domain.ID) (last []domain.Decision) {
	scanDecisions(tx, author, subject, func(_ shard.Key, one *domain.Decision) {
		if n := len(last); n > 0 && last[n-1].Rev == one.Rev {
			last = last[:n-1]
		}
		last = append(last, *one)
	})
	return last
}

// scanDecisions goes through the decisions about an item, by revision and the oldest first.
func scanDecisions(tx *shard.Tx, author, subject domain.ID, fn func(k shard.Key, one *domain.Decision)) {
	tx.Scan(shard.KeyOf(tableDecision, author, subject[:]), func(k shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		fn(k, &d)
		return true
	})
}

// numberOf is the number in a decision's key.
func numberOf(k shard.Key) uint16 { return binary.BigEndian.Uint16(k[len(k)-2:]) }

type bySubject struct {
	Author  domain.ID `cbor:"1,keyasint"`
	Subject domain.ID `cbor:"2,keyasint"`
}

func (s *service) decisions(v *shard.View, q *bySubject) ([]domain.Decision, error) {
	ds := []domain.Decision{}
	v.Scan(shard.KeyOf(tableDecision, q.Author, q.Subject[:]), func(_ shard.Key, decode func(any)) bool {
		var d domain.Decision
		decode(&d)
		ds = append(ds, d)
		return true
	})
	return ds, nil
}

// explainedDecisions is decisions with the rationales of external models.
func (s *service) explainedDecisions(v *shard.View, q *bySubject) ([]domain.Decision, error) {
	ds, err := s.decisions(v, q)
	for i := range ds {
		addRationale(v, &ds[i])
	}
	return ds, err
}
