package notifications_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestABanSendsOneEmail(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	first, second := f.publishPost(f.bob, "Tires", "Wide ones."), f.publishPost(f.bob, "Saddles", "Soft ones.")
	await := func(want domain.Status) {
		f.await(first.ID, first.ID, want)
		f.await(second.ID, second.ID, want)
	}
	ban := must(f.Operator.CreateSanction(f.ctx, "", client.NewSanction{User: f.bob.id, Kind: "ban",
		Reason: "Too many offers.", RemoveContent: true}))
	await(domain.Rejected)
	f.contains(f.expect("bob: You were banned")[0].Text, "> Too many offers.", f.URL+domain.SanctionPath(ban.ID),
		"The restriction has no end date.", f.URL+domain.StatementPath(ban.ID))
	must(f.Operator.UndoSanction(f.ctx, ban.ID))
	await(domain.Approved)
	f.expect("bob: Your sanction was lifted")
}
