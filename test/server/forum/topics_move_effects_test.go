package forum_test

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryMoveEmitsAWebhookEvent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	post := s.Post(s.MemberOf("ada", "member", "chess"), "chess", "Putting")
	events := map[string]string{}
	for _, space := range []string{"", "chess", "golf"} {
		hook := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{Space: space}))
		events[space] = "/api/webhooks/" + hook.ID.String() + "/events"
	}

	for _, to := range []string{"golf", "golf", "-"} {
		must(s.Operator.MovePost(s.Ctx, post.ID, to))
	}

	for space, moves := range map[string][]string{
		"":      {`{"from":"chess","to":"golf"}`, `{"from":"golf","to":"-"}`},
		"chess": {`{"from":"chess"}`},
		"golf":  {`{"to":"golf"}`, `{"from":"golf"}`},
	} {
		got := s.Get(s.Operator.Token(), events[space]).Want(200).Body
		assert.Contains(t, events[space], got, moves...)
		assert.Equal(t, "the events of "+space, strings.Count(got, `"thread.moved"`), len(moves))
	}

	assert.Lacks(t, "the other space", s.Get(s.Operator.Token(), events["chess"]).Want(200).Body, "golf")
}

func TestAuthorsDeleteWhatHasMovedAway(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess")
	bob := s.Member("bob")
	post := s.Post(ada, "", "An article")
	never := s.Post(ada, "chess", "An opening")
	member := s.WidgetToken(ada, "")
	b := s.Embed("", domain.GuestsAllowed)
	guest, _ := b.Tokens("guestName", "Gil")

	write := func(token, text string) string {
		made := b.Fetch(token, "POST", testserver.CommentsPath(post), `{"text":"`+text+`"}`).Want(201)
		return testserver.CommentsPath(post) + "/" + made.Field("id")
	}

	guests := write(guest, "What a helpful article.")
	members := write(member, "Thank you.")
	bobs := "/posts/" + post.ID.String() + "/comments/" + s.Comment(bob, post.ID, "I agree.").ID.String() + "/delete"
	elsewhere := testserver.CommentsPath(never) + "/" + s.Comment(ada, never.ID, "A gambit.").ID.String()
	must(s.Operator.MovePost(s.Ctx, post.ID, "chess"))
	must(s.Operator.MovePost(s.Ctx, post.ID, "golf"))

	assert.Equal(t, "another author's comment", b.Fetch(guest, "DELETE", members, "").Status, 403)
	assert.Equal(t, "a thread that was never in the token's space",
		b.Fetch(member, "DELETE", elsewhere, "").Status, 403)
	assert.Equal(t, "reading", b.Fetch(guest, "GET", guests, "").Status, 403)
	b.Fetch(guest, "DELETE", guests, "").Want(204)
	b.Fetch(member, "DELETE", members, "").Want(204)

	adas := "/posts/" + post.ID.String() + "/delete"
	for _, method := range []string{"GET", "POST"} {
		s.Do(ada.Token(), method, bobs, "version=1").Want(404)
		s.Do(bob.Token(), method, adas, "version=1").Want(404)
	}

	form := url.Values{"version": {"1"}}
	assert.Equal(t, "after deleting a comment", s.Do(bob.Token(), "POST", bobs, form.Encode()).Location(),
		"/dashboard/comments")
	assert.Equal(t, "after deleting a post",
		s.Do(ada.Token(), "POST", adas, form.Encode()).Location(), "/dashboard/posts")
	assert.Equal(t, "the post", testserver.StatusOf(s.Operator.Post(s.Ctx, post.ID)), 404)
}

func TestPageThreadMovesOnceUnlinked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("golf"))
	b := s.Embed("", domain.GuestsAllowed)
	guest, _ := b.Tokens("guestName", "Gil")

	comment := func() domain.ID {
		made := b.Fetch(guest, "POST", "/api/embed/comments", `{"url":"https://default.example/a","text":"Well said."}`)
		return must(domain.ParseID(made.Want(201).Field("postId")))
	}

	thread := comment()
	s.Do(s.Operator.Token(), "POST", "/posts/"+thread.String()+"/move", "space=golf").Want(409, "Unlink the page")
	must(s.Operator.UnlinkPage(s.Ctx, thread, must(s.Operator.ThreadPages(s.Ctx, thread)).Pages[0].ID))
	assert.Equal(t, "the new space", must(s.Operator.MovePost(s.Ctx, thread, "golf")).Space, "golf")
	assert.Equal(t, "the page starts a new thread", comment() != thread, true)
}

func TestBulkUndoSkipsOtherSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	cid := s.MemberOf("cid", "moderator", "chess")
	moe := s.MemberOf("moe", "moderator", "chess", "golf")

	var comments []client.Comment
	for i, title := range []string{"Openings", "Putting", "Lunch"} {
		comments = append(comments, s.Comment(ada, s.Post(ada, "chess", title).ID, fmt.Sprint(title, " zugzwang ", i)))
	}

	chess := s.In("chess", cid)
	action := s.AwaitBulkAction(chess, must(chess.StartBulkAction(s.Ctx, client.NewBulkAction{
		Action:              domain.BulkRemove,
		InvestigationFilter: client.InvestigationFilter{Words: "zugzwang"},
	})))
	must(s.Operator.MovePost(s.Ctx, comments[1].PostID, "golf"))
	must(s.Operator.MovePost(s.Ctx, comments[2].PostID, "-"))

	for _, step := range []struct {
		token             string
		reverted, skipped uint64
		statuses          []domain.Status
	}{
		{cid.Token(), 1, 2, []domain.Status{domain.Approved, domain.Rejected, domain.Rejected}},
		{cid.Token(), 1, 2, []domain.Status{domain.Approved, domain.Rejected, domain.Rejected}},
		{moe.Token(), 2, 1, []domain.Status{domain.Approved, domain.Approved, domain.Rejected}},
		{s.Operator.Token(), 3, 0, []domain.Status{domain.Approved, domain.Approved, domain.Approved}},
	} {
		undo := must(s.Client(step.token, "chess").UndoBulkAction(s.Ctx, action.ID))
		assert.Equal(t, "the counts", s.AwaitBulkAction(chess, undo).Counts, domain.BulkCounts{
			Changed:  3,
			Reverted: step.reverted,
			Skipped:  step.skipped,
		})

		var statuses []domain.Status
		for _, c := range comments {
			statuses = append(statuses, must(ada.Comment(s.Ctx, c.PostID, c.ID)).Status)
		}
		assert.Equal(t, "the comments", statuses, step.statuses)

		page := s.Get(cid.Token(), "/moderation/investigate/actions/"+action.ID.String()+"?space=chess").Want(200).Body
		skipped := step.skipped > 0
		assert.Equal(t, "the page mentions skipped items", strings.Contains(page, `id="skipped"`), skipped)
		assert.Equal(t, "the page offers an undo", strings.Contains(page, `id="bulk-undo"`), skipped)
		assert.Lacks(t, "the page", page, "changed since")
	}
}

func TestRecallUndoSkipsOtherSpaces(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	cid := s.MemberOf("cid", "moderator", "chess")
	moe := s.MemberOf("moe", "moderator", "chess", "golf")
	s.SetRules("chess", testserver.WordRule("apples", "reject"))

	var posts []client.Post
	for _, title := range []string{"Green apples", "On apples and pears", "Where apples grow"} {
		posts = append(posts, s.Post(ada, "chess", title))
	}

	s.SetRules("chess", testserver.WordRule("cherries", "reject"))
	chess := s.In("chess", cid)
	recall := must(chess.StartRecall(s.Ctx, domain.RecallFilter{Rule: "conditions"}))
	s.AwaitRecall(chess, recall)
	must(s.Operator.MovePost(s.Ctx, posts[1].ID, "golf"))
	must(s.Operator.MovePost(s.Ctx, posts[2].ID, "-"))

	for _, step := range []struct {
		token             string
		reverted, skipped int
		statuses          []domain.Status
	}{
		{cid.Token(), 1, 2, []domain.Status{domain.Rejected, domain.Approved, domain.Approved}},
		{s.Key("chess", "rules").Key, 1, 2, []domain.Status{domain.Rejected, domain.Approved, domain.Approved}},
		{moe.Token(), 2, 1, []domain.Status{domain.Rejected, domain.Rejected, domain.Approved}},
		{s.Operator.Token(), 3, 0, []domain.Status{domain.Rejected, domain.Rejected, domain.Rejected}},
	} {
		undo := must(s.Client(step.token, "chess").UndoRecall(s.Ctx, recall.ID))
		assert.Equal(t, "the counts", s.AwaitRecall(chess, undo), domain.RecallCounts{
			Published: 3,
			Reverted:  step.reverted,
			Skipped:   step.skipped,
		})

		var statuses []domain.Status
		for _, p := range posts {
			statuses = append(statuses, must(ada.Post(s.Ctx, p.ID)).Status)
		}
		assert.Equal(t, "the posts", statuses, step.statuses)

		page := s.Get(cid.Token(), "/moderation/recall/"+recall.ID.String()+"?space=chess").Want(200).Body
		skipped := step.skipped > 0
		assert.Equal(t, "the page mentions skipped items", strings.Contains(page, "and skipped"), skipped)
		assert.Equal(t, "the page offers an undo", strings.Contains(page, "Undo restore"), skipped)
		assert.Lacks(t, "the page", page, "changed since")
	}
}
