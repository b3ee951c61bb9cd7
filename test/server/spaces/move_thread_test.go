package spaces_test

import (
	"strings"
	"testing"

	"ticketing/client"
)

func TestMoveThread(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, moe := s.person("ada", "member", "chess", "golf"), s.person("moe", "moderator", "chess", "golf")
	cid, gus := s.person("cid", "moderator", "chess"), s.person("gus", "moderator", "golf")
	s.setRules("chess", `{"name":"chess","when":{"field":"text","op":"containsWord","value":"bunker"}}`)
	s.setRules("golf", `{"name":"golf","when":{"field":"text","op":"containsWord","value":"gambit"}}`)
	post := s.decidedPost(must(s.as(ada.Token(), "chess").CreateTaggedPost(s.ctx, "", "Putting", "How far?", "help")))
	comment, held := s.comment(ada, post.ID, "Keep your wrists still"), s.comment(ada, post.ID, "Mind the bunker")
	ticket := s.openTicketAbout(cid.Client, held.ID)
	must(moe.PinPost(s.ctx, post.ID))

	// contents returns what a space lists, finds and counts.
	contents := func(space string) []any {
		in, all := s.as(s.Operator.Token(), space), client.Page{}
		totals := must(in.Stats(s.ctx))
		return []any{titlesOf(in.Topics(s.ctx, all)), titlesOf(in.Topics(s.ctx, client.Page{Active: true})),
			titlesOf(in.TaggedTopics(s.ctx, "help", all)), len(must(in.Feed(s.ctx, all)).Items),
			len(must(in.Search(s.ctx, "wrists", all)).Items), totals.Posts["approved"], totals.Comments["held"]}
	}
	const full, empty = "[[Putting] [Putting] [Putting] 1 1 1 1]", "[[] [] [] 0 0 0 0]"
	s.equal("before", contents("chess"), full)
	for _, to := range []string{"golf", "-", "chess", "golf"} {
		from := must(s.Operator.Post(s.ctx, post.ID)).Space
		s.equal("the pin", must(s.Operator.MovePost(s.ctx, post.ID, to)).Pinned, true)
		if from != "" {
			s.equal("the old space", contents(from), empty)
		}
		if to != "-" {
			s.equal("the new space", contents(to), full)
		}
		s.equal("a visitor's feed", len(must(s.as("", "").Feed(s.ctx, client.Page{})).Items) == 1, to == "-")
	}

	s.openTicketAbout(gus.Client, held.ID)
	s.equal("the ticket in the old space", statusOf(cid.Ticket(s.ctx, ticket.ID)), 404)
	s.equal("the ticket in the new space", statusOf(gus.Ticket(s.ctx, ticket.ID)), 0)
	s.equal("the comment's decision", must(s.Operator.Decisions(s.ctx, comment.ID))[0].Space, "golf")
	s.equal("the post's decision", must(s.Operator.Decisions(s.ctx, post.ID))[0].Space, "golf")
	s.equal("the old moderator", statusOf(cid.Post(s.ctx, post.ID)), 404)
	s.equal("the new moderator", must(gus.EditComment(s.ctx, post.ID, comment.ID, "*", "Still wrists")).Space, "golf")
	s.equal("the rules", []any{s.comment(ada, post.ID, "Back in the bunker").Status,
		s.comment(ada, post.ID, "A bold gambit").Status}, "[approved held]")
	moves := s.auditEntries(s.Operator, client.AuditFilter{Action: "thread.move"})
	s.equal("the last audit entry", []any{moves[0].Details["from"], moves[0].Details["to"]}, "[chess golf]")

	s.equal("the old export", strings.Contains(s.page(s.Operator.Token(), "/api/export?space=chess"), "Putting"), false)
	s.expect(s.Operator.Token(), "GET", "/api/export?space=golf", "", 200, "Putting", "Mind the bunker", `"action":"hold"`)
	must(0, s.Operator.DeleteSpace(s.ctx, "chess"))
	s.until("the old space is erased", func() bool { return statusOf(s.Operator.CreateSpace(s.ctx, "chess", "New")) == 0 })
	s.equal("the decisions", len(must(s.Operator.Decisions(s.ctx, held.ID))), 1)
	must(gus.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	s.equal("comments after the approval", must(ada.Post(s.ctx, post.ID)).CommentCount, 3)
}

func TestMoveIsRefused(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, moe := s.person("ada", "member", "chess", "golf"), s.person("moe", "moderator", "chess")
	post, twin := s.post(ada, "chess", "An opening"), s.post(ada, "chess", "The same opening")
	s.equal("the author", statusOf(ada.MovePost(s.ctx, post.ID, "golf")), 403)
	s.equal("to a hidden space", statusOf(moe.MovePost(s.ctx, post.ID, "golf")), 400)
	s.equal("to an unknown space", statusOf(moe.MovePost(s.ctx, post.ID, "polo")), 400)
	s.equal("to another moderator's space", statusOf(moe.MovePost(s.ctx, post.ID, "")), 403)
	form := "/posts/" + post.ID.String() + "/move"
	s.expect(moe.Token(), "GET", form, "", 200, "There is no other category or site")

	must(moe.MergeThread(s.ctx, twin.ID, post.ID))
	s.equal("a merged topic", statusOf(s.Operator.MovePost(s.ctx, twin.ID, "golf")), 409)
	s.expect(s.Operator.Token(), "POST", form, "space=golf", 409, "Undo the merge", `value="golf" selected`)
}

func TestNewPostHasASpacePicker(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "chess"), s.person("bob", "member")
	offers := func(p person, path, text string) bool { return strings.Contains(s.page(p.Token(), path), text) }
	s.equal("the options", []bool{offers(ada, "/new", `<option value="chess">The chess club`),
		offers(ada, "/new", `value="golf"`), offers(ada, "/new?space=chess", `id="f-space"`),
		offers(bob, "/new", `id="f-space"`)}, "[true false false false]")
	s.expect(ada.Token(), "POST", "/new", "space=chess&title=&body=My+text", 400, `value="chess" selected`, "My text")
	s.expect(ada.Token(), "POST", "/new", "space=golf&title=Hello&body=My+text", 400, "Space not found", "My text")
	s.expect(ada.Token(), "POST", "/new", "space=chess&title=Hello&body=My+text", 303)
	s.equal("the space's topics", titlesOf(s.as(ada.Token(), "chess").Topics(s.ctx, client.Page{})), "[Hello]")

	s.expect(s.Operator.Token(), "PATCH", "/api/site", `{"staffThreads":true}`, 200)
	s.until("only the space is offered", func() bool { return !offers(ada, "/new", `<option value="">`) })
	s.equal("New topic", []bool{offers(ada, "/", `href="/new"`), offers(bob, "/", `href="/new"`)}, "[true false]")
	s.expect(bob.Token(), "GET", "/new", "", 403)
}

func TestUndoingABanRestoresMovedContent(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, sid := s.person("ada", "member", "chess", "golf"), s.person("sid", "member", "chess")
	post := s.post(ada, "chess", "Putting")
	comment := s.comment(sid, post.ID, "Keep your wrists still")
	order := sanctionOf(sid, "ban")
	order.RemoveContent = true
	ban := must(s.Operator.CreateSanction(s.ctx, "chess", order))
	s.awaitContent(ban.ID, "removed")
	must(s.Operator.MovePost(s.ctx, post.ID, "golf"))
	s.equal("the decision's space", must(s.Operator.Decisions(s.ctx, comment.ID))[0].Space, "golf")

	must(s.Operator.UndoSanction(s.ctx, ban.ID))
	_, restored := s.awaitContent(ban.ID, "restored")
	s.equal("restored items", restored, 1)
}

func TestSearchFindsTags(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.as(s.person("ada", "member", "chess").Token(), "chess")
	s.decidedPost(must(ada.CreateTaggedPost(s.ctx, "", "A question", "Which move is best?", "endgame")))
	s.equal("results", len(must(ada.Search(s.ctx, "endgame", client.Page{})).Items), 1)
}
