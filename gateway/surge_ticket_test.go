package gateway

import (
	"context"
	"strings"
	"testing"

	"ticketing/domain"
)

// ruleTicket returns one ticket about a rule, for any ID.
type ruleTicket struct {
	domain.TicketService
	ticket *domain.Ticket
}

func (r ruleTicket) Ticket(context.Context, domain.ID) (domain.Ticket, error) { return *r.ticket, nil }

func (r ruleTicket) Case(context.Context, domain.ID) (domain.TicketCase, error) {
	return domain.TicketCase{Ticket: *r.ticket}, nil
}

// listedRuleTicket is a read model whose only ticket is an open one about a rule.
type listedRuleTicket struct {
	domain.QueryService
	ticket *domain.Ticket
}

func (r listedRuleTicket) Totals(context.Context) (domain.Totals, error) {
	return domain.Totals{Open: map[string]uint64{r.ticket.Kind.String(): 1}}, nil
}

func (r listedRuleTicket) Tickets(_ context.Context, f domain.TicketFilter, _ domain.Page) (domain.TicketPage, error) {
	if (f.Kind != 0 && f.Kind != r.ticket.Kind) || (f.NoRules && !r.ticket.Automatic) {
		return domain.TicketPage{}, nil
	}
	return domain.TicketPage{Tickets: []domain.Ticket{*r.ticket}}, nil
}

func TestModeratorsSeeTheTicketOfASurge(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	moderator := s.signedIn("mod", domain.RoleModerator)
	ticket := &domain.Ticket{ID: domain.ID{0, 0, 1}, Kind: domain.TicketRule, State: domain.TicketOpen, Rule: "spam",
		CreatedAt: s.clock.now()}
	s.g.edge.Services.Tickets = ruleTicket{s.node.Tickets, ticket}
	s.g.edge.Services.Query = listedRuleTicket{s.node.Query, ticket}
	path := "/queue/" + ticket.ID.String()
	moderator.do("GET", path, "").want(404) // a quarantine is for operators
	counted := func() bool {
		return strings.Contains(string(moderator.do("GET", "/queue", "").want(200).Body), `1<span class="sr"> waiting`)
	}
	if counted() {
		t.Error("the badge counts a ticket that the moderator cannot see")
	}

	if ticket.Automatic = true; !counted() {
		t.Error("the badge does not count the ticket")
	}
	page := string(moderator.do("GET", path, "").want(200).Body)
	for _, want := range []string{"Rule spam rejects more than usual", "Edit the rules", "Restore stopped content"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page lacks %q", want)
		}
	}
}
