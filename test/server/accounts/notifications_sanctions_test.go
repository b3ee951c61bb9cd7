package accounts_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestABanSendsOneEmail(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	first := wantApproved(t, s.PostWithTitle(f.bob, "", "Tires", "Wide ones."))
	second := wantApproved(t, s.PostWithTitle(f.bob, "", "Saddles", "Soft ones."))
	await := func(want domain.Status) {
		for _, post := range []domain.ID{first.ID, second.ID} {
			s.Until("the post is "+want.String(), func() bool {
				return must(s.Operator.Post(s.Ctx, post)).Status == want
			})
			s.WantListedStatus(post, post, want)
		}
	}

	ban := must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{
		User:          f.bob.ID,
		Kind:          "ban",
		Reason:        "Too many offers.",
		RemoveContent: true,
	}))
	await(domain.Rejected)
	mail := f.wantEmails("bob: You were banned")[0]
	assert.Contains(t, "the email", mail.Text, "> Too many offers.", s.URL+domain.SanctionPath(ban.ID),
		"The restriction has no end date.", s.URL+domain.StatementPath(ban.ID))

	must(s.Operator.UndoSanction(s.Ctx, ban.ID))
	await(domain.Approved)
	f.wantEmails("bob: Your sanction was lifted")
}

func TestNoConversationEmailsDuringABan(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	s.MakePublic("club")

	club := wantApproved(t, s.PostWithTitle(f.bob, "club", "Rides", "Who joins on Sunday?")).ID
	own := wantApproved(t, s.Comment(f.bob, f.post, "Any steel frame.")).ID
	f.wantEmails("ann: Bob replied to you · Bicycles")

	must(s.Operator.CreateSanction(s.Ctx, "club", client.NewSanction{User: f.bob.ID, Kind: "ban", Reason: "Rude."}))
	f.wantEmails("bob: You were banned")
	wantApproved(t, s.Comment(f.ann, club, "I do, @bob."))
	wantApproved(t, s.Reply(f.ann, f.post, own, "Thank you."))
	f.wantEmails("bob: Ann replied to you · Bicycles")

	must(s.Operator.CreateSanction(s.Ctx, "", client.NewSanction{User: f.bob.ID, Kind: "ban", Reason: "Spam."}))
	f.wantEmails("bob: You were banned")
	wantApproved(t, s.Reply(f.ann, f.post, own, "Are you still there?"))
	f.wantEmails()
}
