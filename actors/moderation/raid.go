package moderation

import (
	"cmp"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// Reasons that authors read.
const (
	lockdownReason     = "For a limited time, a moderator reviews all content from new accounts before it is published."
	guestReason        = "A moderator reviews comments from guests before they are published."
	raidReason         = "Several new accounts posted similar content within a short time, so it needs a review first."
	raidRejectedReason = "It was part of a raid: several new accounts posted similar content within a short time."
)

// A raidCheck is the result of raid detection for one revision. The zero value means that the revision is not counted.
type raidCheck struct {
	candidate *domain.RaidCandidate
	hold      bool
}

// mayBeNewcomer reports whether raid detection or a lockdown can apply to an item, without reading the state.
func (s *service) mayBeNewcomer(tx *shard.Tx, item *domain.Item, kind domain.ItemKind) bool {
	imported := kind != domain.KindText && item.ID.Timeless()
	return item.ByNewAccount() && !imported && s.raids != nil && tx.Format() >= domain.Format6
}

// checkRaid counts a revision that is about to be stored, and puts the counts into its signals. It runs before the
// rules. kind is that of the decision.
func (s *service) checkRaid(tx *shard.Tx, item *domain.Item, kind domain.ItemKind) raidCheck {
	if item.RuleRevision() > 1 {
		leaveRaids(tx, standing(tx, item.Author.ID, item.ID), item.Rev)
	}
	if !s.mayBeNewcomer(tx, item, kind) || s.raids.Site().RaidDetectionOff {
		return raidCheck{}
	}
	if tx.Get(countsKey(item.Space, item.Author.ID), &item.Counts); !item.ByNewcomer() {
		return raidCheck{}
	}
	c := s.raids.Fingerprint(item)
	if c == nil {
		return raidCheck{}
	}
	c.Copy = domain.RaidCopy{Kind: kind, Subject: item.ID, Rev: item.Rev, Author: item.Author.ID, Post: item.Post}
	m := s.raids.Observe(*c, tx.At())
	if m.SimilarAuthors > 0 || m.DomainAuthors > 0 {
		signals := item.EnsureSignals()
		signals.SimilarAuthors, signals.DomainAuthors = uint32(m.SimilarAuthors), uint32(m.DomainAuthors)
	}
	return raidCheck{c, m.Raid && !m.Approved}
}

// apply holds a copy of a raid, and emits the fingerprint. It runs after every other change to the decision, so that
// raidReason means that nothing else keeps the revision from being published.
func (r raidCheck) apply(tx *shard.Tx, d *domain.Decision) {
	c := r.candidate
	if c == nil {
		return
	}
	c.Copy.Decision, c.Rejected = d.ID, d.Status == domain.Rejected
	if c.Held = r.hold && !c.Rejected; c.Held {
		holdForRaid(d, &c.Copy)
	}
	tx.Emit(c)
}

func holdForRaid(d *domain.Decision, c *domain.RaidCopy) {
	if d.Raid = true; d.Status == domain.Approved {
		d.Status, d.Reason, d.Post, d.Review = domain.Held, raidReason, c.Post, false
	}
}

// applyLockdown holds a newcomer's or a guest's revision that would otherwise be published, now or after a quarantine.
// sanction is the result of sanctionOn.
func (s *service) applyLockdown(tx *shard.Tx, d *domain.Decision, item *domain.Item, sanction *domain.Sanction) {
	publishable := d.Status == domain.Approved || d.Status == domain.Held && onlyUnasked(d) != nil
	if publishable && d.Editor == nil && s.mayBeNewcomer(tx, item, d.Kind) && s.raids.Site().LockdownHolds(item) {
		d.Status, d.Reason, d.Post, d.Review = domain.Held, lockdownReason, item.Post, false
	}
	if publishable && d.Editor == nil && item.Signals != nil && item.Signals.HoldGuest {
		d.Status, d.Reason, d.Post, d.Review = domain.Held, guestReason, item.Post, false
	}
	if publishable && d.Editor == nil {
		applyPremoderation(d, item, sanction)
	}
}

// leaveRaids takes the revisions before rev out of their raid tickets.
func leaveRaids(tx *shard.Tx, decisions []domain.Decision, rev uint32) {
	for i := range decisions {
		if d := &decisions[i]; d.Raid && d.Rev < rev {
			tx.Emit(&domain.RaidCopyLeft{Space: d.Space,
				Copy: domain.RaidCopy{Kind: d.Kind, Subject: d.Subject, Rev: d.Rev, Author: d.Author}})
		}
	}
}

// raidChanged applies the state of a raid ticket to its copies.
func (s *service) raidChanged(tx *shard.Tx, _ *domain.Event, e *domain.RaidChanged) error {
	for i := range e.Copies {
		c := &e.Copies[i]
		version := domain.Ticket{Moved: e.Moved, // of the ticket, as this copy knows it
			ID: domain.NewID(c.Author.Slot(), e.Ticket.Time(), domain.Hash64(e.Ticket[:], c.Decision[:]))}
		if news(tx, &version) && !applyRaid(tx, e, c) {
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
	switch {
	case h.reviewed || h.automatic.Status == domain.Rejected:
		h.automatic.Raid = false // if the moderator undoes that, the copy needs a ticket of its own
		tx.Put(h.key, &h.automatic)
		return false
	case h.replaced:
		return false
	case e.Outcome == domain.OutcomeSuperseded: // a moderator reviews it separately, so it needs its own ticket
		if d := h.automatic; d.Raid && !h.superseded {
			d.Raid = false
			h.replace(tx, d, evidence.brief())
		}
		return false
	case e.Outcome == domain.OutcomeApprove && e.By.IsZero():
		if h.superseded {
			return false
		}
		h.release(tx, evidence.brief())
		return true
	}
	t := domain.Ticket{ID: e.Ticket, Kind: domain.TicketHeld, Item: c.Kind, Subject: c.Subject, Rev: c.Rev,
		Author: c.Author, Post: c.Post, Space: e.Space, Outside: evidence.brief(), Outcome: e.Outcome,
		Note: cmp.Or(e.Note, raidRejectedReason), DecidedBy: e.By, ClosedAt: tx.At(), DecidedPolicy: e.Policy}
	takeBack(tx, &t)
	h.hold(tx, c, t.Outside) // also if it is superseded: readers see it while the edit waits
	if h.superseded {
		return false
	}
	record(tx, &t)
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
			h.superseded, h.replaced = true, h.replaced || d.Status == domain.Approved
		case d.By.IsZero():
			h.automatic, h.key = *d, k
		case d.Ticket != ticket:
			h.reviewed = true
		}
	})
	return h
}

// hold pulls a published copy back, or moves a held copy from its own ticket to the raid's.
func (h *copyHistory) hold(tx *shard.Tx, c *domain.RaidCopy, text *domain.OutsideText) {
	if d := h.automatic; !d.Raid {
		d.Basis.Published = wasPublished(&d)
		holdForRaid(&d, c)
		if !h.superseded {
			tx.Delete(unaskedKey(c.Author, c.Subject))
		}
		h.replace(tx, d, text)
	}
}

// release restores the rules' decision about a copy. If they held it, it gets a ticket of its own.
func (h *copyHistory) release(tx *shard.Tx, text *domain.OutsideText) {
	if d := h.automatic; d.Raid {
		if d.Raid = false; d.Reason == raidReason {
			d.Status, d.Reason, d.Review = domain.Approved, "", wantsReview(d.Rules)
		}
		h.replace(tx, d, text)
	}
}

// replace overwrites the automatic decision and announces it. The rules' outcomes stay, so it still replays.
func (h *copyHistory) replace(tx *shard.Tx, d domain.Decision, text *domain.OutsideText) {
	d.Ticket, d.Told = d.ID, tx.Now()
	tx.Put(h.key, &d)
	recount(tx, &d, h.automatic.Status)
	tx.Emit(&domain.Moderated{Decision: d, Text: text})
}
