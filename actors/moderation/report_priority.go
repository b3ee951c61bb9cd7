package moderation

import (
	"ticketing/domain"
	"ticketing/internal/rules/conditions"
	"ticketing/runtime/shard"
)

// prioritizeReviewed lets the rules raise the priority of a report about a published revision that a moderator has
// approved or written. last is its standing decision, which the rules cannot change.
func (s *service) prioritizeReviewed(tx *shard.Tx, t *domain.Ticket, last *domain.Decision) error {
	if last.Status != domain.Approved || !mayRise(t) {
		return nil
	}

	automatic := lastAutomatic(revisionDecisions(tx, last.Author, last.Subject, last.Rev), last.Rev)
	if automatic == nil || automatic.InTrial() {
		return nil
	}
	e, ok := storedInput(&tx.View, automatic.ID)
	if !ok {
		return nil
	}

	run, err := s.runOnReport(tx, t, automatic, &e.Item)
	if err == nil {
		run.prioritize(tx, t)
	}
	return err
}

// mayRise reports whether a rule could raise a ticket's priority.
func mayRise(t *domain.Ticket) bool {
	return domain.TicketRank{Priority: domain.PriorityUrgent}.Outranks(t.Rank())
}

// prioritize announces the highest priority that a rule asks for because of the reports, if it would raise their
// ticket. No decision is stored, because the content stays as it is.
func (run *reportRun) prioritize(tx *shard.Tx, t *domain.Ticket) {
	if !mayRise(t) {
		return
	}

	highest := domain.ReportPrioritized{Ticket: t.ID}
	for i := range run.with.Outcomes {
		o := &run.with.Outcomes[i]
		base := run.baseOf(o)
		if base == nil || priorityOf(o) == 0 {
			continue
		}
		if priority, rule := priorityFromReports(&tx.View, o, base); priority > highest.Priority {
			highest.Priority = priority
			highest.Rule = rule
		}
	}

	if (domain.TicketRank{Priority: highest.Priority}).Outranks(t.Rank()) {
		tx.Emit(&highest)
	}
}

// priorityFromReports returns the priority that an outcome asks for only with the report count, or zero, and the name
// of the rule that does so. base is the outcome without the count.
func priorityFromReports(v *shard.View, o, base *domain.RuleOutcome) (highest domain.TicketPriority, rule string) {
	plugin := conditions.PluginOf(o)
	if plugin != conditions.Plugin && priorityOf(o) > priorityOf(base) {
		return priorityOf(o), plugin
	}

	for _, r := range addedMatches(v, o, base) {
		var p domain.TicketPriority
		if p.UnmarshalText([]byte(r.QueuePriority)) == nil && p > highest {
			highest = p
			rule = r.Name
		}
	}
	return highest, rule
}

func priorityOf(o *domain.RuleOutcome) domain.TicketPriority {
	return (&domain.Decision{Rules: []domain.RuleOutcome{*o}}).RulePriority()
}
