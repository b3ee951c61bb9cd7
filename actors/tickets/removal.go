package tickets

import (
	"ticketing"
	"ticketing/runtime/shard"
)

// removed records that a moderator has taken an item down by themselves. Who had reported it hears that it is gone.
func removed(tx *shard.Tx, d *ticketing.Decision, r *ticketing.Removal) {
	if report, ok := openAbout(tx, d.Author, ticketing.TicketReport, d.Subject); ok {
		closeOpen(tx, &report, ticketing.OutcomeReject, "A moderator removed it.")
	}
	t := ticketing.Ticket{ID: r.Ticket, Kind: ticketing.TicketReport, State: ticketing.TicketClosed, Outcome: ticketing.OutcomeReject,
		Item: d.Kind, Subject: d.Subject, Rev: d.Rev, Author: d.Author, Post: d.Post, Note: r.Reason,
		DecidedBy: r.By.ID, CreatedAt: d.At, ClosedAt: d.At, Space: d.Space}
	record(tx, &t, ticketing.TicketEntry{Kind: ticketing.EntryDecided, By: r.By, Staff: true, Text: r.Reason, Outcome: t.Outcome})
	put(tx, &t)
	tx.Emit(&ticketing.TicketChanged{Ticket: t})
}

// restore takes a removal back. Nobody had asked for it, so nothing is left to decide.
func restore(tx *shard.Tx, t *ticketing.Ticket, by ticketing.Principal) ticketing.TicketChange {
	t.Outcome, t.Note, t.ClosedAt, t.DecidedBy = ticketing.OutcomeWithdrawn, "", tx.At(), ticketing.ID{}
	record(tx, t, ticketing.TicketEntry{Kind: ticketing.EntryReopened, By: author(by), Staff: true})
	put(tx, t)
	tx.Emit(&ticketing.TicketDecided{Ticket: *t})
	return ticketing.TicketChange{Ticket: *t}
}

// restored reports whether a decision counts again because a removal was taken back.
func restored(tx *shard.Tx, d *ticketing.Decision) bool {
	var t ticketing.Ticket
	return tx.Get(key(d.Ticket), &t) && t.Removal() && t.State == ticketing.TicketClosed
}
