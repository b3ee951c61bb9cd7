package moderation

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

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
	number := uint16(1) // 0 is reserved for the rules, whose decision may still arrive
	overruled := false
	tx.Scan(revisionPrefix(d.Author, d.Subject, d.Rev), func(k shard.Key, decode func(any)) bool {
		var one domain.Decision
		decode(&one)
		dropModelRequest(tx, one.ID)
		number = numberOf(k) + 1 // not a count, because an undo leaves a gap
		overruled = one.Prevails() && one.At.After(d.At)
		notePublished(tx, d, &one)
		noteRestorable(tx, d, &one)
		return true
	})
	if overruled {
		return false
	}

	d.ID = decisionID(d.Author.Slot(), d.Subject, d.Rev, number, d.At)
	key := decisionKey(d.Author, d.Subject, d.Rev, number)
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
