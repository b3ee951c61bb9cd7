package accounts_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/poll"
)

// get follows redirects, and returns the body.
func (f *forum) get(by member, path string) string {
	token := ""
	if by.Client != nil {
		token = by.Token()
	}
	return f.Follow(f.t, token, "GET", path, "").Body
}

func (f *forum) equal(what string, got, want any) {
	f.t.Helper()
	if fmt.Sprint(got) != fmt.Sprint(want) {
		f.t.Errorf("%s: %v, want %v", what, got, want)
	}
}

func errorOf(_ any, err error) int { return statusCode(err) }

// mergedPosts returns the titles of the merged topics that a member gets from both APIs for threads.
func (f *forum) mergedPosts(by member, root domain.ID) (titles []string) {
	for _, path := range []string{"", "/tree"} {
		var page struct{ MergedPosts []struct{ Title string } }
		must(0, json.Unmarshal([]byte(f.get(by, "/api/feed/"+root.String()+path)), &page))
		for _, p := range page.MergedPosts {
			titles = append(titles, p.Title)
		}
	}
	return titles
}

func TestFollowsCoverMergedThreads(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy, dee := f.member("Cy"), f.member("Dee")
	for _, m := range []member{f.bob, cy, dee} {
		f.set(m, client.EmailSettings{Threads: "immediate"})
	}
	tires := f.publishPost(f.bob, "Tires", "How wide should they be?").ID
	old := f.comment(f.bob, tires, top, "I ride on gravel.")
	f.skipped.Add(int64(time.Second))
	f.follow(cy, tires)
	f.follow(dee, f.post)
	f.follow(dee, tires)
	must(f.Operator.MergeThread(f.ctx, tires, f.post))
	f.expect("bob: A moderator merged your topic into another · Bicycles")
	f.equal("the title in the notification", f.notices(f.bob, "merged")[0].Title, "Bicycles")

	f.comment(f.ann, f.post, top, "Steel frames last.")
	const news = ": Ann commented in a topic you follow · Bicycles"
	f.expect("bob"+news, "cy"+news, "dee"+news)
	f.notices(cy, "thread")
	for _, m := range []member{cy, dee} {
		list := must(m.Follows(f.ctx, ""))
		f.equal("the followed threads", []any{len(list), list[0].PostID, list[0].Title}, []any{1, f.post, "Bicycles"})
	}

	must(dee.Follows(f.ctx, must(dee.Unfollow(f.ctx, f.post)).Position))
	must(cy.Follows(f.ctx, must(cy.Unfollow(f.ctx, f.post)).Position))
	f.follow(cy, f.post)
	f.wantStatus(tires, must(f.ann.CreateComment(f.ctx, "", f.post, old, "Take 45 mm.")).ID, domain.Approved)
	mails := f.expect("bob: Ann replied to you · Bicycles", "cy"+news)
	f.contains(mails[1].Text, "/posts/"+f.post.String()+"?comment=")
	f.equal("the title in the notification", f.notices(cy, "thread")[0].Title, "Bicycles")

	must(f.Operator.UnmergeThread(f.ctx, tires))
	f.notices(f.bob, "reply")
}

func TestMergedTopicIsPartOfItsThread(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	cy, visitor, root := f.member("Cy"), member{}, "/posts/"+f.post.String()
	tires := f.publishPost(f.bob, "Tires", "How wide should they be?").ID
	answer := f.comment(cy, tires, top, "Forty millimeters.")
	waiting := f.comment(cy, tires, top, "See the chart."+held)
	must(f.ann.LikeComment(f.ctx, tires, answer))
	must(f.Operator.LockPost(f.ctx, tires))
	must(f.Operator.PinPost(f.ctx, tires))
	must(f.Operator.MergeThread(f.ctx, tires, f.post))
	topic := func() client.Topic { return must(f.ann.Topics(f.ctx, client.Page{})).Items[0] }

	f.equal("merged posts", f.mergedPosts(visitor, f.post), "[Tires Tires]")
	f.contains(f.get(visitor, root), "How wide should they be?", `href="#p-`+tires.String())
	for _, post := range []domain.ID{f.post, tires} {
		f.contains(f.get(visitor, "/posts/"+post.String()+"/feed.atom"), "How wide", "Forty", "Which one")
	}
	f.contains(f.get(visitor, "/api"+root+"/comments"), "Forty")
	f.contains(f.get(visitor, "/api"+root+"/comments/"+answer.String()), "Forty")
	first := topic()
	f.equal("the topic", []any{first.Post.ID, first.Post.Pinned, first.Post.Locked, first.Unread.Comments,
		len(first.Participants)}, []any{f.post, true, false, 1, 2})
	f.get(f.ann, root)
	poll.Until(t, "the thread is read", func() bool { return topic().Unread.Comments == 0 })
	f.equal("unpinning", must(f.Operator.UnpinPost(f.ctx, f.post)).Pinned, false)

	f.equal("a reply in an open thread", errorOf(f.ann.CreateComment(f.ctx, "", f.post, answer, "Thanks.")), 0)
	must(f.Operator.LockPost(f.ctx, f.post))
	f.equal("an edit past the lock", errorOf(cy.EditComment(f.ctx, tires, answer, "*", "Fifty.")), 403)
	f.equal("the merged post's lock", must(f.bob.Post(f.ctx, tires)).Locked, true)
	f.equal("editing it", errorOf(f.bob.EditPost(f.ctx, tires, "*", "Tires", "Other words")), 403)
	must(f.Operator.UnlockPost(f.ctx, tires))

	must(f.Operator.RemovePost(f.ctx, tires, "*", "Off topic."))
	f.wantStatus(tires, tires, domain.Rejected)
	f.equal("a removed post", [][]string{f.mergedPosts(cy, f.post), f.mergedPosts(f.bob, f.post)}, "[[] [Tires Tires]]")
	f.equal("on the page", strings.Contains(f.get(cy, root)+f.get(visitor, root+"/feed.atom"), "Tires"), false)
	f.contains(f.get(visitor, root), "Forty")

	must(f.bob.Topics(f.ctx, client.Page{Position: must(f.bob.DeletePost(f.ctx, tires, "*")).Position}))
	f.equal("a deleted post", f.mergedPosts(f.bob, f.post), "[]")
	f.decide(waiting, domain.OutcomeApprove, "")
	f.wantStatus(f.post, waiting, domain.Approved)
	f.contains(f.get(visitor, "/posts/"+tires.String()), "Forty", "Thanks.", "See the chart.")
	f.contains(f.get(visitor, "/api/search?q=forty"), "Forty")
	f.contains(f.get(visitor, "/u/cy"), "Forty", "Bicycles")
	f.equal("likes", must(f.bob.LikeComment(f.ctx, f.post, answer)).Likes, 2)
	f.equal("a reply", errorOf(f.bob.CreateComment(f.ctx, "", f.post, answer, "I agree.")), 0)
	f.equal("an edit", errorOf(cy.EditComment(f.ctx, tires, answer, "*", "Forty or more.")), 0)
}

func TestOnlyShownCommentsAreRead(t *testing.T) {
	t.Parallel()
	f := newForum(t)
	for i := range 7 {
		f.comment(member{Client: f.Operator}, f.post, top, fmt.Sprint("Note ", i))
	}
	for i, step := range []struct {
		query string
		left  int
	}{{"?limit=2", 5}, {"?limit=3&sort=newest", 2}, {"?limit=3", 1}, {"", 0}} {
		f.get(f.bob, "/posts/"+f.post.String()+step.query)
		poll.Until(t, fmt.Sprintf("step %d leaves %d unread", i, step.left), func() bool {
			return must(f.bob.CommentTree(f.ctx, f.post, client.Page{})).Unread.Comments == step.left
		})
	}
	page := must(f.ann.CommentTree(f.ctx, f.post, client.Page{Limit: 3, Newest: true}))
	after := client.Page{Position: must(f.ann.MarkTreeRead(f.ctx, &page)).Position}
	f.equal("unread in the API", must(f.ann.CommentTree(f.ctx, f.post, after)).Unread.Comments, 4)
}
