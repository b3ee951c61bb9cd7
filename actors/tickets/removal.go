package tickets

import (
	"ticketing/domain"
	"ticketing/runtime/shard"
)

// removed records that a moderator has taken an item down by themselves. Who had reported it hears that it is gone.
func removed(tx *shard.Tx, d *domain.Decision, r *domain.Removal) {
	if report, ok := openAbout(tx, d.Author, domain.TicketReport, d.Subject); ok {
		closeOpen(tx, &report, domain.OutcomeReject, "A moderator removed it.")
	}
	t := domain.Ticket{ID: r.Ticket, Kind: domain.TicketReport, State: domain.TicketClosed, Outcome: domain.OutcomeReject,
		Item: d.Kind, Subject: d.Subject, Rev: d.Rev, Author: d.Author, Post: d.Post, Note: r.Reason,
		DecidedBy: r.By.ID, CreatedAt: d.At, ClosedAt: d.At, Space: d.Space, DecidedPolicy: r.Policy}
	record(tx, &t, domain.TicketEntry{Kind: domain.EntryDecided, By: r.By, Staff: true, Text: r.Reason, Outcome: t.Outcome})
	put(tx, &t)
	tx.Emit(&domain.TicketChanged{Ticket: t})
}

// restore takes a removal back. Nobody had asked for it, so nothing is left to decide.
func restore(tx *shard.Tx, t *domain.Ticket, by domain.Principal) domain.TicketChange {
	t.Outcome, t.Note, t.ClosedAt, t.DecidedBy = domain.OutcomeWithdrawn, "", tx.At(), domain.ID{}
	t.DecidedPolicy = domain.PolicyRef{}
	record(tx, t, domain.TicketEntry{Kind: domain.EntryReopened, By: author(by), Staff: true})
	put(tx, t)
	tx.Emit(&domain.TicketDecided{Ticket: *t})
	return domain.TicketChange{Ticket: *t}
}

// restored reports whether a decision counts again because a removal was taken back.
func restored(tx *shard.Tx, d *domain.Decision) bool {
	var t domain.Ticket
	return tx.Get(key(d.Ticket), &t) && t.Removal() && t.State == domain.TicketClosed
}
