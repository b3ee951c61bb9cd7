package tickets

import (
	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
)

// nameTicket fills in the names of the users that a ticket refers to.
func nameTicket(t *api.Ticket, called func(domain.ID) string) {
	t.AuthorName = called(t.Author)
	t.OpenerName = called(t.Opener)
	t.DecidedByName = called(t.DecidedBy)
	for _, id := range t.Reporters {
		t.ReporterNames = append(t.ReporterNames, called(id))
	}
}

// nameCase fills in the user names of a ticket, its decisions and the author's history.
func nameCase(out *api.Case, called func(domain.ID) string) {
	nameTicket(&out.Ticket, called)
	for i := range out.Decisions {
		edge.NameDecision(&out.Decisions[i], called)
	}
	if out.History != nil {
		nameHistory(out.History, called)
	}
}

func nameHistory(h *api.History, called func(domain.ID) string) {
	h.Name = called(h.Author)
	for _, p := range h.Recent {
		if p.Decision != nil {
			edge.NameDecision(p.Decision, called)
		}
	}
}
