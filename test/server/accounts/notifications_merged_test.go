package accounts_test

import (
	"fmt"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// mergedPosts returns the titles of the merged topics that a reader gets from both APIs for threads.
func mergedPosts(s *testserver.Site, token string, root domain.ID) (titles []string) {
	for _, path := range []string{"", "/tree"} {
		var page struct{ MergedPosts []struct{ Title string } }
		s.Get(token, "/api/feed/"+root.String()+path).Want(200).Decode(&page)
		for _, p := range page.MergedPosts {
			titles = append(titles, p.Title)
		}
	}
	return titles
}

func TestFollowsCoverMergedThreads(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))
	dee := s.Verify(s.Member("Dee"))

	for _, m := range []testserver.Member{f.bob, cy, dee} {
		setEmailSettings(s, m, client.EmailSettings{Threads: "immediate"})
	}

	tires := wantApproved(t, s.PostWithTitle(f.bob, "", "Tires", "How wide should they be?")).ID
	old := wantApproved(t, s.Comment(f.bob, tires, "I ride on gravel.")).ID
	s.Advance(time.Second)
	followTopic(s, cy, tires)
	followTopic(s, dee, f.post)
	followTopic(s, dee, tires)
	must(s.Operator.MergeThread(s.Ctx, tires, f.post))
	f.wantEmails("bob: A moderator merged your topic into another · Bicycles")
	assert.Equal(t, "the title in the notification", wantNotifications(s, f.bob, "merged")[0].Title, "Bicycles")

	wantApproved(t, s.Comment(f.ann, f.post, "Steel frames last."))
	const news = ": Ann commented in a topic you follow · Bicycles"
	f.wantEmails("bob"+news, "cy"+news, "dee"+news)
	wantNotifications(s, cy, "thread")
	for _, m := range []testserver.Member{cy, dee} {
		list := must(m.Follows(s.Ctx, ""))
		assert.Equal(t, "the followed threads", len(list), 1)
		assert.Equal(t, "the followed thread", list[0].PostID, f.post)
		assert.Equal(t, "its title", list[0].Title, "Bicycles")
	}

	must(dee.Follows(s.Ctx, must(dee.Unfollow(s.Ctx, f.post)).Position))
	must(cy.Follows(s.Ctx, must(cy.Unfollow(s.Ctx, f.post)).Position))
	followTopic(s, cy, f.post)
	s.WantListedStatus(tires, must(f.ann.CreateComment(s.Ctx, "", f.post, old, "Take 45 mm.")).ID, domain.Approved)
	mails := f.wantEmails("bob: Ann replied to you · Bicycles", "cy"+news)
	assert.Contains(t, "the email", mails[1].Text, "/posts/"+f.post.String()+"?comment=")
	assert.Equal(t, "the title in the notification", wantNotifications(s, cy, "thread")[0].Title, "Bicycles")

	must(s.Operator.UnmergeThread(s.Ctx, tires))
	wantNotifications(s, f.bob, "reply")
}

func TestMergedTopicIsPartOfItsThread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)
	cy := s.Verify(s.Member("Cy"))
	root := "/posts/" + f.post.String()
	tires := wantApproved(t, s.PostWithTitle(f.bob, "", "Tires", "How wide should they be?")).ID
	answer := wantApproved(t, s.Comment(cy, tires, "Forty millimeters.")).ID
	waiting := wantHeld(t, s.Comment(cy, tires, "See the chart."+heldSuffix)).ID

	must(f.ann.LikeComment(s.Ctx, tires, answer))
	must(s.Operator.LockPost(s.Ctx, tires))
	must(s.Operator.PinPost(s.Ctx, tires))
	must(s.Operator.MergeThread(s.Ctx, tires, f.post))
	topic := func() client.Topic { return must(f.ann.Topics(s.Ctx, client.Page{})).Items[0] }

	assert.Equal(t, "merged posts", mergedPosts(s, "", f.post), []string{"Tires", "Tires"})
	s.Get("", root).Want(200, "How wide should they be?", `href="#p-`+tires.String())
	for _, post := range []domain.ID{f.post, tires} {
		s.Follow("", "GET", "/posts/"+post.String()+"/feed.atom", "").Want(200, "How wide", "Forty", "Which one")
	}

	s.Get("", "/api"+root+"/comments").Want(200, "Forty")
	s.Get("", "/api"+root+"/comments/"+answer.String()).Want(200, "Forty")

	first := topic()
	assert.Equal(t, "the first topic", first.Post.ID, f.post)
	assert.Equal(t, "pinned", first.Post.Pinned, true)
	assert.Equal(t, "locked", first.Post.Locked, false)
	assert.Equal(t, "unread comments", first.Unread.Comments, 1)
	assert.Equal(t, "participants", len(first.Participants), 2)

	s.Get(f.ann.Token(), root).Want(200)
	s.Until("the thread is read", func() bool { return topic().Unread.Comments == 0 })
	assert.Equal(t, "unpinning", must(s.Operator.UnpinPost(s.Ctx, f.post)).Pinned, false)

	assert.Equal(t, "a reply in an open thread",
		testserver.StatusOf(f.ann.CreateComment(s.Ctx, "", f.post, answer, "Thanks.")), 200)
	must(s.Operator.LockPost(s.Ctx, f.post))
	assert.Equal(t, "an edit past the lock",
		testserver.StatusOf(cy.EditComment(s.Ctx, tires, answer, "*", "Fifty.")), 403)
	assert.Equal(t, "the merged post's lock", must(f.bob.Post(s.Ctx, tires)).Locked, true)
	assert.Equal(t, "editing it", testserver.StatusOf(f.bob.EditPost(s.Ctx, tires, "*", "Tires", "Other words")), 403)
	must(s.Operator.UnlockPost(s.Ctx, tires))

	must(s.Operator.RemovePost(s.Ctx, tires, "*", "Off topic."))
	s.WantListedStatus(tires, tires, domain.Rejected)
	assert.Equal(t, "a removed post for a reader", mergedPosts(s, cy.Token(), f.post), nil)
	assert.Equal(t, "for its author", mergedPosts(s, f.bob.Token(), f.post), []string{"Tires", "Tires"})
	s.Get(cy.Token(), root).Want(200).Lacks("Tires")
	s.Get("", root+"/feed.atom").Want(200).Lacks("Tires")
	s.Get("", root).Want(200, "Forty")

	must(f.bob.Topics(s.Ctx, client.Page{Position: must(f.bob.DeletePost(s.Ctx, tires, "*")).Position}))
	assert.Equal(t, "a deleted post", mergedPosts(s, f.bob.Token(), f.post), nil)
	s.Decide(waiting, domain.OutcomeApprove, "")
	s.WantListedStatus(f.post, waiting, domain.Approved)
	s.Follow("", "GET", "/posts/"+tires.String(), "").Want(200, "Forty", "Thanks.", "See the chart.")
	s.Get("", "/api/search?q=forty").Want(200, "Forty")
	s.Get("", "/u/cy").Want(200, "Forty", "Bicycles")
	assert.Equal(t, "likes", must(f.bob.LikeComment(s.Ctx, f.post, answer)).Likes, 2)
	assert.Equal(t, "a reply", testserver.StatusOf(f.bob.CreateComment(s.Ctx, "", f.post, answer, "I agree.")), 200)
	assert.Equal(t, "an edit", testserver.StatusOf(cy.EditComment(s.Ctx, tires, answer, "*", "Forty or more.")), 200)
}

func TestOnlyShownCommentsAreRead(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithEmail())
	f := newNotificationFixture(s)

	for i := range 7 {
		wantApproved(t, s.Comment(s.Operator, f.post, fmt.Sprint("Note ", i)))
	}

	for i, step := range []struct {
		query string
		left  int
	}{{"?limit=2", 5}, {"?limit=3&sort=newest", 2}, {"?limit=3", 1}, {"", 0}} {
		s.Get(f.bob.Token(), "/posts/"+f.post.String()+step.query).Want(200)
		s.Until(fmt.Sprintf("step %d leaves %d unread", i, step.left), func() bool {
			return must(f.bob.CommentTree(s.Ctx, f.post, client.Page{})).Unread.Comments == step.left
		})
	}

	page := must(f.ann.CommentTree(s.Ctx, f.post, client.Page{Limit: 3, Newest: true}))
	after := client.Page{Position: must(f.ann.MarkTreeRead(s.Ctx, &page)).Position}
	assert.Equal(t, "unread in the API", must(f.ann.CommentTree(s.Ctx, f.post, after)).Unread.Comments, 4)
}
