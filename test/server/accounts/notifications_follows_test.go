package accounts_test

import (
	"fmt"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

func TestFollowsCountOnceAndAreErased(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	followers := func(post domain.ID) []domain.Follower {
		return must(f.Node.Services().Follows.Followers(f.ctx, post, domain.ID{}, 10))
	}
	f.comment(f.ann, f.post, top, "Before the follow.")
	f.skipped.Add(int64(time.Second))
	f.follow(f.bob, f.post)
	first := followers(f.post)
	f.follow(f.bob, f.post)
	if again := followers(f.post); len(again) != 1 || again[0] != first[0] {
		t.Errorf("followers: %v, then %v", first, again)
	}
	f.notices(f.bob)
	f.comment(f.ann, f.post, top, "Gravel or road?")
	newest := f.comment(f.ann, f.post, top, "And how heavy?")
	f.comment(f.bob, f.post, top, "My own comment is no news to me.")
	if n := f.notices(f.bob, "thread")[0]; n.Subject != newest {
		t.Errorf("%+v", n)
	}
	f.contains(string(must(f.bob.Export(f.ctx))), `"postId":"`+f.post.String()+`","title":"Bicycles"`,
		`"threads":"daily"`)

	if left := must(f.bob.Follows(f.ctx, must(f.bob.Unfollow(f.ctx, f.post)).Position)); len(left) != 0 {
		t.Errorf("after unfollowing: %+v", left)
	}
	f.notices(f.bob)
	f.follow(f.bob, f.post)
	must(0, f.bob.RemoveMe(f.ctx, password))
	poll.Until(t, "the follow is erased", func() bool { return len(followers(f.post)) == 0 })
}

// addFollowers creates verified accounts that follow the forum's post.
func (f *forum) addFollowers(n int, emails domain.EmailSettings) {
	services := f.Node.Services()
	var all errgroup.Group
	all.SetLimit(64)
	for i := range n {
		all.Go(func() error {
			name := fmt.Sprintf("reader%05d", i)
			id := must(services.Users.UserID(f.ctx, name+"@example.org", f.now()))
			must(services.Users.SignUp(f.ctx, domain.SignUp{ID: id, Email: name + "@example.org", Name: name,
				Verified: true}))
			must(services.Notifications.ChangeEmailSettings(f.ctx, domain.ChangeEmailSettings{User: id, To: emails}))
			return services.Query.Wait(f.ctx,
				must(services.Notifications.ChangeFollows(f.ctx, domain.ChangeFollows{User: id, Follow: f.post})))
		})
	}
	must(0, all.Wait())
}

func TestFollowersBeyondOneBatch(t *testing.T) {
	t.Parallel()
	const followers = 120
	f := newForum(t)
	f.addFollowers(followers, domain.EmailSettings{Immediate: domain.EmailThreads})
	f.comment(f.ann, f.post, top, "News for everyone.")
	var want []string
	for i := range followers {
		want = append(want, fmt.Sprintf("reader%05d: Ann commented in a topic you follow · Bicycles", i))
	}
	f.expect(want...)
}

// BenchmarkTenThousandFollowers measures the time from a comment until its followers' digests have it. It also reports
// the slowest write to the queue's shard in the meantime.
func BenchmarkTenThousandFollowers(b *testing.B) {
	f := newForum(b)
	f.addFollowers(10_000, domain.EmailSettings{Daily: domain.EmailThreads})
	var slowest time.Duration
	for i := 0; b.Loop(); i++ {
		f.comment(f.ann, f.post, top, fmt.Sprint("Update ", i))
		must(f.Operator.CreateComment(f.ctx, "", f.markers.ID, top, fmt.Sprint("Step ", i)))
		for n := 0; f.smtp.Waiting() == 0; n++ {
			start := time.Now()
			must(f.bob.ChangeEmailSettings(f.ctx, client.EmailSettings{Threads: []string{"off", "daily"}[n%2]}))
			slowest = max(slowest, time.Since(start))
		}
		f.smtp.Next()
		f.skipped.Add(int64(13 * time.Minute)) // stay below the flood limit
	}
	b.ReportMetric(float64(slowest.Milliseconds()), "ms/slowest-write")
}
