package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const alreadyRemovedText = "The content had already been removed."

// isLate reports whether a report is about content that is already removed, so that it needs no review. Before
// [domain.Format12] such a report opens a ticket, which can only be closed.
func isLate(tx *shard.Tx, c *domain.OpenTicket) bool {
	return c.Removal != nil && c.Removal.Rev >= c.Rev && !c.Reconsider && tx.Format() >= domain.Format12
}

// answerLateReport answers a report with a closed ticket. The late reports about one removal share a ticket, so that
// they do not crowd out the item's other tickets.
func answerLateReport(tx *shard.Tx, c *domain.OpenTicket) domain.TicketChange {
	t, found := lateTicket(tx, c)
	if slices.Contains(t.Reporters, c.By.ID) {
		return domain.TicketChange{Ticket: t}
	}
	if found {
		t.Reporters = append(t.Reporters, c.By.ID)
		appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryJoined, By: author(c.By), Text: c.Text})
		return saveAndEmit(tx, &t)
	}

	t = domain.Ticket{
		ID:        c.ID,
		Kind:      domain.TicketReport,
		State:     domain.TicketClosed,
		Outcome:   domain.OutcomeReject,
		Late:      true,
		Item:      c.Item,
		Subject:   c.Subject,
		Rev:       c.Rev,
		Author:    c.Author,
		Post:      c.Post,
		Outside:   c.Outside,
		Space:     c.Space,
		Opener:    c.By.ID,
		Reporters: []domain.ID{c.By.ID},
		Text:      c.Text,
		Policy:    c.Policy,
		CreatedAt: tx.At(),
		ClosedAt:  tx.At(),
	}
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryOpened, By: author(c.By), Text: c.Text})
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryClosed, Text: alreadyRemovedText, Outcome: t.Outcome})
	trackRemoval(tx, &t, c.Removal)
	put(tx, &t)
	tx.Emit(&domain.TicketOpened{Ticket: t})
	return domain.TicketChange{Ticket: t}
}

// lateTicket returns the ticket of the earlier late reports about the same removal, if it has room for another.
func lateTicket(tx *shard.Tx, c *domain.OpenTicket) (domain.Ticket, bool) {
	for _, r := range slices.Backward(loadHistory(tx, c.Author, c.Subject).Reports) {
		var t domain.Ticket
		if !tx.Get(key(r.Ticket), &t) || !t.Late {
			continue
		}

		current := t.Rev == c.Rev && t.Space == c.Space && t.Result == removedResult("")
		if current && len(t.Reporters) < maxReporters {
			return t, true
		}
		break
	}
	return domain.Ticket{}, false
}

// trackRemoval adds the removal of a report's content to its history, which may have begun after the removal. The
// answers to the reporters and to the senders of notices follow from that history.
func trackRemoval(tx *shard.Tx, t *domain.Ticket, removal *domain.Decision) {
	h := loadHistory(tx, t.Author, t.Subject)
	h.apply(&domain.Moderated{Decision: *removal})
	if r := h.revision(removal.Rev); r.Status == domain.Rejected {
		r.Published = r.Published || removal.Rev > t.Rev // it has replaced the reported revision
		h.Policy = removal.Policy
	}
	tx.Put(historyKey(t.Author, t.Subject), h)
}

// reconsider lets a report overturn the removal that a moderator has opened it for.
func reconsider(t *domain.Ticket, c *domain.OpenTicket) {
	if c.Reconsider && c.Removal != nil {
		t.Reconsiders = c.Removal.ID
	}
}
