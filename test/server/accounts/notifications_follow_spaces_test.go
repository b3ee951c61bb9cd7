package accounts_test

import (
	"fmt"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

func (f *forum) followSpace(m member, slug string) {
	must(m.Follows(f.ctx, must(m.FollowSpace(f.ctx, slug)).Position))
}

func TestFollowSpace(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	f.skipped.Add(int64(time.Second))
	f.followSpace(f.bob, "-")
	f.notices(f.bob)
	f.set(f.bob, client.EmailSettings{Spaces: "immediate"})
	post := f.publishPost(f.ann, "Tents", "Which one is light?").ID
	f.comment(f.ann, post, top, "It has to fit in a pannier.")
	f.comment(f.ann, post, top, "Held."+held)
	f.comment(f.bob, f.post, top, "My own comment is no news to me.")
	f.notices(f.bob, "space", "space")
	f.follow(f.bob, post)
	f.comment(f.ann, post, top, "One notification for two follows.")
	f.notices(f.bob, "thread", "space", "space")
	f.expect("ann: Bob replied to you · Bicycles",
		"bob: Ann commented in a topic you follow · Tents",
		"bob: Ann started a topic · Tents",
		"bob: Ann wrote a new comment · Tents",
		"bob: "+must(f.Operator.Me(f.ctx)).Name+" wrote a new comment · Markers")

	must(f.bob.Follows(f.ctx, must(f.bob.UnfollowSpace(f.ctx, "-")).Position))
	f.notices(f.bob, "thread")
}

func TestFollowPrivateSpace(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	for _, slug := range []string{"club", "missing"} {
		if _, err := f.bob.FollowSpace(f.ctx, slug); statusCode(err) != 404 {
			t.Errorf("following %s: %v", slug, err)
		}
	}
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.ann.email, Role: "member"}))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.bob.email, Role: "member"}))
	f.followSpace(f.bob, "club")
	f.publishPost(f.ann, "Elsewhere", "This is in the default space.")
	post := f.publishPost(f.in("club", f.ann), "Meeting", "Who comes on Friday?")
	if n := f.notices(f.bob, "space")[0]; n.Subject != post.ID || n.By.Name != "Ann" {
		t.Errorf("%+v", n)
	}
	must(0, f.bob.RemoveMe(f.ctx, password))
	poll.Until(t, "the follow is erased", func() bool {
		return len(must(f.Node.Services().Follows.Followers(f.ctx, domain.SpaceFollowID("club"), domain.ID{}, 1))) == 0
	})
}

func TestHeldContentEmailsAreLimited(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	must(f.Operator.CreateSpace(f.ctx, "club", "Club"))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.ann.email, Role: "member"}))
	must(f.Operator.SetSpaceMember(f.ctx, "club", client.NewSpaceMember{Email: f.bob.email, Role: "moderator"}))
	f.set(f.bob, client.EmailSettings{Held: "immediate"})
	f.set(f.marker, client.EmailSettings{Held: "immediate"})
	f.comment(f.ann, f.post, top, "Bob does not moderate this space."+held)
	ann := f.in("club", f.ann)
	post := f.publishPost(ann, "Links", "Share your links.").ID
	for i := range 7 {
		f.comment(ann, post, top, fmt.Sprint("Link ", i, ".", held))
	}
	const want = "bob: A comment is waiting for review · Ann · Links · Club"
	f.contains(f.expect(want, want, want, want, want)[0].Text, "/queue/")
}
