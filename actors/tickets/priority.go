package tickets

import (
	"fmt"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// An open ticket's rank only rises, so that no later report, from whomever, can delay a review.

const (
	// urgentWeight is the weight of reporters that makes a ticket urgent: established ones weigh 1, trusted ones 2.
	urgentWeight = 3
	// reservedReporters are places beyond maxReporters that new accounts cannot fill.
	reservedReporters = domain.MaxHideAfterReports
)

func (s *service) settings() domain.QueueSettings {
	var site *domain.Site
	if s.raids != nil {
		site = s.raids.Site()
	}
	return site.QueueSettings()
}

// setRank gives a ticket a rank whose due time counts from now.
func setRank(tx *shard.Tx, t *domain.Ticket, r domain.TicketRank) {
	r.Since = tx.At()
	t.Ranked = r
}

// raise gives a ticket a higher rank, and reports whether it did. The due time counts from now, unless the ticket was
// already due earlier than that.
func (s *service) raise(tx *shard.Tx, t *domain.Ticket, r domain.TicketRank) bool {
	old := t.Rank()
	newCrisis := r.Cause == domain.CauseCrisis && !t.Crisis() // it replaces any other cause of urgency
	if !r.Outranks(old) && !newCrisis {
		return false
	}
	setRank(tx, t, r)
	settings := s.settings()
	if latest := settings.Due(old).Add(-settings.Allowed(r)); latest.Before(tx.At()) {
		t.Ranked.Since = latest
	}
	return true
}

// reportRank ranks one report. Content with an open held ticket is unpublished, whatever the caller knows.
func reportRank(tx *shard.Tx, c *domain.OpenTicket) domain.TicketRank {
	facts := c.Report
	if held, ok := findOpenTicket(tx, c.Author, domain.TicketHeld, c.Subject); ok && held.Rev <= c.Rev {
		facts.Unpublished = true
	}
	return facts.Rank(c.Policy.Severity, c.Text, tx.At())
}

func (s *service) rankFirstReport(tx *shard.Tx, t *domain.Ticket, c *domain.OpenTicket) {
	t.Policy = c.Policy
	setRank(tx, t, reportRank(tx, c))
	s.countReporter(tx, t, c)
}

func (s *service) rankReport(tx *shard.Tx, t *domain.Ticket, c *domain.OpenTicket) {
	if c.Policy.Severity > t.Policy.Severity {
		t.Policy = c.Policy
	}
	s.raise(tx, t, reportRank(tx, c))
}

// hasRoomFor reports whether a ticket can list another reporter.
func hasRoomFor(t *domain.Ticket, c *domain.OpenTicket) bool {
	trusted := c.Report.Standing == domain.ReporterTrusted
	return len(t.Reporters) < maxReporters || (trusted && len(t.Reporters) < maxReporters+reservedReporters)
}

// countReporter counts a further reporter. New and unreliable ones do not count, however many there are.
func (s *service) countReporter(tx *shard.Tx, t *domain.Ticket, c *domain.OpenTicket) {
	if c.Report.Standing < domain.ReporterEstablished {
		return
	}

	t.Tally.Established++
	if c.Report.Standing == domain.ReporterTrusted {
		t.Tally.Trusted++
	}
	limit := s.settings().HideAfterReports
	if !t.Subject.IsZero() {
		t.Tally.Hide = limit > 0 && int(t.Tally.Trusted) >= limit
	}
	minor := c.Policy.Severity == domain.PolicyLow || c.Report.Unpublished
	if t.Tally.Hide || (!minor && t.Tally.Established+t.Tally.Trusted >= urgentWeight) {
		s.raise(tx, t, domain.TicketRank{Priority: domain.PriorityUrgent, Cause: domain.CauseReporters})
	}
}

// ruleRank returns the rank that the rules ask for, which has no priority if they ask for none. Held content that
// mentions its author's death is never low, because it may be a crisis that the rules have missed.
func ruleRank(d *domain.Decision) domain.TicketRank {
	if inCrisis(d) {
		return domain.TicketRank{Priority: domain.PriorityUrgent, Cause: domain.CauseCrisis}
	}

	priority := d.RulePriority()
	if d.Status == domain.Held && isLive(d) && d.MentionsSelfHarm() {
		priority = max(priority, domain.PriorityNormal)
	}
	return domain.TicketRank{Priority: priority, Cause: domain.CauseRule}
}

// inCrisis reports whether an author may need help now. Imported content is too old for that.
func inCrisis(d *domain.Decision) bool { return d.Crisis() && isLive(d) }

// isLive reports whether a decision is about content that was not imported.
func isLive(d *domain.Decision) bool { return d.Kind == domain.KindText || !d.Subject.Timeless() }

// rankDecision gives a new ticket the policy and the rank that follow from a decision of the rules.
func rankDecision(tx *shard.Tx, t *domain.Ticket, d *domain.Decision) {
	t.Policy = d.Policy
	if r := ruleRank(d); r.Priority != 0 {
		setRank(tx, t, r)
	} else if d.Reports > 0 || d.ReasonCode() == domain.ReasonHiddenByReports { // published until it was reported
		setRank(tx, t, domain.TicketRank{Priority: domain.PriorityNormal, Cause: domain.CauseReporters})
	}
}

// rankByRules raises the open tickets about an item to the band that a rule has set.
func (s *service) rankByRules(tx *shard.Tx, d *domain.Decision) {
	r := ruleRank(d)
	if r.Priority == 0 {
		return
	}
	for _, kind := range []domain.TicketKind{domain.TicketHeld, domain.TicketReport} {
		t, ok := findOpenTicket(tx, d.Author, kind, d.Subject)
		if ok && (kind == domain.TicketReport || t.Rev == d.Rev) && s.raise(tx, &t, r) {
			saveAndEmit(tx, &t)
		}
	}
}

// reportPrioritized raises an open report to the band that a rule asks for, and notes which rule that is.
func (s *service) reportPrioritized(tx *shard.Tx, _ *domain.Event, e *domain.ReportPrioritized) error {
	var t domain.Ticket
	if !tx.Get(key(e.Ticket), &t) || t.State != domain.TicketOpen {
		return nil
	}
	if !s.raise(tx, &t, domain.TicketRank{Priority: e.Priority, Cause: domain.CauseRule}) {
		return nil
	}

	if t.Notes >= domain.MaxTicketNotes { // addNote would not save the ticket
		saveAndEmit(tx, &t)
	}
	addNote(tx, &t, fmt.Sprintf("The rule “%s” raised the priority because of the reports.", e.Rule))
	return nil
}
