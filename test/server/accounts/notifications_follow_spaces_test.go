package accounts_test

import (
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestFollowSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	s.Advance(time.Second)
	followSpace(s, f.bob, "-")
	wantNotifications(s, f.bob)

	setEmailSettings(s, f.bob, client.EmailSettings{Spaces: "immediate"})
	post := wantApproved(t, s.PostWithTitle(f.ann, "", "Tents", "Which one is light?")).ID
	wantApproved(t, s.Comment(f.ann, post, "It has to fit in a pannier."))
	wantHeld(t, s.Comment(f.ann, post, "Held."+heldSuffix))
	wantApproved(t, s.Comment(f.bob, f.post, "My own comment is no news to me."))
	wantNotifications(s, f.bob, "space", "space")

	followTopic(s, f.bob, post)
	wantApproved(t, s.Comment(f.ann, post, "One notification for two follows."))
	wantNotifications(s, f.bob, "thread", "space", "space")
	f.wantEmails("ann: Bob replied to you · Bicycles",
		"bob: Ann commented in a topic you follow · Tents",
		"bob: Ann started a topic · Tents",
		"bob: Ann wrote a new comment · Tents",
		"bob: "+must(s.Operator.Me(s.Ctx)).Name+" wrote a new comment · Markers")

	must(f.bob.Follows(s.Ctx, must(f.bob.UnfollowSpace(s.Ctx, "-")).Position))
	wantNotifications(s, f.bob, "thread")
}

func TestFollowPrivateSpace(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))

	for _, slug := range []string{"club", "missing"} {
		assert.Equal(t, "following "+slug, testserver.StatusOf(f.bob.FollowSpace(s.Ctx, slug)), 404)
	}

	s.Join(f.ann, "member", "club")
	s.Join(f.bob, "member", "club")
	followSpace(s, f.bob, "club")
	wantApproved(t, s.PostWithTitle(f.ann, "", "Elsewhere", "This is in the default space."))
	post := wantApproved(t, s.PostWithTitle(f.ann, "club", "Meeting", "Who comes on Friday?"))
	if n := wantNotifications(s, f.bob, "space")[0]; n.Subject != post.ID || n.By.Name != "Ann" {
		t.Errorf("%+v", n)
	}

	must(0, f.bob.RemoveMe(s.Ctx, testserver.Password))
	s.Until("the follow is erased", func() bool {
		return len(must(s.Node.Services().Follows.Followers(s.Ctx, domain.SpaceFollowID("club"), domain.ID{}, 1))) == 0
	})
}

func TestFollowsOfDeletedSpaceAreErased(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	services := s.Node.Services()
	followers := func() int {
		return len(must(services.Follows.Followers(s.Ctx, domain.SpaceFollowID("club"), domain.ID{}, 1)))
	}

	must(s.Operator.CreateSpace(s.Ctx, "club", "Club"))
	followSpace(s, s.Owner(), "club")
	if followers() != 1 {
		t.Fatal("the follow has no effect")
	}

	must(0, services.Spaces.MarkExported(s.Ctx, "club", s.Now()))
	must(0, services.Spaces.DeleteSpace(s.Ctx,
		domain.DeleteSpace{By: domain.Principal{Roles: domain.RoleOperator}, Slug: "club"}))
	s.Until("the follow is erased", func() bool { return followers() == 0 })
}
