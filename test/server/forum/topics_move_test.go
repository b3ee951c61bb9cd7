package forum_test

import (
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestMoveThread(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	moe := s.MemberOf("moe", "moderator", "chess", "golf")
	cid := s.MemberOf("cid", "moderator", "chess")
	gus := s.MemberOf("gus", "moderator", "golf")
	s.SetRules("chess", `{"name":"chess","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	s.SetRules("golf", `{"name":"golf","when":{"field":"text","op":"containsWord","value":"gambit"}}`)
	post := decidedPost(s, must(s.In("chess", ada).CreatePost(s.Ctx, "", "Putting", "How far?", client.WithTags("help"))))
	comment := s.Comment(ada, post.ID, "Keep your wrists still")
	held := s.Comment(ada, post.ID, "Mind the bunker")
	ticket := ticketInQueue(s, cid, held.ID)
	must(moe.PinPost(s.Ctx, post.ID))

	type spaceContents struct {
		newest, active, tagged      []string
		feedItems, searchHits       int
		approvedPosts, heldComments uint64
	}

	contents := func(space string) spaceContents {
		c := s.In(space, s.Operator)
		totals := must(c.Stats(s.Ctx))
		return spaceContents{
			newest:        titlesOf(c.Topics(s.Ctx, client.Page{})),
			active:        titlesOf(c.Topics(s.Ctx, client.Page{Active: true})),
			tagged:        titlesOf(c.TaggedTopics(s.Ctx, "help", client.Page{})),
			feedItems:     len(must(c.Feed(s.Ctx, client.Page{})).Items),
			searchHits:    len(must(c.Search(s.Ctx, "wrists", client.Page{})).Items),
			approvedPosts: totals.Posts["approved"],
			heldComments:  totals.Comments["held"],
		}
	}

	titles := []string{"Putting"}
	full := spaceContents{titles, titles, titles, 1, 1, 1, 1}
	assert.Equal(t, "before", contents("chess"), full)

	for _, to := range []string{"golf", "-", "chess", "golf"} {
		from := must(s.Operator.Post(s.Ctx, post.ID)).Space
		assert.Equal(t, "the pin", must(s.Operator.MovePost(s.Ctx, post.ID, to)).Pinned, true)
		if from != "" {
			assert.Equal(t, "the old space", contents(from), spaceContents{})
		}
		if to != "-" {
			assert.Equal(t, "the new space", contents(to), full)
		}
		assert.Equal(t, "a visitor's feed",
			len(must(s.Client("", "").Feed(s.Ctx, client.Page{})).Items) == 1, to == "-")
	}

	ticketInQueue(s, gus, held.ID)
	assert.Equal(t, "the ticket in the old space", testserver.StatusOf(cid.Ticket(s.Ctx, ticket.ID)), 404)
	assert.Equal(t, "the ticket in the new space", testserver.StatusOf(gus.Ticket(s.Ctx, ticket.ID)), 200)
	assert.Equal(t, "the comment's decision", must(s.Operator.Decisions(s.Ctx, comment.ID))[0].Space, "golf")
	assert.Equal(t, "the post's decision", must(s.Operator.Decisions(s.Ctx, post.ID))[0].Space, "golf")
	assert.Equal(t, "the old moderator", testserver.StatusOf(cid.Post(s.Ctx, post.ID)), 404)
	assert.Equal(t, "the new moderator",
		must(gus.EditComment(s.Ctx, post.ID, comment.ID, "*", "Still wrists")).Space, "golf")
	assert.Equal(t, "the old space's rule", s.Comment(ada, post.ID, "Back in the bunker").Status, domain.Approved)
	assert.Equal(t, "the new space's rule", s.Comment(ada, post.ID, "A bold gambit").Status, domain.Held)

	moves := s.AuditEntries(s.Operator, client.AuditFilter{Action: "thread.move"})
	assert.Equal(t, "the last audit entry", []string{moves[0].Details["from"], moves[0].Details["to"]},
		[]string{"chess", "golf"})

	assert.Lacks(t, "the old export", s.Get(s.Operator.Token(), "/api/export?space=chess").Want(200).Body, "Putting")
	s.Get(s.Operator.Token(), "/api/export?space=golf").Want(200, "Putting", "Mind the bunker", `"action":"hold"`)
	must(0, s.Operator.DeleteSpace(s.Ctx, "chess"))
	s.Until("the old space is erased", func() bool {
		return testserver.StatusOf(s.Operator.CreateSpace(s.Ctx, "chess", "New")) == 200
	})
	assert.Equal(t, "the decisions", len(must(s.Operator.Decisions(s.Ctx, held.ID))), 1)

	must(gus.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	assert.Equal(t, "comments after the approval", must(ada.Post(s.Ctx, post.ID)).CommentCount, 3)
}

func TestMoveIsRefused(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	moe := s.MemberOf("moe", "moderator", "chess")
	post := s.Post(ada, "chess", "An opening")
	twin := s.Post(ada, "chess", "The same opening")

	assert.Equal(t, "the author", testserver.StatusOf(ada.MovePost(s.Ctx, post.ID, "golf")), 403)
	assert.Equal(t, "to a hidden space", testserver.StatusOf(moe.MovePost(s.Ctx, post.ID, "golf")), 400)
	assert.Equal(t, "to an unknown space", testserver.StatusOf(moe.MovePost(s.Ctx, post.ID, "polo")), 400)
	assert.Equal(t, "to another moderator's space", testserver.StatusOf(moe.MovePost(s.Ctx, post.ID, "")), 403)

	form := "/posts/" + post.ID.String() + "/move"
	s.Get(moe.Token(), form).Want(200, "There is no other category or site")

	must(moe.MergeThread(s.Ctx, twin.ID, post.ID))
	assert.Equal(t, "a merged topic", testserver.StatusOf(s.Operator.MovePost(s.Ctx, twin.ID, "golf")), 409)
	s.Do(s.Operator.Token(), "POST", form, "space=golf").Want(409, "Undo the merge", `value="golf" selected`)
}

func TestUndoingABanRestoresMovedContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess", "golf"))
	ada := s.MemberOf("ada", "member", "chess", "golf")
	sid := s.MemberOf("sid", "member", "chess")
	post := s.Post(ada, "chess", "Putting")
	comment := s.Comment(sid, post.ID, "Keep your wrists still")
	order := client.NewSanction{User: sid.ID, Kind: "ban", Hours: new(24.0), Reason: "Be polite.", RemoveContent: true}
	ban := must(s.Operator.CreateSanction(s.Ctx, "chess", order))

	s.AwaitSanctionContent(ban.ID, "removed")
	must(s.Operator.MovePost(s.Ctx, post.ID, "golf"))
	assert.Equal(t, "the decision's space", must(s.Operator.Decisions(s.Ctx, comment.ID))[0].Space, "golf")

	must(s.Operator.UndoSanction(s.Ctx, ban.ID))
	_, restored := s.AwaitSanctionContent(ban.ID, "restored")
	assert.Equal(t, "restored items", restored, 1)
}
