package content_test

import (
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestHeldContentOfADeletedAccountGetsNoTicket(t *testing.T) {
	t.Parallel()
	from, to := newExportSite(t), newExportSite(t)
	ann, bob := from.signUp("Ann"), from.signUp("Bob")
	open := func(s *exportSite) []client.Ticket {
		return must(s.Operator.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items
	}
	must(ann.CreatePost(from.ctx, "", "A link", "There is more at bit.ly/abc"))
	kept := must(bob.CreatePost(from.ctx, "", "Another link", "See bit.ly/def for the rest"))
	from.equal("open tickets", len(open(from)), 2)
	must(0, ann.RemoveMe(from.ctx, password))

	to.restore(from.export(from.Operator, ""), nil)
	// The server has one shard, so this post's ticket comes after those of the import.
	last := must(to.signUp("Cyd").CreatePost(to.ctx, "", "A third link", "It is all at bit.ly/ghi"))
	var subjects []domain.ID
	for _, ticket := range open(to) {
		subjects = append(subjects, ticket.Subject)
	}
	if len(subjects) != 2 || !slices.Contains(subjects, kept.ID) || !slices.Contains(subjects, last.ID) {
		t.Errorf("tickets about %v, want only %v and %v", subjects, kept.ID, last.ID)
	}
}
