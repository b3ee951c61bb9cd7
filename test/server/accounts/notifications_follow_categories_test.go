package accounts_test

import (
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/testserver"
)

func TestFollowCategory(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	s.Advance(time.Second)
	must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: new("Help")}))
	must(f.bob.FollowCategory(s.Ctx, "help"))
	setEmailSettings(s, f.bob, client.EmailSettings{Spaces: "immediate"})
	post := must(f.ann.CreatePost(s.Ctx, "", "Tents", "Which one is light?", client.WithCategory("help"))).ID
	wantApproved(t, s.Comment(f.ann, post, "It has to fit in a pannier."))
	wantApproved(t, s.PostWithTitle(f.ann, "", "Stoves", "This topic has no category."))
	wantNotifications(s, f.bob, "space", "space")
	f.wantEmails("bob: Ann started a topic · Tents", "bob: Ann wrote a new comment · Tents")

	followSpace(s, f.bob, "-")
	wantApproved(t, s.Comment(f.ann, post, "One notification for two follows."))
	wantNotifications(s, f.bob, "space", "space", "space")

	must(f.bob.UnfollowCategory(s.Ctx, "help"))
	wantNotifications(s, f.bob, "space")
}
