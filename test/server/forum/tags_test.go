package forum_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestStoryTaggedTopics(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	moe := s.MemberOf("moe", "moderator", "chess")
	chess := s.In("chess", ada)
	visitor := s.Client("", "")
	all := client.Page{}
	first := decidedPost(s, must(chess.CreatePost(s.Ctx, "", "First", "A text", client.WithTags("End Games", "#help", "HELP"))))

	decidedPost(s, must(ada.CreatePost(s.Ctx, "", "Second", "Another text", client.WithTags("help"))))
	assert.Equal(t, "normalized", first.Tags, "end-games help")
	assert.Equal(t, "a member's list", titlesOf(ada.TaggedTopics(s.Ctx, "Help", all)), []string{"Second", "First"})
	assert.Equal(t, "one space", titlesOf(chess.TaggedTopics(s.Ctx, "help", all)), []string{"First"})
	assert.Equal(t, "without the private space", titlesOf(visitor.TaggedTopics(s.Ctx, "help", all)), []string{"Second"})

	next := must(ada.TaggedTopics(s.Ctx, "help", client.Page{Limit: 1})).Next
	assert.Equal(t, "the second page",
		titlesOf(ada.TaggedTopics(s.Ctx, "help", client.Page{Cursor: next})), []string{"First"})
	s.Get(ada.Token(), "/api/topics?tag=%3Cb%3E").Want(200, `"items":[]`)
	s.Get(ada.Token(), "/?tag=a/b").Want(200, "No topic has this tag.")
	decidedPost(s, must(ada.CreatePost(s.Ctx, "", "Third", "A third text", client.WithTags("Straße"))))
	assert.Equal(t, "another case", titlesOf(ada.TaggedTopics(s.Ctx, "STRASSE", all)), []string{"Third"})
	s.Get(ada.Token(), "/search?kind=tag").Want(400, "The kind must be post or comment.")
	assert.Equal(t, "a bad tag", testserver.StatusOf(ada.SetTags(s.Ctx, first.ID, "*", "<b>")), 400)

	path := "/posts/" + first.ID.String()
	s.Get(ada.Token(), path).Want(200, `href="/?tag=end-games"`)
	s.Get(ada.Token(), "/?tag=end-games").Want(200, ">First<", `href="/?tag=help"`)
	s.Get(ada.Token(), path+"/edit").Want(200, `value="end-games, help"`)
	s.Do(ada.Token(), "POST", "/new", "title=Kept&body=Kept+too&tags=a/b,+ok").Want(400, "Kept too", `value="a/b, ok"`)

	edited := decidedPost(s, must(ada.EditPost(s.Ctx, first.ID, "*", "First", "A longer text")))
	assert.Equal(t, "an edit without tags", edited.Tags, "end-games help")
	must(moe.SetTags(s.Ctx, first.ID, "*", "solved"))
	assert.Equal(t, "the old tag", titlesOf(chess.TaggedTopics(s.Ctx, "help", all)), nil)
	assert.Equal(t, "the new tag", titlesOf(chess.TaggedTopics(s.Ctx, "solved", all)), []string{"First"})

	must(ada.DeletePost(s.Ctx, first.ID, "*"))
	assert.Equal(t, "after the deletion", titlesOf(ada.TaggedTopics(s.Ctx, "solved", all)), nil)
}

func TestRulesReadAndSetTags(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	ada := s.MemberOf("ada", "member", "chess")
	bob := s.MemberOf("bob", "member", "chess")
	s.SetRules("chess",
		`{"name":"words","when":{"field":"content","op":"containsWord","value":"cheat codes"}}`,
		`{"name":"sales","action":"reject","when":{"field":"tags","op":"equals","value":"for-sale"}}`,
		`{"name":"sort","action":"flag","label":"tag:openings",
			"when":{"field":"title","op":"containsWord","value":"gambit"}}`)

	write := func(title string, tags ...string) client.Post {
		return decidedPost(s, must(s.In("chess", ada).CreatePost(s.Ctx, "", title, "About "+title, client.WithTags(tags...))))
	}

	sale := write("A board", "boards", "for sale")
	assert.Equal(t, "a condition on tags", []domain.Status{sale.Status, write("Not for-sale", "boards").Status},
		[]domain.Status{domain.Rejected, domain.Approved})
	s.WantSameReplay(must(s.Operator.Decisions(s.Ctx, sale.ID))[0].ID)

	post := write("A gambit", "help")
	assert.Equal(t, "a rule's tag", post.Tags, "help openings")
	held := decidedPost(s, must(ada.SetTags(s.Ctx, post.ID, "*", "cheat codes")))
	if held.Status != domain.Held || held.Tags != "cheat-codes openings" {
		t.Fatalf("a listed phrase in a tag: %+v", held)
	}

	assert.Equal(t, "what others see", must(bob.Post(s.Ctx, post.ID)).Tags, "help openings")
	assert.Equal(t, "the held tag's list", titlesOf(bob.TaggedTopics(s.Ctx, "cheat-codes", client.Page{})), nil)
	assert.Equal(t, "the published tag's list",
		titlesOf(bob.TaggedTopics(s.Ctx, "help", client.Page{})), []string{"A gambit"})

	ticket := s.TicketAbout(post.ID)
	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	assert.Equal(t, "the tag is published",
		titlesOf(bob.TaggedTopics(s.Ctx, "cheat-codes", client.Page{})) != nil, true)

	must(s.Operator.Undo(s.Ctx, ticket.ID))
	assert.Equal(t, "the tags after the undo", must(bob.Post(s.Ctx, post.ID)).Tags, "help openings")
	assert.Equal(t, "a moderator overrules the rule", must(s.Operator.SetTags(s.Ctx, post.ID, "*")).Tags, "")
}

func TestStaffPagesShowTags(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	operator := s.Operator.Token()
	insult := decidedPost(s, must(ada.CreatePost(s.Ctx, "", "Weekend plans", "A walk.", client.WithTags("you-worthless-idiot"))))

	assert.Equal(t, "quotations in the reason", strings.Count(insult.Reason, "idiot"), 1)
	ticket := s.TicketAbout(insult.ID).ID.String()
	decision := must(s.Operator.Decisions(s.Ctx, insult.ID))[0].ID
	s.WantSameReplay(decision)
	for _, path := range []string{"/queue/" + ticket, "/queue/bulk?outcome=approve&id=" + ticket,
		"/decisions/" + decision.String() + "/explanation"} {
		s.Get(operator, path).Want(200, "-<mark>idiot</mark></bdi>")
	}

	for _, path := range []string{"/queue", "/u/ada", "/people/" + ada.ID.String() + "/posts"} {
		s.Get(operator, path).Want(200, "you-worthless-idiot")
	}

	s.SetRules("", `{"name":"words","when":{"field":"content","op":"containsWord","value":"cheat codes"}}`)
	post := decidedPost(s, must(ada.CreatePost(s.Ctx, "", "Openings", "Which is best?", client.WithTags("help"))))
	must(ada.SetTags(s.Ctx, post.ID, "*", "cheat codes"))
	s.Get(operator, "/queue/"+s.TicketAbout(post.ID).ID.String()).
		Want(200, "Published version", "<bdi>help</bdi>", "cheat-codes",
			`Changed:</span> <span class="badge plain">Tags</span></p>`)

	must(s.Operator.EditPost(s.Ctx, insult.ID, "*", "Weekend plans", "A long walk."))
	must(s.Operator.SetTags(s.Ctx, insult.ID, "*"))
	s.Get(operator, "/posts/"+insult.ID.String()).Want(200, "Original text", "you-worthless-idiot")
}

func TestModeratorChangesOnlyTags(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	visitor := s.Client("", "")

	retag := func(p client.Post, tags ...string) client.Post {
		must(s.Operator.SetTags(s.Ctx, p.ID, "*", tags...))
		return must(ada.Post(s.Ctx, p.ID))
	}

	ticket := s.HeldTicket(ada, "")
	held := retag(client.Post{ID: ticket.Subject}, "links")
	assert.Equal(t, "a held post's status", held.Status, domain.Held)
	assert.Equal(t, "a held post's tags", held.Tags, "links")
	assert.Equal(t, "a held post has a moderator's edit", held.EditedByModerator, false)
	assert.Equal(t, "its ticket", must(s.Operator.Ticket(s.Ctx, ticket.ID)).State, domain.TicketOpen)
	s.Do(s.Operator.Token(), "POST", "/api/tickets/"+ticket.ID.String()+"/decide", `{"outcome":"reject"}`)
	form := "/posts/" + held.ID.String() + "/edit"
	page := s.Get(s.Operator.Token(), form)
	assert.Contains(t, form, page.Body, "Saving an edit can publish it.")

	_, fields := page.Form(form)
	fields.Set("title", testserver.HeldText)
	fields.Set("body", testserver.HeldText)
	fields.Set("tags", "spam")
	s.Do(s.Operator.Token(), "POST", form, fields.Encode()).WantRedirect() // without a reason

	rejected := must(ada.Post(s.Ctx, held.ID))
	assert.Equal(t, "a rejected post's status", rejected.Status, domain.Rejected)
	assert.Equal(t, "a rejected post's tags", rejected.Tags, "spam")

	bob := s.Member("bob")
	post := decidedPost(s, must(bob.CreatePost(s.Ctx, "", "Openings", "Wich is best?", client.WithTags("help"))))
	sorted := retag(post, "help", "theory")
	assert.Equal(t, "a published post's status", sorted.Status, domain.Approved)
	assert.Equal(t, "a published post has a moderator's edit", sorted.EditedByModerator, false)
	assert.Equal(t, "a published post has no edit time", sorted.EditedAt.IsZero(), true)
	s.Get("", "/api/search?q=theory").Want(200, post.ID.String())
	assert.Equal(t, "a stale edit",
		testserver.StatusOf(bob.SetTags(s.Ctx, post.ID, fmt.Sprintf(`"%d"`, post.Version), "help")), 412)

	fixed := decidedPost(s, must(bob.EditPost(s.Ctx, post.ID, "*", "Openings", "Which is best?")))
	assert.Equal(t, "the author's next edit", fixed.Status, domain.Approved)

	s.Do(bob.Token(), "PATCH", "/api/posts/"+post.ID.String(),
		`{"body":"`+testserver.HeldText+`","tags":["help","theory","unreviewed"]}`, "If-Match", "*")
	retag(post, "theory", "unreviewed", "openings")
	assert.Equal(t, "the published tags", must(visitor.Post(s.Ctx, post.ID)).Tags, "theory openings")
	s.Get("", "/api/search?q=unreviewed").Want(200, `"items":[]`)
}
