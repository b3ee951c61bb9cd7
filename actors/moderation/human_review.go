package moderation

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// decisionOf returns the decision that a ticket's outcome stands for, if there is one.
func decisionOf(tx *shard.Tx, t *domain.Ticket) (d domain.Decision, ok bool) {
	d = domain.Decision{
		Kind:    t.Item,
		Subject: t.Subject,
		Rev:     t.Rev,
		Author:  t.Author,
		By:      t.DecidedBy,
		Ticket:  t.ID,
		At:      t.ClosedAt,
		Post:    t.Post,
		Space:   t.Space,
	}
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

// withDecidedRevision returns the ticket with the revision that its outcome applies to. A report shows the newest
// published revision. Deciding about that must not touch an earlier one that was removed, and keeping external content
// must not approve an earlier one that is held or that the rules have rejected.
func withDecidedRevision(tx *shard.Tx, t *domain.Ticket) *domain.Ticket {
	if t.Kind != domain.TicketReport || (t.Outcome != domain.OutcomeApprove && t.Outcome != domain.OutcomeReject) {
		return t
	}

	reported := lastDecision(&tx.View, t.Author, t.Subject, t.Rev)
	keepsExternal := t.Item == domain.KindText && t.Outcome == domain.OutcomeApprove
	if reported.Status == domain.Approved || (!keepsExternal && !reported.Removes()) {
		return t
	}

	for _, d := range slices.Backward(standingDecisions(tx, t.Author, t.Subject)) {
		if d.Rev <= t.Rev || d.Status != domain.Approved || decidedAfter(tx, d.At, t.ClosedAt) {
			continue
		}

		decided := *t
		decided.Rev = d.Rev
		if item, ok := loadRevision(&tx.View, t.Author, t.Subject, d.Rev); ok && item.Text.HasContent() {
			decided.Outside = item.Text.Brief()
		}
		return &decided
	}
	return t
}

// outcomeApplies reports whether a ticket's outcome may decide about its content. That of a report must leave removed
// content as it is. A bulk action that has overtaken the ticket's event does not count: see [domain.Decision.Prevails].
func outcomeApplies(tx *shard.Tx, t *domain.Ticket) bool {
	if t.Kind != domain.TicketReport {
		return true
	}

	all := slices.DeleteFunc(historyOfSubject(&tx.View, t.Author, t.Subject), func(d domain.Decision) bool {
		return d.Origin() == domain.OriginBulk && decidedAfter(tx, d.At, t.ClosedAt)
	})
	removal := t.StandingRemoval(all)
	if removal == nil { // a revision that was approved after the ticket closed may hide the removal of its own
		removal = t.StandingRemoval(slices.DeleteFunc(all, func(d domain.Decision) bool { return d.Rev != t.Rev }))
	}
	return t.Applies(t.Outcome, removal)
}

// recordTicketOutcome records and announces the decision that a ticket's outcome stands for, if there is one.
//
// Rejecting reported content must remove the text that readers see, which may be a newer revision by now. The rejection
// therefore also covers every later revision that was approved before it. [holdEditsAfterRemoval] handles the rest.
func recordTicketOutcome(tx *shard.Tx, t *domain.Ticket) {
	d, ok := decisionOf(tx, t)
	if !ok || !outcomeApplies(tx, t) {
		return
	}

	recordHumanDecision(tx, d, t.Outside)
	if t.Kind != domain.TicketReport || d.Status != domain.Rejected {
		return
	}

	for _, one := range standingDecisions(tx, t.Author, t.Subject) {
		if one.Rev > t.Rev && one.Status == domain.Approved && !decidedAfter(tx, one.At, d.At) {
			d.Rev = one.Rev
			recordHumanDecision(tx, d, t.Outside)
		}
	}
}

// recordRemoval records that a moderator has removed an item without a ticket. The event creates a closed ticket, so
// that the moderator can undo the removal and another moderator decides an appeal.
func (s *service) recordRemoval(tx *shard.Tx, d *domain.Decision, r *domain.Removal) error {
	d.By = r.By.ID
	d.Ticket = r.Ticket
	reject(tx, d, &domain.Ticket{Note: r.Reason, DecidedPolicy: r.Policy}, "")

	before := standingDecisions(tx, d.Author, d.Subject)
	if appendHumanDecision(tx, d) {
		storePublishedFingerprint(tx, d, before)
		d.Told = tx.Latest()
		tx.Emit(&domain.Moderated{Decision: *d, Removal: r})
		s.enforceStrikeThresholds(tx, d)
		s.sampleHuman(tx, d)
	}
	holdEditsAfterRemoval(tx, d.Author, d.Subject)
	return nil
}

// recordHumanDecision stores and announces a moderator's decision, unless a later one prevails. about is nil except for
// external content.
func recordHumanDecision(tx *shard.Tx, d domain.Decision, about *domain.OutsideText) {
	if appendHumanDecision(tx, &d) {
		announce(tx, domain.Moderated{Decision: d, Text: about})
	}
}

// decidedAfter reports whether a stored decision was made after another time. A decision from a clock that was ahead
// does not count, or no moderator could change it until that date.
func decidedAfter(tx *shard.Tx, decided, other time.Time) bool {
	return decided.After(other) && !domain.FutureDated(decided, presentTime(tx, other))
}

// appendHumanDecision gives a moderator's decision its ID and stores it after the others about the revision. It reports
// false, and does not store d, if a later decision prevails. Either way, it cancels the revision's model requests.
func appendHumanDecision(tx *shard.Tx, d *domain.Decision) bool {
	number := uint16(1) // 0 is reserved for the rules, whose decision may still arrive
	overruled := false
	tx.Scan(revisionPrefix(d.Author, d.Subject, d.Rev), func(k shard.Key, decode func(any)) bool {
		var one domain.Decision
		decode(&one)
		dropModelRequest(tx, one.ID)
		number = numberOf(k) + 1 // not a count, because an undo leaves a gap
		overruled = one.Prevails() && decidedAfter(tx, one.At, d.At)
		d.Event = one.Event
		notePublished(d, &one)
		noteRestorable(tx, d, &one)
		return true
	})
	if overruled {
		return false
	}

	defer trackCounts(tx, d.Author, d.Subject)()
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

// undoTicketDecisions deletes the decisions that a ticket has made, and announces the earlier decisions that now stand
// again.
func undoTicketDecisions(tx *shard.Tx, t *domain.Ticket) {
	defer trackCounts(tx, t.Author, t.Subject)()

	var taken []uint32
	before := standingDecisions(tx, t.Author, t.Subject)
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
		d := domain.Decision{
			Kind:    t.Item,
			Subject: t.Subject,
			Rev:     rev,
			Author:  t.Author,
			Status:  domain.Pending,
			Post:    t.Post,
			Space:   t.Space,
		} // in case the rules have not run yet
		if i := slices.IndexFunc(left, func(one domain.Decision) bool { return one.Rev == rev }); i >= 0 {
			d = left[i]
		}

		stoodBefore := slices.ContainsFunc(before, func(one domain.Decision) bool { return one.ID == d.ID })
		if t.Kind == domain.TicketReport && t.Outcome == "" && d.Removes() && stoodBefore {
			continue // the report is reopened after a later removal, of which the author must not hear twice
		}

		d.Ticket = t.ID // an event that names the ticket does not close it
		d.At = tx.At()
		announce(tx, domain.Moderated{Decision: d, Undone: true, Text: t.Outside})
	}
}

// announce emits a change of a revision's standing decision. It sets Told, by which consumers recognize an event that
// is redelivered after a newer one.
func announce(tx *shard.Tx, m domain.Moderated) {
	m.Decision.Told = tx.Latest()
	tx.Emit(withMessages(tx, &m))
}
