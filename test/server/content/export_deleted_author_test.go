package content_test

import (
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
	from.until("both are held", func() bool { return len(open(from)) == 2 })
	must(0, ann.RemoveMe(from.ctx, password))

	to.restore(from.export(from.Operator, ""), nil)
	// The server has one shard, so this post's ticket comes after those of the import.
	last := must(to.signUp("Cyd").CreatePost(to.ctx, "", "A third link", "It is all at bit.ly/ghi"))
	to.until("only the living authors have tickets", func() bool {
		all := open(to)
		return len(all) == 2 && (all[0].Subject == kept.ID && all[1].Subject == last.ID ||
			all[0].Subject == last.ID && all[1].Subject == kept.ID)
	})
}
