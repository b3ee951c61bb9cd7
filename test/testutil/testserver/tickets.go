package testserver

import (
	"slices"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
)

// OpenTickets returns the first 100 open tickets of all spaces.
func (s *Site) OpenTickets() []client.Ticket { return s.openTickets(s.Operator) }

func (s *Site) openTickets(moderator *client.Client) []client.Ticket {
	return Must(moderator.Tickets(s.Ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{Limit: 100})).Items
}

// WantOpenTickets returns the open tickets that a moderator sees, and ends the test unless there are n.
func (s *Site) WantOpenTickets(moderator *client.Client, n int) []client.Ticket {
	s.T.Helper()
	s.WaitIdle() // also where the barrier is off, as in benchmarks
	open := s.openTickets(moderator)
	if len(open) != n {
		s.T.Fatalf("%d tickets are open, want %d", len(open), n)
	}
	return open
}

// Ticket returns the first open ticket that matches.
func (s *Site) Ticket(matches func(client.Ticket) bool) client.Ticket {
	s.T.Helper()
	open := s.OpenTickets()
	i := slices.IndexFunc(open, matches)
	if i < 0 {
		s.T.Fatalf("none of the %d open tickets matches", len(open))
	}
	return open[i]
}

// TicketAbout returns the open ticket about a post, a comment or an account.
func (s *Site) TicketAbout(subject domain.ID) client.Ticket {
	s.T.Helper()
	return s.Ticket(func(t client.Ticket) bool { return t.Subject == subject })
}

// TicketAboutExternal returns the open ticket of a kind about an external item.
func (s *Site) TicketAboutExternal(kind domain.TicketKind, id string) client.Ticket {
	s.T.Helper()
	return s.Ticket(func(t client.Ticket) bool { return t.Kind == kind && t.Outside != nil && t.Outside.ID == id })
}

// HeldTicket writes a post that the rules hold, and returns its ticket.
func (s *Site) HeldTicket(by Caller, space string) client.Ticket {
	s.T.Helper()
	return s.TicketAbout(s.Post(by, space, HeldText).ID)
}

// Decide has the operator close the open ticket about a subject, with the outcome "approve" or "reject".
func (s *Site) Decide(subject domain.ID, outcome, note string) {
	s.T.Helper()
	ticket := s.TicketAbout(subject)
	decided := Must(s.Operator.Decide(s.Ctx, ticket.ID, "*", outcome, note))
	assert.Equal(s.T, "the decided ticket", decided.ID, ticket.ID)
}

// WantTicketState reads tickets again, and checks their state.
func (s *Site) WantTicketState(want domain.TicketState, tickets ...client.Ticket) {
	s.T.Helper()
	for _, t := range tickets {
		assert.Equal(s.T, "the ticket's state", Must(s.Operator.Ticket(s.Ctx, t.ID)).State, want)
	}
}

// LastDecision returns the newest decision about a post or comment.
func (s *Site) LastDecision(subject domain.ID) domain.Decision {
	all := Must(s.Operator.Decisions(s.Ctx, subject))
	return all[len(all)-1]
}
