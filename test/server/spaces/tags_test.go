package spaces_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// setRules replaces the builder rules of a space.
func (s *site) setRules(space string, rules ...string) {
	must(s.as(s.Operator.Token(), space).SaveConditions(s.ctx, "*",
		client.ConditionsChange{Config: []byte(`{"rules":[` + strings.Join(rules, ",") + `]}`)}))
}

// decidedPost returns a post from the read model, with the decision about its new revision.
func (s *site) decidedPost(written client.Post) (p client.Post) {
	s.t.Helper()
	operator := s.as(s.Operator.Token(), written.Space)
	// Unlike a thread, the feed does not fall back to the posts service.
	found := must(operator.Feed(s.ctx, client.Page{IDs: []domain.ID{written.ID}})).Items
	if len(found) != 1 || found[0].Version <= written.Version {
		s.t.Fatalf("the feed has %+v, want the decided revision", found)
	}
	p = found[0]
	return p
}

func titlesOf(list client.List[client.Topic], err error) (titles []string) {
	for _, t := range must(list, err).Items {
		titles = append(titles, t.Post.Title)
	}
	return titles
}

func TestStoryTaggedTopics(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, moe := s.person("ada", "member", "chess"), s.person("moe", "moderator", "chess")
	chess, visitor, all := s.as(ada.Token(), "chess"), s.as("", ""), client.Page{}
	first := s.decidedPost(must(chess.CreateTaggedPost(s.ctx, "", "First", "A text", "End Games", "#help", "HELP")))
	s.decidedPost(must(ada.CreateTaggedPost(s.ctx, "", "Second", "Another text", "help")))
	s.equal("normalized", first.Tags, "end-games help")
	s.equal("a member's list", titlesOf(ada.TaggedTopics(s.ctx, "Help", all)), "[Second First]")
	s.equal("one space", titlesOf(chess.TaggedTopics(s.ctx, "help", all)), "[First]")
	s.equal("without the private space", titlesOf(visitor.TaggedTopics(s.ctx, "help", all)), "[Second]")
	next := must(ada.TaggedTopics(s.ctx, "help", client.Page{Limit: 1})).Next
	s.equal("the second page", titlesOf(ada.TaggedTopics(s.ctx, "help", client.Page{Cursor: next})), "[First]")
	s.expect(ada.Token(), "GET", "/api/topics?tag=%3Cb%3E", "", 200, `"items":[]`)
	s.expect(ada.Token(), "GET", "/?tag=a/b", "", 200, "No topic has this tag.")
	s.decidedPost(must(ada.CreateTaggedPost(s.ctx, "", "Third", "A third text", "Straße")))
	s.equal("another case", titlesOf(ada.TaggedTopics(s.ctx, "STRASSE", all)), "[Third]")
	s.expect(ada.Token(), "GET", "/search?kind=tag", "", 400, "The kind must be post or comment.")
	s.equal("a bad tag", statusOf(ada.SetTags(s.ctx, first.ID, "*", "<b>")), 400)

	path := "/posts/" + first.ID.String()
	s.expect(ada.Token(), "GET", path, "", 200, `href="/?tag=end-games"`)
	s.expect(ada.Token(), "GET", "/?tag=end-games", "", 200, ">First<", `href="/?tag=help"`)
	s.expect(ada.Token(), "GET", path+"/edit", "", 200, `value="end-games, help"`)
	s.expect(ada.Token(), "POST", "/new", "title=Kept&body=Kept+too&tags=a/b,+ok", 400, "Kept too", `value="a/b, ok"`)

	edited := s.decidedPost(must(ada.EditPost(s.ctx, first.ID, "*", "First", "A longer text")))
	s.equal("an edit without tags", edited.Tags, "end-games help")
	must(moe.SetTags(s.ctx, first.ID, "*", "solved"))
	s.equal("the old tag", titlesOf(chess.TaggedTopics(s.ctx, "help", all)), "[]")
	s.equal("the new tag", titlesOf(chess.TaggedTopics(s.ctx, "solved", all)), "[First]")
	must(ada.DeletePost(s.ctx, first.ID, "*"))
	s.equal("after the deletion", titlesOf(ada.TaggedTopics(s.ctx, "solved", all)), "[]")
}

func TestRulesReadAndSetTags(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, bob := s.person("ada", "member", "chess"), s.person("bob", "member", "chess")
	s.setRules("chess",
		`{"name":"words","when":{"field":"content","op":"containsWord","value":"cheat codes"}}`,
		`{"name":"sales","action":"reject","when":{"field":"tags","op":"equals","value":"for-sale"}}`,
		`{"name":"sort","action":"flag","label":"tag:openings",
			"when":{"field":"title","op":"containsWord","value":"gambit"}}`)
	write := func(title string, tags ...string) client.Post {
		return s.decidedPost(must(s.as(ada.Token(), "chess").CreateTaggedPost(s.ctx, "", title, "About "+title, tags...)))
	}
	sale := write("A board", "boards", "for sale")
	s.equal("a condition on tags", []any{sale.Status, write("Not for-sale", "boards").Status}, "[rejected approved]")
	s.equal("its replay", must(s.Operator.Replay(s.ctx, must(s.Operator.Decisions(s.ctx, sale.ID))[0].ID)).Same, true)

	post := write("A gambit", "help")
	s.equal("a rule's tag", post.Tags, "help openings")
	held := s.decidedPost(must(ada.SetTags(s.ctx, post.ID, "*", "cheat codes")))
	if held.Status != domain.Held || held.Tags != "cheat-codes openings" {
		t.Fatalf("a listed phrase in a tag: %+v", held)
	}
	s.equal("what others see", must(bob.Post(s.ctx, post.ID)).Tags, "help openings")
	s.equal("the held tag's list", titlesOf(bob.TaggedTopics(s.ctx, "cheat-codes", client.Page{})), "[]")
	s.equal("the published tag's list", titlesOf(bob.TaggedTopics(s.ctx, "help", client.Page{})), "[A gambit]")

	ticket := s.openTicketAbout(s.Operator, post.ID)
	must(s.Operator.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	s.equal("the tag is published", titlesOf(bob.TaggedTopics(s.ctx, "cheat-codes", client.Page{})) != nil, true)
	must(s.Operator.Undo(s.ctx, ticket.ID))
	s.equal("the tags after the undo", must(bob.Post(s.ctx, post.ID)).Tags, "help openings")
	s.equal("a moderator overrules the rule", must(s.Operator.SetTags(s.ctx, post.ID, "*")).Tags, "")
}

func TestStaffPagesShowTags(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, operator := s.person("ada", "member"), s.Operator.Token()
	insult := s.decidedPost(must(ada.CreateTaggedPost(s.ctx, "", "Weekend plans", "A walk.", "you-worthless-idiot")))
	s.equal("quotations in the reason", strings.Count(insult.Reason, "idiot"), 1)
	ticket := s.openTicketAbout(s.Operator, insult.ID).ID.String()
	decision := must(s.Operator.Decisions(s.ctx, insult.ID))[0].ID
	s.equal("the replay", must(s.Operator.Replay(s.ctx, decision)).Same, true)
	for _, path := range []string{"/queue/" + ticket, "/queue/bulk?outcome=approve&id=" + ticket,
		"/decisions/" + decision.String() + "/explanation"} {
		s.pageShows(operator, "en", path, "-<mark>idiot</mark></bdi>")
	}
	for _, path := range []string{"/queue", "/u/ada", "/people/" + ada.id.String() + "/posts"} {
		s.pageShows(operator, "en", path, "you-worthless-idiot")
	}

	s.setRules("", `{"name":"words","when":{"field":"content","op":"containsWord","value":"cheat codes"}}`)
	post := s.decidedPost(must(ada.CreateTaggedPost(s.ctx, "", "Openings", "Which is best?", "help")))
	must(ada.SetTags(s.ctx, post.ID, "*", "cheat codes"))
	s.pageShows(operator, "en", "/queue/"+s.openTicketAbout(s.Operator, post.ID).ID.String(), "Published version",
		"<bdi>help</bdi>", "cheat-codes", `Changed:</span> <span class="badge plain">Tags</span></p>`)

	must(s.Operator.EditPost(s.ctx, insult.ID, "*", "Weekend plans", "A long walk."))
	must(s.Operator.SetTags(s.ctx, insult.ID, "*"))
	s.pageShows(operator, "en", "/posts/"+insult.ID.String(), "Original text", "you-worthless-idiot")
}

func TestModeratorChangesOnlyTags(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada, visitor := s.person("ada", "member"), s.as("", "")
	retag := func(p client.Post, tags ...string) client.Post {
		must(s.Operator.SetTags(s.ctx, p.ID, "*", tags...))
		return must(ada.Post(s.ctx, p.ID))
	}
	ticket := s.held(ada, "")
	held := retag(client.Post{ID: ticket.Subject}, "links")
	s.equal("a held post", []any{held.Status, held.Tags, held.EditedByModerator}, "[held links false]")
	s.equal("its ticket", must(s.Operator.Ticket(s.ctx, ticket.ID)).State, domain.TicketOpen)
	s.Do(t, s.Operator.Token(), "POST", "/api/tickets/"+ticket.ID.String()+"/decide", `{"outcome":"reject"}`)
	form := "/posts/" + held.ID.String() + "/edit"
	page := s.Do(t, s.Operator.Token(), "GET", form, "")
	s.contains(form, page.Body, "Saving an edit can publish it.")
	_, fields := page.Form(form)
	fields.Set("title", shortened)
	fields.Set("body", shortened)
	fields.Set("tags", "spam")
	s.expect(s.Operator.Token(), "POST", form, fields.Encode(), 303) // without a reason
	rejected := must(ada.Post(s.ctx, held.ID))
	s.equal("a rejected post", []any{rejected.Status, rejected.Tags}, "[rejected spam]")

	bob := s.person("bob", "member")
	post := s.decidedPost(must(bob.CreateTaggedPost(s.ctx, "", "Openings", "Wich is best?", "help")))
	sorted := retag(post, "help", "theory")
	s.equal("a published post", []any{sorted.Status, sorted.EditedByModerator, sorted.EditedAt.IsZero()},
		"[approved false true]")
	s.expect("", "GET", "/api/search?q=theory", "", 200, post.ID.String())
	s.equal("a stale edit", statusOf(bob.SetTags(s.ctx, post.ID, fmt.Sprintf(`"%d"`, post.Version), "help")), 412)
	fixed := s.decidedPost(must(bob.EditPost(s.ctx, post.ID, "*", "Openings", "Which is best?")))
	s.equal("the author's next edit", fixed.Status, domain.Approved)

	s.Do(t, bob.Token(), "PATCH", "/api/posts/"+post.ID.String(),
		`{"body":"`+shortened+`","tags":["help","theory","unreviewed"]}`, "If-Match", "*")
	retag(post, "theory", "unreviewed", "openings")
	s.equal("the published tags", must(visitor.Post(s.ctx, post.ID)).Tags, "theory openings")
	s.expect("", "GET", "/api/search?q=unreviewed", "", 200, `"items":[]`)
}

// openTicketAbout returns the ticket about an item from a moderator's queue.
func (s *site) openTicketAbout(by *client.Client, item domain.ID) (found client.Ticket) {
	s.t.Helper()
	for _, found = range must(by.Tickets(s.ctx, client.TicketFilter{State: domain.TicketOpen}, client.Page{})).Items {
		if found.Subject == item {
			return found
		}
	}
	s.t.Fatal("the item has no open ticket")
	return found
}
