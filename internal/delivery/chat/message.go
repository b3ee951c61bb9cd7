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

// TestMessage returns the message for a test. site is the server's public URL.
func TestMessage(site string) Message {
	return Message{"Test message: tickets that need a moderator will be announced here.", site + "/queue"}
}

// ProblemMessage returns the message for a failed health check, or for its all-clear.
func ProblemMessage(site string, p *domain.ServerProblem) Message {
	if p.Solved {
		return Message{"All clear: " + oneLine(p.Message), site + "/admin"}
	}
	return Message{"Server problem: " + oneLine(p.Message), site + "/admin"}
}

// TicketMessage returns one message for one or more alerts, which are in the order of their events: a link to the
// ticket if all are about the same one, and otherwise a summary. spaceName returns "" for a space that has no name.
func TicketMessage(site string, alerts []domain.TicketAlert, spaceName func(slug string) string) Message {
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
		if name := spaceName(space); name != "" {
			place = " in " + breakMentionsAndLinks.Replace(oneLine(name))
		}
	}

	switch {
	case len(tickets) == 1 && last.Urgent():
		return Message{fmt.Sprintf("Urgent%s: %s.", place, describe(last)), site + last.Path()}
	case len(tickets) == 1:
		return Message{fmt.Sprintf("New ticket%s: %s.", place, describe(last)), site + last.Path()}
	case len(urgent) > 0:
		return Message{fmt.Sprintf("%d new tickets%s, %d urgent.", len(tickets), place, len(urgent)), queue}
	}
	return Message{fmt.Sprintf("%d new tickets%s.", len(tickets), place), queue}
}

// describe returns a ticket's kind, its number of reports, and whether it was escalated.
func describe(a domain.TicketAlert) string {
	text := kindName(a)
	if a.Reports > 1 {
		text += fmt.Sprintf(", %d reports", a.Reports)
	}
	if a.Escalated {
		text += ", escalated to the operators"
	}
	return text
}

// kindName gives the same name to all content that rules hold or queue, so that a crisis does not stand out.
func kindName(a domain.TicketAlert) string {
	switch {
	case a.Raid:
		return "spam wave"
	case a.SignUp:
		return "sign-up to approve"
	case a.LegalNotice:
		return "legal notice"
	case a.Kind == domain.TicketReport && a.Reports > 0:
		return "reported content"
	case a.Kind == domain.TicketAppeal:
		return "appeal"
	case a.Kind == domain.TicketSupport:
		return "support request"
	case a.Kind == domain.TicketRule:
		return "a rule needs attention"
	}
	return "content to review"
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
