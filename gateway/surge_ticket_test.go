package gateway

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func TestModeratorsSeeTheTicketOfASurge(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	moderator := s.signedIn("mod", domain.RoleModerator)
	ticket := &domain.Ticket{ID: domain.ID{0, 0, 1}, Kind: domain.TicketRule, State: domain.TicketOpen, Rule: "spam",
		CreatedAt: s.clock.now()}
	s.m.tickets = append(s.m.tickets, ticket)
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
