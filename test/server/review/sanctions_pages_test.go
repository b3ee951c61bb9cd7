package review_test

import (
	"slices"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// awaitNotifications waits until a person's notifications have these kinds, in any order, and all count as unread.
func awaitNotifications(s *testserver.Site, p testserver.Member, want ...string) {
	s.T.Helper()
	slices.Sort(want)
	s.Until("the notifications are "+strings.Join(want, ", "), func() bool {
		var kinds []string
		page := must(p.Notices(s.Ctx, client.Page{}))
		for _, n := range page.Items {
			kinds = append(kinds, n.Kind)
		}
		slices.Sort(kinds)
		return slices.Equal(kinds, want) && page.Unread == len(want)
	})
}

func TestBanOfASpammerNotifiesOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	spammer := s.MemberOf("sid", "member", "chess")
	ada := s.MemberOf("ada", "member", "chess")
	moe := s.MemberOf("moe", "moderator", "chess")

	posts := []client.Post{s.Post(spammer, "chess", "Cheap boards"), s.Post(spammer, "chess", "Cheap clocks")}
	earlier := s.Post(spammer, "chess", "Cheap pawns")
	must(moe.RemovePost(s.Ctx, earlier.ID, "*", "Off topic."))
	assert.Equal(t, "the author of the removal", s.LastDecision(earlier.ID).By, moe.ID)
	path := "/queue/" + must(ada.Report(s.Ctx, domain.KindPost, posts[0].ID, "Spam.")).ID.String()

	s.Do(moe.Token(), "POST", path+"/sanctions",
		hiddenFields(s.Get(moe.Token(), path).Want(200).Body, `id="ban-spammer"`).Encode()).WantRedirect()
	ban := must(moe.Sanctions(s.Ctx, "chess", client.SanctionFilter{}, client.Page{})).Items[0]
	assert.Equal(t, "the policy", ban.Policy, "spam")
	assert.Equal(t, "the reason", ban.Reason, "This is advertising.")

	s.AwaitSanctionContent(ban.ID, "removed")
	for _, p := range posts {
		awaitShown(s, ada, p, "")
	}

	awaitNotifications(s, spammer, "sanction", "rejected")

	s.Do(moe.Token(), "POST", "/moderation/sanctions/"+ban.ID.String()+"/undo", "").WantRedirect()
	for _, p := range posts {
		awaitShown(s, ada, p, p.Title)
	}

	awaitNotifications(s, spammer, "sanction", "rejected")
}

// Strikes count in one space, so the sanction that they suggest must not reach the others.
func TestSuggestedSanctionStaysInTheMainForum(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ann := s.MemberOf("Ann", "member", "chess")
	ticket := s.HeldTicket(ann, domain.FirstSpace)
	path := "/queue/" + ticket.ID.String()
	must(s.Operator.RejectViolation(s.Ctx, ticket.ID, "", "privacy", ""))
	page := s.Get(s.Operator.Token(), path).Want(200, "Mute for 24 hours").Body
	assert.Equal(t, "the click", s.Do(s.Operator.Token(), "POST", path+"/sanctions?urgent=1",
		hiddenFields(page, "Mute for 24 hours").Encode()).Location(), path+"?urgent=1")
	mute := must(s.Node.Services().Sanctions.SanctionsOf(s.Ctx, ann.ID))[0]
	assert.Equal(t, "server-wide", mute.ServerWide, false)
	assert.Equal(t, "a post in another space", s.Post(ann, "chess", "Good game").Status, domain.Approved)
}

func TestAppealOfAnAuthorWithoutANameShowsTheirID(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	must(s.Operator.Judge(s.Ctx, "chess",
		itemByKim("1", "Subscribe to my channel, earn money: videos.example/1", true)))
	appeal := client.ExternalAppeal{ID: "1", Reason: "It is my own stream."}
	appeal.Author.ID = "kim"
	ticket := must(s.Operator.AppealExternal(s.Ctx, "chess", appeal))
	s.Get(s.Operator.Token(), "/queue/"+ticket.ID.String()).Want(200, "<strong>kim:</strong> It is my own stream.")
}
