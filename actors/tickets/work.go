package tickets

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

func author(p domain.Principal) domain.Author { return domain.Author{ID: p.ID, Name: p.Name} }

func unclaim(t *domain.Ticket) {
	t.ClaimedBy = domain.Author{}
	t.ClaimedUntil = time.Time{}
}

// saveAndEmit stores a ticket and emits TicketChanged.
func saveAndEmit(tx *shard.Tx, t *domain.Ticket) domain.TicketChange {
	put(tx, t)
	tx.Emit(&domain.TicketChanged{Ticket: *t})
	return domain.TicketChange{Ticket: *t}
}

// claim assigns a ticket to the caller or renews the lease. Renewals do not appear in the timeline.
func (s *service) claim(tx *shard.Tx, c *domain.ClaimTicket) (domain.TicketChange, error) {
	t, err := findForUpdate(tx, c.ID, c.By, "claim")
	if err != nil {
		return domain.TicketChange{}, err
	}
	if !t.Claimed(tx.At()) {
		recordLease(tx, &t, domain.EntryClaimed, c.By)
	}
	t.ClaimedBy = author(c.By)
	t.ClaimedUntil = tx.At().Add(domain.TicketLease)
	return saveAndEmit(tx, &t), nil
}

// release ends the caller's claim on a ticket.
func (s *service) release(tx *shard.Tx, c *domain.ReleaseTicket) (domain.TicketChange, error) {
	t, err := findForUpdate(tx, c.ID, c.By, "release")
	if err != nil {
		return domain.TicketChange{}, err
	}
	if !t.Claimed(tx.At()) {
		return domain.TicketChange{Ticket: t}, nil
	}
	recordLease(tx, &t, domain.EntryReleased, c.By)
	unclaim(&t)
	return saveAndEmit(tx, &t), nil
}

// escalate marks a ticket for operators.
func (s *service) escalate(tx *shard.Tx, c *domain.EscalateTicket) (domain.TicketChange, error) {
	if err := domain.CheckTicketText("text", c.Text); err != nil {
		return domain.TicketChange{}, domain.Wrap("tickets.escalate", err)
	}

	t, err := findForUpdate(tx, c.ID, c.By, "escalate")
	if err != nil {
		return domain.TicketChange{}, err
	}
	if !t.EscalatedAt.IsZero() {
		return domain.TicketChange{}, domain.Errorf(domain.Conflict, "This ticket has already been escalated.")
	}

	s.raise(tx, &t, domain.TicketRank{Priority: domain.PriorityUrgent, Cause: domain.CauseEscalated})
	t.EscalatedAt = tx.At()
	unclaim(&t)
	appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryEscalated, By: author(c.By), Staff: true, Text: c.Text})
	return saveAndEmit(tx, &t), nil
}

// note adds an internal note, or a message between the opener and the moderators. It needs no claim. A message from the
// opener reopens a closed support ticket.
func (s *service) note(tx *shard.Tx, c *domain.NoteTicket) (domain.TicketChange, error) {
	if err := domain.CheckTicketText("text", c.Text); err != nil {
		return domain.TicketChange{}, domain.Wrap("tickets.note", err)
	}

	var t domain.Ticket
	if !tx.Get(key(c.ID), &t) || !t.VisibleTo(c.By) {
		return domain.TicketChange{}, domain.Errorf(domain.NotFound, "Ticket not found.")
	}

	talks := t.Kind == domain.TicketSupport || t.Kind == domain.TicketAppeal
	opener := t.Opener == c.By.ID && talks
	switch {
	case !opener && !t.HandledBy(c.By):
		return domain.TicketChange{}, domain.Errorf(domain.Forbidden,
			"Only a moderator can add notes or messages to this ticket.")
	case t.State != domain.TicketOpen && !(opener && t.Kind == domain.TicketSupport):
		return domain.TicketChange{}, domain.CodeTicketClosed.Errorf("This ticket is already closed.")
	case c.Visible && !talks:
		return domain.TicketChange{}, domain.InvalidField("visible",
			"Messages cannot be sent on a %s ticket. Add an internal note instead.", t.Kind)
	case t.Notes >= domain.MaxTicketNotes:
		return domain.TicketChange{}, domain.Errorf(domain.Conflict, "A ticket can have at most %d notes and messages.",
			domain.MaxTicketNotes)
	}

	if t.State != domain.TicketOpen { // the opener still needs help
		t.State = domain.TicketOpen
		t.Outcome = ""
		t.Note = ""
		t.ClosedAt = time.Time{}
		t.DecidedBy = domain.ID{}
		appendEntry(tx, &t, domain.TicketEntry{Kind: domain.EntryReopened, By: author(c.By)})
		setRank(tx, &t, t.Rank())
		alertOpened(tx, &t)
	}

	e := domain.TicketEntry{Kind: domain.EntryNote, By: author(c.By), Staff: !opener, Text: c.Text}
	if opener || c.Visible {
		e.Kind = domain.EntryMessage
	}
	if e.Kind == domain.EntryMessage && !opener {
		t.AnsweredAt = tx.At()
	}
	t.Notes++
	appendEntry(tx, &t, e)
	return saveAndEmit(tx, &t), nil
}

// appendEntry appends an entry to a ticket's timeline. The caller must store the ticket. There is no limit here:
// recordLease limits claims and releases, and every other kind of entry has its own limit.
func appendEntry(tx *shard.Tx, t *domain.Ticket, e domain.TicketEntry) {
	t.Entries++
	e.N = t.Entries
	e.At = tx.At()
	tx.Put(entryKey(t.ID, e.N), &e)
}

// recordLease records a claim or a release, unless the timeline is full.
func recordLease(tx *shard.Tx, t *domain.Ticket, kind domain.EntryKind, by domain.Principal) {
	if t.Entries < domain.MaxTicketEntries {
		appendEntry(tx, t, domain.TicketEntry{Kind: kind, By: author(by), Staff: true})
	}
}

// timeline returns a ticket with its timeline.
func (s *service) timeline(v *shard.View, q *byID) (domain.TicketCase, error) {
	var c domain.TicketCase
	if !v.Get(key(q.ID), &c.Ticket) || c.Ticket.Erased {
		return c, domain.Errorf(domain.NotFound, "Ticket not found.")
	}

	v.Scan(shard.KeyOf(tableEntry, q.ID), func(_ shard.Key, decode func(any)) bool {
		var e domain.TicketEntry
		decode(&e)
		c.Timeline = append(c.Timeline, e)
		return true
	})
	if c.Ticket.Kind == domain.TicketReport {
		v.Get(reportedKey(&c.Ticket), &c.Reported)
	}
	c.Context = contextOf(v, &c.Ticket)
	if c.Ticket.Notices > 0 {
		c.Notices = noticesOf(v, q.ID)
	}
	if c.Ticket.Raid != nil {
		c.Copies = raidCopies(v, q.ID, domain.MaxRaidCopies)
		slices.SortFunc(c.Copies, func(a, b domain.RaidCopy) int { return a.Decision.Time().Compare(b.Decision.Time()) })
	}
	return c, nil
}

func (s *service) ticket(v *shard.View, q *byID) (domain.Ticket, error) {
	var t domain.Ticket
	if !v.Get(key(q.ID), &t) || t.Erased {
		return t, domain.Errorf(domain.NotFound, "Ticket not found.")
	}
	return t, nil
}
