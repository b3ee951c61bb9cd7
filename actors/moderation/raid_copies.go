package moderation

import (
	"cmp"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// raidChanged applies the state of a raid ticket to its copies.
func (s *service) raidChanged(tx *shard.Tx, _ *domain.Event, e *domain.RaidChanged) error {
	for i := range e.Copies {
		c := &e.Copies[i]
		if e.RejectedByRules {
			h := historyOf(tx, c, e.Ticket)
			h.noteMatch(tx, e)
			continue
		}
		version := domain.Ticket{
			Moved: e.Moved, // of the ticket, as this copy knows it
			ID:    domain.NewID(c.Author.Slot(), e.Ticket.Time(), domain.Hash64(e.Ticket[:], c.Decision[:])),
		}
		if advanceTicketVersion(tx, &version) && !applyRaid(tx, e, c) {
			tx.Emit(&domain.RaidCopyLeft{Copy: *c, Space: e.Space})
		}
		t := &domain.Ticket{ID: e.Ticket, Author: c.Author, Subject: c.Subject, Rev: c.Rev, Space: e.Space}
		s.reviewStrikes(tx, t)
		s.sampleTicket(tx, t)
	}
	return nil
}

// applyRaid applies the state of a raid ticket to one copy, and reports whether the copy stays in the raid.
func applyRaid(tx *shard.Tx, e *domain.RaidChanged, c *domain.RaidCopy) bool {
	var evidence storedEvidence
	h := historyOf(tx, c, e.Ticket)
	if !tx.Get(evidenceKey(c.Decision), &evidence) || evidence.Gone || h.key == nil {
		return false
	}

	switch last := lastDecision(&tx.View, c.Author, c.Subject, c.Rev); {
	case staysUnpublished(&tx.View, &last):
		return false
	case h.reviewed || h.automatic.Status == domain.Rejected:
		h.automatic.Raid = false // if the moderator undoes that, the copy needs a ticket of its own
		tx.Put(h.key, &h.automatic)
		return false
	case h.replaced:
		return false
	case e.Outcome == domain.OutcomeSuperseded: // a moderator reviews it separately, so it needs its own ticket
		h.separate(tx, evidence.externalSummary())
		return false
	case e.Outcome == domain.OutcomeApprove && e.By.IsZero():
		if h.superseded {
			return false
		}
		h.release(tx, evidence.externalSummary())
		return true
	}
	return h.applyOutcome(tx, e, c, evidence.externalSummary())
}

// applyOutcome replaces what a raid ticket has decided about a copy with its current outcome, if it has one. It reports
// whether the copy stays in the raid.
func (h *copyHistory) applyOutcome(tx *shard.Tx, e *domain.RaidChanged, c *domain.RaidCopy,
	text *domain.OutsideText) bool {
	t := domain.Ticket{
		ID:            e.Ticket,
		Kind:          domain.TicketHeld,
		Item:          c.Kind,
		Subject:       c.Subject,
		Rev:           c.Rev,
		Author:        c.Author,
		Post:          c.Post,
		Space:         e.Space,
		Outside:       text,
		Outcome:       e.Outcome,
		Note:          cmp.Or(e.Note, raidRejectedReason),
		DecidedBy:     e.By,
		ClosedAt:      tx.At(),
		DecidedPolicy: e.Policy,
	}
	undoTicketDecisions(tx, &t)
	// A shared domain must not hide a published copy, or one that only waits for a model or a quarantined rule.
	pending := tx.Has(modelRequestKey(h.automatic.ID)) || blockingQuarantinedRules(&h.automatic) != nil
	if e.DomainOnly && (h.automatic.Status == domain.Approved || (pending && e.Outcome == "")) {
		h.noteMatch(tx, e)
	} else {
		h.hold(tx, c, text) // also if it is superseded: readers see it while the edit waits
	}
	if h.superseded {
		return false
	}
	if d, ok := decisionOf(tx, &t); ok {
		d.Basis.Unseen = e.Unseen
		d.Basis.Detected = d.Status == domain.Rejected
		recordHumanDecision(tx, d, text)
	}
	return true
}

// copyHistory summarizes the decisions about a copy of a raid.
type copyHistory struct {
	automatic  domain.Decision // the last automatic decision about the copy's revision
	key        shard.Key       // of that decision
	reviewed   bool            // a moderator has decided about the revision outside the raid's ticket
	superseded bool            // there is a newer revision
	replaced   bool            // a newer revision was published
}

func historyOf(tx *shard.Tx, c *domain.RaidCopy, ticket domain.ID) (h copyHistory) {
	scanDecisions(tx, c.Author, c.Subject, func(k shard.Key, d *domain.Decision) {
		switch {
		case d.Rev < c.Rev:
		case d.Rev > c.Rev:
			h.superseded = true
			h.replaced = h.replaced || d.Status == domain.Approved
		case !d.ByPerson():
			h.automatic = *d
			h.key = k
		case d.Ticket != ticket:
			h.reviewed = true
		}
	})
	return h
}

// hold pulls a published copy back, or moves a held copy from its own ticket to the raid's.
func (h *copyHistory) hold(tx *shard.Tx, c *domain.RaidCopy, text *domain.OutsideText) {
	if d := h.automatic; !d.Raid {
		d.Basis.Published = d.WasPublished()
		holdForRaid(&d, c)
		if !h.superseded {
			tx.Delete(unaskedKey(c.Author, c.Subject))
		}
		h.replace(tx, d, text)
	}
}

// noteMatch records in the automatic decision that the copy belongs to a raid, without changing its effect.
func (h *copyHistory) noteMatch(tx *shard.Tx, e *domain.RaidChanged) {
	h.automatic.Basis.RaidMatch = domain.RaidMatchText
	if e.DomainOnly {
		h.automatic.Basis.RaidMatch = domain.RaidMatchDomain
	}
	if h.key != nil {
		tx.Put(h.key, &h.automatic)
	}
}

// separate gives a copy that has left its raid a ticket of its own. A published copy stays published meanwhile.
func (h *copyHistory) separate(tx *shard.Tx, text *domain.OutsideText) {
	if d := h.automatic; !h.superseded && (d.Raid || d.Status == domain.Approved) {
		d.Raid = false
		d.Review = d.Status == domain.Approved
		h.replace(tx, d, text)
	}
}

// release restores the rules' decision about a copy. If they held it, it gets a ticket of its own.
func (h *copyHistory) release(tx *shard.Tx, text *domain.OutsideText) {
	if d := h.automatic; d.Raid {
		d.Raid = false
		if d.ReasonCode() == domain.ReasonRaid {
			d.Status = domain.Approved
			d.Review = wantsReview(d.Rules)
			d.ClearReason()
		}
		h.replace(tx, d, text)
	}
}

// replace overwrites the automatic decision and announces it. The rules' outcomes stay, so it still replays.
func (h *copyHistory) replace(tx *shard.Tx, d domain.Decision, text *domain.OutsideText) {
	markLate(tx, &d)
	noteRestorable(tx, &d, &h.automatic)
	tx.Put(h.key, &d)
	recount(tx, &d, h.automatic.Status)
	tx.Emit(withMessages(tx, &domain.Moderated{Decision: d, Text: text}))
}
