package web

import (
	"strings"

	"ticketing/domain"
)

// verdict is what an outcome of a ticket means for the item that the ticket is about, whose kind stands for "it". The API calls outcomes by other names.
type verdict struct {
	button string // what a moderator is about to do
	done   string // who did it comes before
	notice string // what the page after it says
	badge  string
}

type verdictKey struct {
	kind    domain.TicketKind
	outcome string
}

var verdicts = map[verdictKey]verdict{
	{domain.TicketHeld, domain.OutcomeApprove}: {"Publish the it", "published the it",
		"The it was published.", "published"},
	{domain.TicketHeld, domain.OutcomeReject}: {"Reject the it", "rejected the it", "The it was rejected.",
		"rejected"},
	{domain.TicketReport, domain.OutcomeApprove}: {"Keep the it", "kept the it", "The it was kept.", "kept"},
	{domain.TicketReport, domain.OutcomeReject}: {"Remove the it", "removed the it", "The it was removed.",
		"removed"},
	{domain.TicketReport, domain.OutcomeAnswered}: {"Close the report", "closed the report",
		"The report was closed.", "closed"},
	{domain.TicketAppeal, domain.OutcomeApprove}: {"Publish the it", "published the it",
		"The it was published.", "published"},
	{domain.TicketAppeal, domain.OutcomeReject}: {"Turn down the appeal", "turned down the appeal",
		"The appeal was turned down.", "turned down"},
	{domain.TicketSupport, domain.OutcomeAnswered}: {"Close as answered", "closed the ticket",
		"The ticket was closed.", "answered"},
	{domain.TicketRule, domain.OutcomeAnswered}: {"Close", "closed the ticket", "The ticket was closed.",
		"closed"},
}

// verdictOf finds the words for an outcome. What ends without anybody's decision has a badge only.
func verdictOf(kind domain.TicketKind, item domain.ItemKind, outcome string) verdict {
	v, ok := verdicts[verdictKey{kind, outcome}]
	switch {
	case ok:
	case outcome == domain.OutcomeSuperseded:
		v.badge = "settled"
	case outcome == domain.OutcomeWithdrawn:
		v.badge = "closed"
	default:
		v.badge = outcome
	}
	for _, s := range []*string{&v.button, &v.done, &v.notice} {
		*s = strings.ReplaceAll(*s, "the it", "the "+item.String())
		*s = strings.ReplaceAll(*s, "The it", "The "+item.String())
	}
	return v
}

// buttonWord says what a decision about a ticket would do.
func buttonWord(t domain.Ticket, outcome string) string {
	return verdictOf(t.Kind, t.Item, outcome).button
}

// ticketBadge says how a ticket has ended.
func ticketBadge(t domain.Ticket) string { return verdictOf(t.Kind, t.Item, t.Outcome).badge }

// Verdict names what was decided about a ticket, for [Decided].
func Verdict(t *domain.Ticket) string {
	return t.Kind.String() + "-" + t.Item.String() + "-" + t.Outcome
}

// decidedNotice says what was decided, by the name that Verdict has given, or about n tickets at once by their outcome.
func decidedNotice(name string, n int) string {
	switch name {
	case domain.OutcomeApprove:
		return Count(n, "item was", "items were") + " published."
	case domain.OutcomeReject:
		return Count(n, "item was", "items were") + " removed."
	}
	var kind domain.TicketKind
	var item domain.ItemKind
	parts := strings.Split(name, "-")
	if len(parts) != 3 || kind.UnmarshalText([]byte(parts[0])) != nil || parts[1] != "" && item.UnmarshalText([]byte(parts[1])) != nil {
		return ""
	}
	return verdictOf(kind, item, parts[2]).notice
}

// OutcomeWords say what somebody did who decided a ticket: published the comment.
func OutcomeWords(t *domain.Ticket, outcome string) string {
	return verdictOf(t.Kind, t.Item, outcome).done
}

// goneText says that there is nothing any more that a ticket would be about.
func goneText(t domain.Ticket) string { return "The " + t.Item.String() + " no longer exists." }

// TicketResult tells those who opened a ticket, or joined it, how it ended; "" while it is open.
func TicketResult(t domain.Ticket) string {
	what := t.Item.String()
	switch {
	case t.State != domain.TicketClosed:
		return ""
	case t.Kind == domain.TicketReport && t.Outcome == domain.OutcomeReject:
		return "The " + what + " was removed. Thank you."
	case t.Kind == domain.TicketReport && t.Outcome == domain.OutcomeApprove:
		return "A moderator looked at the " + what + " and decided to keep it. Thank you for telling us."
	case t.Kind == domain.TicketReport && t.Outcome == domain.OutcomeAnswered:
		return "A moderator has dealt with your report. Thank you."
	case t.Outcome == domain.OutcomeWithdrawn:
		return "The " + what + " was deleted, so there is nothing left to decide."
	case t.Kind == domain.TicketSupport && t.Note != "":
		return "A moderator has answered you."
	case t.Kind == domain.TicketSupport:
		return "A moderator has closed your question."
	case t.Outcome == domain.OutcomeApprove:
		return "The " + what + " was published."
	case t.Outcome == domain.OutcomeReject && t.Kind == domain.TicketAppeal:
		return "A moderator looked at the " + what + " again and decided not to publish it."
	case t.Outcome == domain.OutcomeReject:
		return "The " + what + " was not published."
	}
	return "This has been settled."
}
