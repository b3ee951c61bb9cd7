package tickets

import (
	"slices"

	"ticketing/api"
	"ticketing/domain"
)

// conversationOf returns the messages around a ticket's external content, and marks who wrote them.
func conversationOf(found *domain.TicketCase) (all []api.TicketMessage) {
	t := &found.Ticket
	for _, m := range found.Context {
		all = append(all, api.TicketMessage{
			ID:         m.Key,
			Author:     api.ExternalPerson{ID: m.Writer, Name: m.Name},
			Text:       m.Text,
			Truncated:  m.Truncated,
			ByAuthor:   m.Author == t.Author,
			ByReporter: slices.Contains(t.Reporters, m.Author),
		})
	}
	return all
}
