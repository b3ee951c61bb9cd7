package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

const decidedElsewhere = "A moderator decided this in the system that sent it."

// removed stores a closed ticket for a decision that had none: a moderator's removal, or the decision of a moderator in
// the caller's own system. It also closes the item's report, so that the reporters are notified, unless the caller has
// decided an earlier revision than was reported.
func removed(tx *shard.Tx, e *domain.Moderated) {
	d := &e.Decision
	r := e.Removal
	outcome := domain.OutcomeReject
	why := "A moderator removed it."
	if d.Caller {
		why = decidedElsewhere
		if d.Status == domain.Approved {
			outcome = domain.OutcomeApprove
		}
	}

	report, open := findOpenTicket(tx, d.Author, domain.TicketReport, d.Subject)
	switch {
	case !open, d.Caller && report.Rev > d.Rev:
	case !d.Caller, len(reportedAfter(tx, &report, d.Rev)) == 0:
		closeObsolete(tx, &report, outcome, why)
	case d.Status == domain.Rejected:
		advanceReport(tx, &report, reportedAfter(tx, &report, d.Rev))
		saveAndEmit(tx, &report)
	}

	t := domain.Ticket{
		ID:            r.Ticket,
		Kind:          domain.TicketReport,
		State:         domain.TicketClosed,
		Outcome:       outcome,
		Item:          d.Kind,
		Subject:       d.Subject,
		Rev:           d.Rev,
		Author:        d.Author,
		Post:          d.Post,
		Note:          r.Reason,
		DecidedBy:     r.By.ID,
		CreatedAt:     d.At,
		ClosedAt:      d.At,
		Space:         d.Space,
		DecidedPolicy: r.Policy,
		Outside:       e.Text,
		Caller:        d.Caller,
	}
	appendEntry(tx, &t, domain.TicketEntry{
		Kind:    domain.EntryDecided,
		By:      r.By,
		Staff:   true,
		Text:    r.Reason,
		Outcome: t.Outcome,
	})
	put(tx, &t)
	tx.Emit(&domain.TicketChanged{Ticket: t})
}

// undoRemoval undoes a moderator's direct removal. The ticket stays closed, because no report or appeal awaits a
// decision.
func undoRemoval(tx *shard.Tx, t *domain.Ticket, by domain.Principal) domain.TicketChange {
	t.Outcome = domain.OutcomeWithdrawn
	t.Note = ""
	t.ClosedAt = tx.At()
	t.DecidedBy = domain.ID{}
	t.DecidedPolicy = domain.PolicyRef{}
	appendEntry(tx, t, domain.TicketEntry{Kind: domain.EntryReopened, By: author(by), Staff: true})
	put(tx, t)
	tx.Emit(&domain.TicketDecided{Ticket: *t})
	return domain.TicketChange{Ticket: *t}
}

// restored reports whether a decision is back in effect because a removal was undone.
func restored(tx *shard.Tx, d *domain.Decision) bool {
	var t domain.Ticket
	return tx.Get(key(d.Ticket), &t) && t.Removal() && t.State == domain.TicketClosed
}
