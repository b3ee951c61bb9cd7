package tickets

import (
	"slices"
	"time"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

func author(p domain.Principal) domain.Author { return domain.Author{ID: p.ID, Name: p.Name} }

func unclaim(t *domain.Ticket) { t.ClaimedBy, t.ClaimedUntil = domain.Author{}, time.Time{} }

// changed writes a ticket and tells of it.
func changed(tx *shard.Tx, t *domain.Ticket) domain.TicketChange {
	put(tx, t)
	tx.Emit(&domain.TicketChanged{Ticket: *t})
	return domain.TicketChange{Ticket: *t}
}

// claim takes a ticket, or renews the lease; a renewal is no entry of the timeline.
func (s *service) claim(tx *shard.Tx, c *domain.ClaimTicket) (domain.TicketChange, error) {
	t, err := load(tx, c.ID, c.By, "claim")
	if err != nil {
		return domain.TicketChange{}, err
	}
	if !t.Claimed(tx.At()) {
		recordLease(tx, &t, domain.EntryClaimed, c.By)
	}
	t.ClaimedBy, t.ClaimedUntil = author(c.By), tx.At().Add(domain.TicketLease)
	return changed(tx, &t), nil
}

// release gives a claim back.
func (s *service) release(tx *shard.Tx, c *domain.ReleaseTicket) (domain.TicketChange, error) {
	t, err := load(tx, c.ID, c.By, "release")
	if err != nil {
		return domain.TicketChange{}, err
	}
	if !t.Claimed(tx.At()) {
		return domain.TicketChange{Ticket: t}, nil
	}
	recordLease(tx, &t, domain.EntryReleased, c.By)
	unclaim(&t)
	return changed(tx, &t), nil
}

// escalate marks a ticket for operators.
func (s *service) escalate(tx *shard.Tx, c *domain.EscalateTicket) (domain.TicketChange, error) {
	if err := domain.CheckTicketText("text", c.Text); err != nil {
		return domain.TicketChange{}, domain.Wrap("tickets.escalate", err)
	}

	t, err := load(tx, c.ID, c.By, "escalate")
	if err != nil {
		return domain.TicketChange{}, err
	}
	if !t.EscalatedAt.IsZero() {
		return domain.TicketChange{}, domain.Errorf(domain.Conflict, "This ticket has already been escalated.")
	}

	s.raise(tx, &t, domain.TicketRank{Priority: domain.PriorityUrgent, Cause: domain.CauseEscalated})
	t.EscalatedAt = tx.At()
	unclaim(&t)
	record(tx, &t, domain.TicketEntry{Kind: domain.EntryEscalated, By: author(c.By), Staff: true, Text: c.Text})
	return changed(tx, &t), nil
}

// note adds a moderator's note, or a message between the opener and the moderators. It needs no claim. Who has asked
// for help can go on when the ticket is closed: then it is open again.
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
	case t.State != domain.TicketOpen && !(opener && t.Kind == domain.TicketSupport && tx.Format() >= domain.UndoFormat):
		return domain.TicketChange{}, domain.CodeTicketClosed.Errorf("This ticket is already closed.")
	case c.Visible && !talks:
		return domain.TicketChange{}, domain.InvalidField("visible",
			"Messages cannot be sent on a %s ticket. Add an internal note instead.", t.Kind)
	case t.Notes >= domain.MaxTicketNotes:
		return domain.TicketChange{}, domain.Errorf(domain.Conflict, "A ticket can have at most %d notes and messages.",
			domain.MaxTicketNotes)
	}

	if t.State != domain.TicketOpen { // whoever asked was not helped
		t.State = domain.TicketOpen
		t.Outcome = ""
		t.Note = ""
		t.ClosedAt = time.Time{}
		t.DecidedBy = domain.ID{}
		record(tx, &t, domain.TicketEntry{Kind: domain.EntryReopened, By: author(c.By)})
		setRank(tx, &t, t.Rank())
	}

	e := domain.TicketEntry{Kind: domain.EntryNote, By: author(c.By), Staff: !opener, Text: c.Text}
	if opener || c.Visible {
		e.Kind = domain.EntryMessage
	}
	if e.Kind == domain.EntryMessage && !opener {
		t.AnsweredAt = tx.At()
	}
	t.Notes++
	record(tx, &t, e)
	return changed(tx, &t), nil
}

// record adds an entry to a ticket's timeline; the ticket itself is the caller's to write. All kinds of entries but
// claims and releases are bounded by themselves.
func record(tx *shard.Tx, t *domain.Ticket, e domain.TicketEntry) {
	t.Entries++
	e.N, e.At = t.Entries, tx.At()
	tx.Put(entryKey(t.ID, e.N), &e)
}

// recordLease records a claim or a release while there is room.
func recordLease(tx *shard.Tx, t *domain.Ticket, kind domain.EntryKind, by domain.Principal) {
	if t.Entries < domain.MaxTicketEntries {
		record(tx, t, domain.TicketEntry{Kind: kind, By: author(by), Staff: true})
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
