package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

func TestABanSendsOneEmail(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	first, second := f.publishPost(f.bob, "Tires", "Wide ones."), f.publishPost(f.bob, "Saddles", "Soft ones.")
	await := func(want domain.Status) {
		poll.Until(t, "both posts are "+want.String(), func() bool {
			return f.status(first.ID, first.ID) == want && f.status(second.ID, second.ID) == want
		})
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

func TestNoConversationEmailsDuringABan(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	must(f.Operator.ChangeSpace(f.ctx, "club", domain.SpaceChange{Public: new(true)}))
	club := f.publishPost(f.in("club", f.bob), "Rides", "Who joins on Sunday?").ID
	own := f.comment(f.bob, f.post, top, "Any steel frame.")
	f.expect("ann: Bob replied to you · Bicycles")

	must(f.Operator.CreateSanction(f.ctx, "club", client.NewSanction{User: f.bob.id, Kind: "ban", Reason: "Rude."}))
	f.expect("bob: You were banned")
	f.comment(f.ann, club, top, "I do, @bob.")
	f.comment(f.ann, f.post, own, "Thank you.")
	f.expect("bob: Ann replied to you · Bicycles")

	must(f.Operator.CreateSanction(f.ctx, "", client.NewSanction{User: f.bob.id, Kind: "ban", Reason: "Spam."}))
	f.expect("bob: You were banned")
	f.comment(f.ann, f.post, own, "Are you still there?")
	f.expect()
}
