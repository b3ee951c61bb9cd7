package domain

import "slices"

// Staff do not read complaints about themselves. If that would leave a complaint without a reader who can decide it, an
// operator reads it as the last resort, without learning who sent it. This is derived from the current staff on every
// read, so it follows promotions, demotions and bans.

// ConcealedFrom reports whether [TicketCase.For] hides a complaint from an operator who might have to handle it.
// A closed ticket needs no reader, except the one who decided it, or one who can answer an undecided notice.
func (c TicketCase) ConcealedFrom(p Principal) bool {
	t := &c.Ticket
	needsReader := t.State == TicketOpen || t.DecidedBy == p.ID || (t.DecidedBy.IsZero() && t.Notices > 0)
	if !needsReader || !p.Operates(t.Space) || !t.HandledBy(p) {
		return false
	}

	return t.isReportAbout(p.ID) ||
		slices.ContainsFunc(c.Notices, func(n LegalNotice) bool { return slices.Contains(n.Concerns, p.ID) })
}

// ForLastResort is like [TicketCase.For], but adds the reports and notices that none of the space's active staff can
// both read and decide. It sets LastResort if there are any.
func (c TicketCase) ForLastResort(p Principal, staff []Principal) TicketCase {
	seen := c.For(p)
	if !c.ConcealedFrom(p) {
		return seen
	}

	others := c.otherReviewers(p, staff)
	accused := c.Ticket.isReportAbout(p.ID)
	if accused && len(others) == 0 {
		seen.LastResort = true
		seen.Ticket.Text = c.Ticket.Text
		seen.Timeline = anonymousTimeline(c.Timeline, p.ID)
	}

	seen.Notices = nil
	for _, n := range c.Notices {
		reads := func(reader Principal) bool { return !slices.Contains(n.Concerns, reader.ID) }
		switch {
		case !accused && reads(p):
			seen.Notices = append(seen.Notices, n)
		case !slices.ContainsFunc(others, reads):
			seen.LastResort = true
			if !n.Details.Shared {
				n = n.withoutSender()
			}
			seen.Notices = append(seen.Notices, n)
		}
	}

	if seen.LastResort {
		seen.Reported = c.Reported
	}
	return seen
}

// otherReviewers returns the staff apart from p who can read and decide a report. An escalation leaves it to the
// operators, unless p has escalated it.
func (c TicketCase) otherReviewers(p Principal, staff []Principal) []Principal {
	t := &c.Ticket
	escalated := slices.ContainsFunc(c.Timeline, func(e TicketEntry) bool {
		return e.Kind == EntryEscalated && e.By.ID != p.ID
	})

	return slices.DeleteFunc(slices.Clone(staff), func(other Principal) bool {
		return other.ID == p.ID || other.ID == t.Author || !t.HandledBy(other) || t.Impartial(other, Ticket{}) != nil ||
			(escalated && !other.Operates(t.Space))
	})
}

// anonymousTimeline keeps the reports without their writers. It omits other moderators' notes, which may name them.
func anonymousTimeline(entries []TicketEntry, reader ID) (seen []TicketEntry) {
	for _, e := range entries {
		switch {
		case e.By.ID == reader:
			seen = append(seen, e)
		case e.Kind == EntryJoined || !e.Internal():
			e.By = Author{}
			seen = append(seen, e)
		}
	}
	return seen
}

// withoutSender removes the sender's name and address, and the replies of moderators who knew them. The sender's own
// words stay as they are: a gap in place of a name would show which of the people in the content is the sender.
func (n LegalNotice) withoutSender() LegalNotice {
	n.SenderHidden = true
	n.Details.Name = ""
	n.Details.Email = ""
	n.Details.Replies = slices.DeleteFunc(slices.Clone(n.Details.Replies), func(r LegalReply) bool {
		return !r.FromSender && !r.SenderHidden
	})
	return n
}
