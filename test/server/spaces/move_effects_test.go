package spaces_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

func TestStoryMoveEmitsAWebhookEvent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	post, events := s.post(s.person("ada", "member", "chess"), "chess", "Putting"), map[string]string{}
	for _, space := range []string{"", "chess", "golf"} {
		hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{Space: space}))
		events[space] = "/api/webhooks/" + hook.ID.String() + "/events"
	}
	for _, to := range []string{"golf", "golf", "-"} {
		must(s.Operator.MovePost(s.ctx, post.ID, to))
	}
	for space, moves := range map[string][]string{
		"":      {`{"from":"chess","to":"golf"}`, `{"from":"golf","to":"-"}`},
		"chess": {`{"from":"chess"}`},
		"golf":  {`{"to":"golf"}`, `{"from":"golf"}`},
	} {
		got := s.page(s.Operator.Token(), events[space])
		s.contains(events[space], got, moves...)
		s.equal("the events of "+space, strings.Count(got, `"thread.moved"`), len(moves))
	}
	s.equal("the other space", strings.Contains(s.page(s.Operator.Token(), events["chess"]), "golf"), false)
}

func TestAuthorsDeleteWhatHasMovedAway(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "chess"), s.person("bob", "member")
	post, never := s.post(ada, "", "An article"), s.post(ada, "chess", "An opening")
	member := s.widgetToken("ada", "")
	b := s.embedding("", domain.GuestsAllowed)
	guest, _ := b.Tokens("guestName", "Gil")
	write := func(token, text string) string {
		made := s.responds("comment", b.Fetch(token, "POST", commentsOf(post), `{"text":"`+text+`"}`), 201)
		return commentsOf(post) + "/" + made.Field("id")
	}
	guests, members := write(guest, "What a helpful article."), write(member, "Thank you.")
	bobs := "/posts/" + post.ID.String() + "/comments/" + s.comment(bob, post.ID, "I agree.").ID.String() + "/delete"
	elsewhere := commentsOf(never) + "/" + s.comment(ada, never.ID, "A gambit.").ID.String()
	must(s.Operator.MovePost(s.ctx, post.ID, "chess"))
	must(s.Operator.MovePost(s.ctx, post.ID, "golf"))

	s.responds("another author's comment", b.Fetch(guest, "DELETE", members, ""), 403)
	s.responds("a thread that was never in the token's space", b.Fetch(member, "DELETE", elsewhere, ""), 403)
	s.responds("reading", b.Fetch(guest, "GET", guests, ""), 403)
	s.responds("the guest's comment", b.Fetch(guest, "DELETE", guests, ""), 204)
	s.responds("the member's comment", b.Fetch(member, "DELETE", members, ""), 204)

	adas := "/posts/" + post.ID.String() + "/delete"
	for _, method := range []string{"GET", "POST"} {
		s.expect(ada.Token(), method, bobs, "version=1", 404)
		s.expect(bob.Token(), method, adas, "version=1", 404)
	}
	form := url.Values{"version": {"1"}}
	s.equal("after deleting a comment", s.redirect(bob.Token(), bobs, form), "/dashboard/comments")
	s.equal("after deleting a post", s.redirect(ada.Token(), adas, form), "/dashboard/posts")
	s.equal("the post", statusOf(s.Operator.Post(s.ctx, post.ID)), 404)
}

func TestPageThreadMovesOnceUnlinked(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	b := s.embedding("", domain.GuestsAllowed)
	guest, _ := b.Tokens("guestName", "Gil")
	comment := func() domain.ID {
		made := b.Fetch(guest, "POST", "/api/embed/comments", `{"url":"https://default.example/a","text":"Well said."}`)
		return must(domain.ParseID(s.responds("comment", made, 201).Field("postId")))
	}
	thread := comment()
	s.expect(s.Operator.Token(), "POST", "/posts/"+thread.String()+"/move", "space=golf", 409, "Unlink the page")
	must(s.Operator.UnlinkPage(s.ctx, thread, must(s.Operator.ThreadPages(s.ctx, thread)).Pages[0].ID))
	s.equal("the new space", must(s.Operator.MovePost(s.ctx, thread, "golf")).Space, "golf")
	s.equal("the page starts a new thread", comment() != thread, true)
}

func TestBulkUndoSkipsOtherSpaces(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess", "golf")
	cid, moe := s.person("cid", "moderator", "chess"), s.person("moe", "moderator", "chess", "golf")
	var comments []client.Comment
	for i, title := range []string{"Openings", "Putting", "Lunch"} {
		comments = append(comments, s.comment(ada, s.post(ada, "chess", title).ID, fmt.Sprint(title, " zugzwang ", i)))
	}
	finished := func(a domain.BulkAction, err error) domain.BulkAction {
		id := must(a, err).ID
		s.until("the action ends", func() bool {
			a = must(s.as(cid.Token(), "chess").BulkAction(s.ctx, id))
			return !a.State.Active()
		})
		return a
	}
	action := finished(s.as(cid.Token(), "chess").StartBulkAction(s.ctx, client.NewBulkAction{Action: domain.BulkRemove,
		InvestigationFilter: client.InvestigationFilter{Words: "zugzwang"}}))
	must(s.Operator.MovePost(s.ctx, comments[1].PostID, "golf"))
	must(s.Operator.MovePost(s.ctx, comments[2].PostID, "-"))
	for _, step := range []struct{ token, counts, statuses string }{
		{cid.Token(), "{3 1 2 0 0}", "[approved rejected rejected]"},
		{cid.Token(), "{3 1 2 0 0}", "[approved rejected rejected]"},
		{moe.Token(), "{3 2 1 0 0}", "[approved approved rejected]"},
		{s.Operator.Token(), "{3 3 0 0 0}", "[approved approved approved]"},
	} {
		s.equal("the counts", finished(s.as(step.token, "chess").UndoBulkAction(s.ctx, action.ID)).Counts, step.counts)
		var statuses []domain.Status
		for _, c := range comments {
			statuses = append(statuses, must(ada.Comment(s.ctx, c.PostID, c.ID)).Status)
		}
		s.equal("the comments", statuses, step.statuses)
		page := s.page(cid.Token(), "/moderation/investigate/actions/"+action.ID.String()+"?space=chess")
		skipped := strings.Contains(step.statuses, "rejected")
		s.equal("the page", []bool{strings.Contains(page, `id="skipped"`), strings.Contains(page, `id="bulk-undo"`),
			strings.Contains(page, "changed since")}, []bool{skipped, skipped, false})
	}
}

func TestRecallUndoSkipsOtherSpaces(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "member", "chess", "golf")
	cid, moe := s.person("cid", "moderator", "chess"), s.person("moe", "moderator", "chess", "golf")
	s.conditions("chess", onWord("apples", "reject"))
	var posts []client.Post
	for _, title := range []string{"Green apples", "On apples and pears", "Where apples grow"} {
		posts = append(posts, s.post(ada, "chess", title))
	}
	s.conditions("chess", onWord("cherries", "reject"))
	chess := s.as(cid.Token(), "chess")
	recall := must(chess.StartRecall(s.ctx, domain.RecallFilter{Rule: "conditions"}))
	s.awaitRecall(chess, recall)
	must(s.Operator.MovePost(s.ctx, posts[1].ID, "golf"))
	must(s.Operator.MovePost(s.ctx, posts[2].ID, "-"))
	for _, step := range []struct{ token, counts, statuses string }{
		{cid.Token(), "{3 0 1 2}", "[rejected approved approved]"},
		{s.key("chess", "rules").Key, "{3 0 1 2}", "[rejected approved approved]"},
		{moe.Token(), "{3 0 2 1}", "[rejected rejected approved]"},
		{s.Operator.Token(), "{3 0 3 0}", "[rejected rejected rejected]"},
	} {
		undo := must(s.as(step.token, "chess").UndoRecall(s.ctx, recall.ID))
		s.equal("the counts", s.awaitRecall(chess, undo), step.counts)
		var statuses []domain.Status
		for _, p := range posts {
			statuses = append(statuses, must(ada.Post(s.ctx, p.ID)).Status)
		}
		s.equal("the posts", statuses, step.statuses)
		page := s.page(cid.Token(), "/moderation/recall/"+recall.ID.String()+"?space=chess")
		skipped := strings.Contains(step.statuses, "approved")
		s.equal("the page", []bool{strings.Contains(page, "and skipped"), strings.Contains(page, "Undo restore"),
			strings.Contains(page, "changed since")}, []bool{skipped, skipped, false})
	}
}
