package chat

import (
	"fmt"
	"net/url"
	"strings"
	"unicode"

	"ticketing/domain"
)

// A Message is one line of plain text, and the link that follows it.
type Message struct {
	Text string
	Link string
}

// A Translator is like [fmt.Sprintf], but translates the format first. A nil Translator keeps it in English.
type Translator func(format string, values ...any) string

func (t Translator) sprintf(format string, values ...any) string {
	if t == nil {
		return fmt.Sprintf(format, values...)
	}
	return t(format, values...)
}

// TestMessage returns the message for a test. site is the server's public URL.
func TestMessage(t Translator, site string) Message {
	return Message{t.sprintf("Test message: tickets that need a moderator will be announced here."), site + "/queue"}
}

// ProblemMessage returns the message for a failed health check, or for its all-clear.
func ProblemMessage(t Translator, site string, p *domain.ServerProblem) Message {
	if p.Solved {
		return Message{t.sprintf("All clear: %s", oneLine(p.Message)), site + "/admin"}
	}
	return Message{t.sprintf("Server problem: %s", oneLine(p.Message)), site + "/admin"}
}

// TicketMessage returns one message for one or more alerts, which are in the order of their events: a link to the
// ticket if all are about the same one, and otherwise a summary. spaceName returns "" for a space that has no name.
func TicketMessage(t Translator, site string, alerts []domain.TicketAlert, spaceName func(slug string) string) Message {
	last := alerts[len(alerts)-1]
	tickets := map[domain.ID]bool{}
	urgent := map[domain.ID]bool{}
	space := last.Space
	for _, a := range alerts {
		tickets[a.Ticket] = true
		if a.Urgent() {
			urgent[a.Ticket] = true
		}
		if a.Space != last.Space {
			space = ""
		}
	}

	place := ""
	queue := site + "/queue"
	if space != "" {
		queue += "?space=" + url.QueryEscape(space)
		place = breakMentionsAndLinks.Replace(oneLine(spaceName(space)))
	}

	if len(tickets) == 1 {
		return Message{announce(t, last, place), site + last.Path()}
	}
	return Message{summarize(t, len(tickets), len(urgent), place), queue}
}

// announce returns the text about one ticket. place is the name of its space, or empty.
func announce(t Translator, a domain.TicketAlert, place string) string {
	switch what := describe(t, a); {
	case a.Urgent() && place != "":
		return t.sprintf("Urgent in %s: %s.", place, what)
	case a.Urgent():
		return t.sprintf("Urgent: %s.", what)
	case place != "":
		return t.sprintf("New ticket in %s: %s.", place, what)
	default:
		return t.sprintf("New ticket: %s.", what)
	}
}

// summarize is announce for several tickets.
func summarize(t Translator, tickets, urgent int, place string) string {
	switch {
	case urgent > 0 && place != "":
		return t.sprintf("%d new tickets in %s, %d urgent.", tickets, place, urgent)
	case urgent > 0:
		return t.sprintf("%d new tickets, %d urgent.", tickets, urgent)
	case place != "":
		return t.sprintf("%d new tickets in %s.", tickets, place)
	}
	return t.sprintf("%d new tickets.", tickets)
}

// describe returns a ticket's kind, its number of reports, and whether it was escalated.
func describe(t Translator, a domain.TicketAlert) string {
	text := kindName(t, a)
	if a.Reports > 1 {
		text += ", " + t.sprintf("%d reports", a.Reports)
	}
	if a.Escalated {
		text += ", " + t.sprintf("escalated to the operators")
	}
	return text
}

// kindName gives the same name to all content that rules hold or queue, so that a crisis does not stand out.
func kindName(t Translator, a domain.TicketAlert) string {
	switch {
	case a.Raid:
		return t.sprintf("spam wave")
	case a.SignUp:
		return t.sprintf("sign-up to approve")
	case a.LegalNotice:
		return t.sprintf("legal notice")
	case a.Kind == domain.TicketReport && a.Reports > 0:
		return t.sprintf("reported content")
	case a.Kind == domain.TicketAppeal:
		return t.sprintf("appeal")
	case a.Kind == domain.TicketSupport:
		return t.sprintf("support request")
	case a.Kind == domain.TicketRule:
		return t.sprintf("a rule needs attention")
	}
	return t.sprintf("content to review")
}

// breakMentionsAndLinks inserts zero-width spaces, because Mattermost and Telegram have no escape for mentions and
// URLs in the formats that we send.
var breakMentionsAndLinks = strings.NewReplacer("@", "@\u200b", "://", ":\u200b//", "](", "]\u200b(")

// oneLine collapses whitespace, and removes the characters that could reorder the rest of the line.
func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) {
			return -1
		}
		return r
	}, strings.Join(strings.Fields(text), " "))
}
