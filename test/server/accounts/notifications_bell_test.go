package accounts_test

import (
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func wantUnread(s *testserver.Site, m testserver.Member, want int) {
	s.T.Helper()
	assert.Equal(s.T, "unread notifications", must(m.Notices(s.Ctx, client.Page{})).Unread, want)
}

func TestBellClears(t *testing.T) {
	t.Parallel()
	const list, button = "/dashboard/notices", "Mark all as read"
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	other := wantApproved(t, s.PostWithTitle(f.ann, "", "Tents", "Which one is light?")).ID

	wantApproved(t, s.Comment(f.bob, f.post, "A steel frame."))
	wantApproved(t, s.Comment(f.bob, other, "A tarp."))
	s.Get(f.ann.Token(), list, "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Mode", "navigate").Want(200, button)
	s.Get(f.ann.Token(), list, "Sec-Fetch-Site", "same-origin", "Sec-Purpose", "prefetch").Want(200, button)
	s.Get(f.ann.Token(), list, "Referer", "https://other.example/").Want(200, button)
	wantNotifications(s, f.ann, "reply", "reply")

	s.Get(f.ann.Token(), "/posts/"+other.String()).Want(200)
	wantUnread(s, f.ann, 1)
	page := s.Get(f.ann.Token(), list, "Sec-Fetch-Site", "same-origin").Body
	assert.Lacks(t, "the list", page, button)
	assert.Equal(t, "entries labeled as new", strings.Count(page, `<li class="new">`), 1)
	wantUnread(s, f.ann, 0)
}

func TestHeldContentNotifiesUntilDecided(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	operator := s.Owner()

	wantHeld(t, s.Comment(f.ann, f.post, "Before the follow."+heldSuffix))
	assert.Equal(t, "tickets", len(must(s.Operator.Tickets(s.Ctx, client.TicketFilter{}, client.Page{})).Items), 1)
	s.Advance(time.Second)
	followSpace(s, operator, "-")
	followSpace(s, f.bob, "-")
	comment := wantHeld(t, s.Comment(f.ann, f.post, "After the follow."+heldSuffix)).ID
	wantUnread(s, operator, 1)

	ticket := wantNotifications(s, operator, "review")[0].Subject
	s.Get(operator.Token(), "/dashboard/notices").
		Want(200, "/queue/"+ticket.String(), "A comment is waiting for review")
	wantNotifications(s, f.bob)

	s.Decide(comment, "reject", "No short links.")
	wantUnread(s, operator, 0)
	wantNotifications(s, operator)
}

func TestUnreadCountMatchesList(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithShards(2), testserver.WithEmail())
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	s.CreateSpace("chess")
	s.Join(s.Verify(ann), "member", "chess")
	s.Join(s.Verify(bob), "member", "chess")
	private := map[string]any{"title": "Openings", "body": "Which?", "space": "chess"}
	post := s.DoJSON(ann.Token(), "POST", "/api/posts", private).Want(201).Field("id")

	s.Get(bob.Token(), "/api/feed/"+post).Want(200)
	for i, post := range []string{wantPublic(s, s.Post(ann, "", "Gardens")), post} {
		s.DoJSON(bob.Token(), "POST", "/api/posts/"+post+"/comments", map[string]any{"text": "About " + post}).Want(201)
		wantUnread(s, ann, i+1)
	}

	must(0, ann.LeaveSpace(s.Ctx, "chess"))
	if got := must(ann.Notices(s.Ctx, client.Page{Limit: 1})); got.Unread != 1 || len(got.Items) != 1 {
		t.Errorf("%d unread, %d listed, want 1 each", got.Unread, len(got.Items))
	}
	s.Get(ann.Token(), "/tally").Want(200, ">1<").Lacks(">2<")
}
