package accounts_test

import (
	"testing"
	"time"

	"ticketing/client"
)

func TestFollowCategory(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	f.skipped.Add(int64(time.Second))
	must(f.Operator.CreateCategory(f.ctx, client.CategoryChange{Name: new("Help")}))
	must(f.bob.FollowCategory(f.ctx, "help"))
	f.set(f.bob, client.EmailSettings{Spaces: "immediate"})
	post := must(f.ann.CreatePostInCategory(f.ctx, "", "help", "Tents", "Which one is light?")).ID
	f.comment(f.ann, post, top, "It has to fit in a pannier.")
	f.publishPost(f.ann, "Stoves", "This topic has no category.")
	f.notices(f.bob, "space", "space")
	f.expect("bob: Ann started a topic · Tents", "bob: Ann wrote a new comment · Tents")

	f.followSpace(f.bob, "-")
	f.comment(f.ann, post, top, "One notification for two follows.")
	f.notices(f.bob, "space", "space", "space")
	must(f.bob.UnfollowCategory(f.ctx, "help"))
	f.notices(f.bob, "space")
}
