package tickets

import (
	"slices"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

const (
	queuedText = "A rule published this and queued it for review."
	crisisText = "The author may intend to harm themselves."

	crisisEditedText  = "The author may intend to harm themselves, and has since changed the text."
	crisisDeletedText = "The author may intend to harm themselves. The text has since been deleted."
)

// queueForReview files a report on behalf of a rule that published content and asked for a review. Users' reports join
// that ticket, and rejecting it removes the content.
func queueForReview(tx *shard.Tx, e *domain.Moderated) {
	d := &e.Decision
	wanted := d.Review
	text := queuedText
	if inCrisis(d) { // the author needs a moderator even if another rule rejects the content
		wanted = wanted || (d.Status == domain.Rejected && d.Ticket.IsZero() && !d.InTrial())
		text = crisisText
	} else if d.Crisis() { // an import
		wanted = wanted && slices.ContainsFunc(d.Rules, func(o domain.RuleOutcome) bool { return o.Review })
	}
	if !wanted || d.Editor != nil || e.Undone {
		return
	}

	if older, open := findOpenTicket(tx, d.Author, domain.TicketReport, d.Subject); open {
		keepReport(tx, &older, d.Rev, nil)
		addNote(tx, &older, text)
		return
	}

	t := domain.Ticket{
		ID:        domain.NewID(d.Author.Slot(), tx.At(), domain.Hash64([]byte("review"), d.ID[:])),
		Kind:      domain.TicketReport,
		Automatic: true,
		Item:      d.Kind,
		Subject:   d.Subject,
		Rev:       d.Rev,
		Author:    d.Author,
		Text:      text,
		Post:      d.Post,
		Outside:   e.Text,
		Space:     d.Space,
	}
	rankDecision(tx, &t, d)
	openAutomatically(tx, &t)
}

// followUpCrisis opens another ticket if an edit or a deletion has closed one about a crisis, because the author still
// needs a moderator. rev is the item's newest revision.
func followUpCrisis(tx *shard.Tx, closed *domain.Ticket, rev uint32, text string) {
	if !closed.Crisis() || closed.Outside != nil || closed.Text == crisisDeletedText {
		return
	}
	t, open := findOpenTicket(tx, closed.Author, domain.TicketReport, closed.Subject)
	if !open {
		t = domain.Ticket{
			ID:        domain.NewID(closed.Author.Slot(), tx.At(), domain.Hash64([]byte("crisis"), closed.ID[:])),
			Kind:      domain.TicketReport,
			Automatic: true,
			Item:      closed.Item,
			Subject:   closed.Subject,
			Rev:       rev,
			Author:    closed.Author,
			Text:      text,
			Post:      closed.Post,
			Space:     closed.Space,
			Ranked:    closed.Ranked,
		}
		openAutomatically(tx, &t)
	} else if !t.Crisis() {
		t.Ranked = closed.Ranked
		saveAndEmit(tx, &t)
	}
}

// joinsReport notes a hold that reports caused in their open ticket, and reports whether that ticket can decide about
// the held revision, so that no second ticket is needed.
func joinsReport(tx *shard.Tx, d *domain.Decision) bool {
	if d.Reports == 0 || d.Status != domain.Held || !d.Late() {
		return false
	}
	t, ok := findOpenTicket(tx, d.Author, domain.TicketReport, d.Subject)
	if !ok || t.Rev != d.Rev {
		return false
	}
	note := "A rule is holding this because of the reports."
	if d.ReasonCode() == domain.ReasonHiddenByReports {
		note = "This is hidden because trusted members reported it. Keeping it publishes it again."
	}
	addNote(tx, &t, note)
	return true
}

// openAutomatically opens a ticket that no user has asked for.
func openAutomatically(tx *shard.Tx, t *domain.Ticket) {
	t.State = domain.TicketOpen
	t.CreatedAt = tx.At()
	tx.Put(aboutKey(tx, t), t.ID)
	appendEntry(tx, t, domain.TicketEntry{Kind: domain.EntryOpened, Text: t.Text})
	put(tx, t)
	tx.Emit(&domain.TicketOpened{Ticket: *t})
}

// addNote adds an internal note from the server, unless the ticket is full.
func addNote(tx *shard.Tx, t *domain.Ticket, text string) {
	if t.Notes < domain.MaxTicketNotes {
		t.Notes++
		appendEntry(tx, t, domain.TicketEntry{Kind: domain.EntryNote, Text: text})
		saveAndEmit(tx, t)
	}
}
