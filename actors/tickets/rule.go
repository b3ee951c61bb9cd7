package tickets

import (
	"encoding/binary"
	"fmt"

	"ticketing/domain"
	"ticketing/runtime/shard"
)

// ruleTickets is the slot of tickets about rules. Control events have no slot of their own and are routed to slot 0.
const ruleTickets domain.Slot = 0

// ruleSubject returns the synthetic subject ID for tickets about a rule.
func ruleSubject(rule string) domain.ID {
	return domain.NewID(ruleTickets, domain.ID{}.Time(), domain.Hash64([]byte("rule"), []byte(rule)))
}

// pluginChanged opens a ticket for operators when a version is quarantined or one of its configurations is abandoned.
// If the rule already has an open ticket, the report is added to it.
func (s *service) pluginChanged(tx *shard.Tx, ev *domain.Event, e *domain.PluginChanged) error {
	c := &e.Change
	var text string
	switch {
	case c.To == domain.VersionQuarantined:
		text = fmt.Sprintf("The version %s of the rule %s was %s and is in quarantine until %s: %s.", c.Version,
			c.Name, c.From, c.Until.UTC().Format("15:04:05 UTC"), c.Why)
	case c.GivenUp != "":
		text = fmt.Sprintf("The version %s of the rule %s goes on %s.", c.Version, c.Name, c.Why)
	default:
		return nil
	}
	reportRule(tx, ev, &domain.Ticket{Rule: c.Name, Text: text}, "quarantine")
	return nil
}

// ruleSurged opens a ticket for moderators when a rule falls back to holding. Closing the ticket ends the fallback.
func (s *service) ruleSurged(tx *shard.Tx, ev *domain.Event, e *domain.RuleSurge) error {
	const format = "The rule %s rejected %d of the last %d items, far more than usual. It holds content for " +
		"review instead, until you change the rule or close this ticket."
	text := fmt.Sprintf(format, e.Rule, e.Rejected, e.Evaluated)
	reportRule(tx, ev, &domain.Ticket{Rule: e.Rule, Text: text, Space: e.Space, Automatic: true}, "surge")
	return nil
}

// trialStarted opens a ticket that only an operator can close. It stays open when the trial ends, so that a key cannot
// hide a short trial.
func trialStarted(tx *shard.Tx, ev *domain.Event, e *domain.TrialStarted) error {
	const format = "The API key “%s” started a trial in the space %s. During a trial, the rules and sanctions are " +
		"not enforced on external content."
	reportRule(tx, ev, &domain.Ticket{
		Rule:      domain.TrialTicketRule(e.Space),
		Text:      fmt.Sprintf(format, e.Key, e.Space),
		Space:     e.Space,
		Automatic: true,
	}, "trial")
	return nil
}

// learningChanged opens or closes the ticket that tells a space's operators about a learned model.
func learningChanged(tx *shard.Tx, ev *domain.Event, e *domain.LearningChanged) error {
	if e.Text != "" {
		reportRule(tx, ev, &domain.Ticket{Rule: e.TicketRule(), Text: e.Text, Space: e.Space, Automatic: true},
			"learning")
	} else if open, ok := findOpenTicket(tx, domain.ID{}, domain.TicketRule, ruleSubject(e.TicketRule())); ok {
		closeObsolete(tx, &open, domain.OutcomeAnswered, "")
	}
	return nil
}

// reportRule opens t, or adds its text to the open ticket about the same rule.
func reportRule(tx *shard.Tx, ev *domain.Event, t *domain.Ticket, cause string) {
	if open, ok := findOpenTicket(tx, domain.ID{}, domain.TicketRule, ruleSubject(t.Rule)); ok {
		addNote(tx, &open, t.Text)
		return
	}
	hash := domain.Hash64([]byte(cause), []byte(t.Rule), binary.BigEndian.AppendUint64(nil, ev.Seq))
	t.ID = domain.NewID(ruleTickets, tx.At(), hash)
	t.Kind = domain.TicketRule
	openAutomatically(tx, t)
}
