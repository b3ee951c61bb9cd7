package accounts_test

import (
	"fmt"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestFollowsCountOnceAndAreErased(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	followers := func(post domain.ID) []domain.Follower {
		return must(s.Node.Services().Follows.Followers(s.Ctx, post, domain.ID{}, 10))
	}

	wantApproved(t, s.Comment(f.ann, f.post, "Before the follow."))
	s.Advance(time.Second)
	followTopic(s, f.bob, f.post)
	first := followers(f.post)
	followTopic(s, f.bob, f.post)
	if again := followers(f.post); len(again) != 1 || again[0] != first[0] {
		t.Errorf("followers: %v, then %v", first, again)
	}

	wantNotifications(s, f.bob)
	wantApproved(t, s.Comment(f.ann, f.post, "Gravel or road?"))
	newest := wantApproved(t, s.Comment(f.ann, f.post, "And how heavy?")).ID
	wantApproved(t, s.Comment(f.bob, f.post, "My own comment is no news to me."))
	if n := wantNotifications(s, f.bob, "thread")[0]; n.Subject != newest {
		t.Errorf("%+v", n)
	}

	assert.Contains(t, "the export", string(must(f.bob.Export(s.Ctx))),
		`"postId":"`+f.post.String()+`","title":"Bicycles"`, `"threads":"daily"`)

	if left := must(f.bob.Follows(s.Ctx, must(f.bob.Unfollow(s.Ctx, f.post)).Position)); len(left) != 0 {
		t.Errorf("after unfollowing: %+v", left)
	}

	wantNotifications(s, f.bob)
	followTopic(s, f.bob, f.post)
	must(0, f.bob.RemoveMe(s.Ctx, testserver.Password))
	s.Until("the follow is erased", func() bool { return len(followers(f.post)) == 0 })
}

// addFollowers creates verified accounts that follow a post.
func addFollowers(s *testserver.Site, post domain.ID, n int, emails domain.EmailSettings) {
	services := s.Node.Services()
	var all errgroup.Group
	all.SetLimit(64)
	for i := range n {
		all.Go(func() error {
			name := fmt.Sprintf("reader%05d", i)
			id := must(services.Users.UserID(s.Ctx, name+"@example.org", s.Now()))
			must(services.Users.SignUp(s.Ctx, domain.SignUp{
				ID:       id,
				Email:    name + "@example.org",
				Name:     name,
				Verified: true,
			}))
			must(services.Notifications.ChangeEmailSettings(s.Ctx, domain.ChangeEmailSettings{User: id, To: emails}))
			return services.Query.Wait(s.Ctx,
				must(services.Notifications.ChangeFollows(s.Ctx, domain.ChangeFollows{User: id, Follow: post})))
		})
	}
	must(0, all.Wait())
}

func TestFollowersBeyondOneBatch(t *testing.T) {
	t.Parallel()
	const followers = 120
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	addFollowers(s, f.post, followers, domain.EmailSettings{Immediate: domain.EmailThreads})
	wantApproved(t, s.Comment(f.ann, f.post, "News for everyone."))
	var want []string
	for i := range followers {
		want = append(want, fmt.Sprintf("reader%05d: Ann commented in a topic you follow · Bicycles", i))
	}
	f.wantEmails(want...)
}

// BenchmarkTenThousandFollowers measures the time from a comment until its followers' digests have it. It also reports
// the slowest write to the queue's shard in the meantime.
func BenchmarkTenThousandFollowers(b *testing.B) {
	s := testserver.Start(b, testserver.WithEmail())
	f := newNotificationFixture(s)
	addFollowers(s, f.post, 10_000, domain.EmailSettings{Daily: domain.EmailThreads})
	var slowest time.Duration
	for i := 0; b.Loop(); i++ {
		comment := must(f.ann.CreateComment(s.Ctx, "", f.post, domain.ID{}, fmt.Sprint("Update ", i)))
		s.WantListedStatus(f.post, comment.ID, domain.Approved)
		must(s.Operator.CreateComment(s.Ctx, "", f.markerPost, domain.ID{}, fmt.Sprint("Step ", i)))
		for n := 0; s.SMTP.Waiting() == 0; n++ {
			start := time.Now()
			must(f.bob.ChangeEmailSettings(s.Ctx, client.EmailSettings{Threads: []string{"off", "daily"}[n%2]}))
			slowest = max(slowest, time.Since(start))
		}
		s.SMTP.Next()
		s.Advance(13 * time.Minute) // stay below the flood limit
	}
	b.ReportMetric(float64(slowest.Milliseconds()), "ms/slowest-write")
}
