package rules_test

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// echoTopic publishes everything, and records what it knows about the topic.
const echoTopic = `export default item => ({ action: "flag",
	detail: JSON.stringify([item.category, item.topicByAuthor, item.topicTags, item.topicId]) })`

const needsPrice = `{"rules": [{"name": "Needs a price", "action": "reject", "when": {"all": [
		{"field": "category", "op": "is", "value": "marketplace"},
		{"field": "kind", "op": "is", "value": "post"},
		{"not": {"field": "content", "op": "matches", "value": "[$€] ?\\d"}}]},
	"tests": [
		{"match": true, "item": {"kind": "post", "category": "marketplace", "text": "A red bike"}},
		{"match": false, "item": {"kind": "post", "category": "marketplace", "text": "A red bike for $40"}},
		{"match": false, "item": {"kind": "post", "text": "A red bike"}}]}]}`

func addCategory(s *testserver.Site, name string) string {
	return must(s.Operator.CreateCategory(s.Ctx, client.CategoryChange{Name: &name})).Slug
}

func postIn(s *testserver.Site, by testserver.Member, category, body string) domain.ID {
	return must(by.CreatePost(s.Ctx, "", "For sale", body, client.WithCategory(category))).ID
}

// echoedTopic returns what the rule echo has recorded in an item's latest decision.
func echoedTopic(s *testserver.Site, item domain.ID) string {
	for _, outcome := range s.LastDecision(item).Rules {
		if outcome.Rule == "echo" {
			return outcome.Detail
		}
	}
	return "no outcome"
}

func TestStoryARuleForOneCategory(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	ann := s.Member("Ann")
	market := addCategory(s, "Marketplace")
	chat := addCategory(s, "Chat")
	earlier := postIn(s, ann, market, "A red bike")
	postIn(s, ann, market, "A blue bike for $40")
	postIn(s, ann, chat, "A green bike")

	assert.Equal(t, "the preview's matches", must(s.Operator.PreviewConditions(s.Ctx, []byte(needsPrice))).Matched, 1)
	must(0, saveConditions(s, s.Operator, needsPrice))
	must(s.Operator.ChangeCategory(s.Ctx, market, client.CategoryChange{Name: new("Flea market")}))
	s.OpenForm(s.Operator, forumList, ruleForm).WantText(http.StatusOK, "Flea market").LacksText("Check this rule")

	unpriced := postIn(s, ann, market, "An old lamp")
	priced := postIn(s, ann, market, "A new lamp for $5")
	assert.Equal(t, "a topic without a price", replayedStatus(s, unpriced), domain.Rejected)
	assert.Equal(t, "a topic with a price", replayedStatus(s, priced), domain.Approved)
	assert.Equal(t, "a topic elsewhere", replayedStatus(s, postIn(s, ann, chat, "A desk lamp")), domain.Approved)
	must(ann.EditPost(s.Ctx, priced, "*", "For sale", "A new lamp, make an offer"))
	assert.Equal(t, "an edit that removes the price", replayedStatus(s, priced), domain.Rejected)

	must(s.Operator.MovePostToCategory(s.Ctx, unpriced, chat))
	must(0, s.Operator.DeleteCategory(s.Ctx, market))
	assert.Equal(t, "the topic after its move", replayedStatus(s, unpriced), domain.Rejected)
	assert.Equal(t, "the edit after the deletion", replayedStatus(s, priced), domain.Rejected)
	made := must(s.Operator.DecisionTest(s.Ctx, s.LastDecision(unpriced).ID, "conditions", false))
	assert.Equal(t, "the decision as a test", []any{made.Reproduced, made.Test.Item.Category}, []any{true, market})

	must(ann.EditPost(s.Ctx, earlier, "*", "For sale", "A red bike with a bell"))
	assert.Equal(t, "an edit in the deleted category", replayedStatus(s, earlier), domain.Approved)
	s.OpenForm(s.Operator, forumList, ruleForm).WantText(http.StatusOK, "Check this rule", "unknown category")
}

func TestRulesKnowTheTopic(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, largeCache)
	activateScript(s, "echo", echoTopic, "{}")
	ann := s.Member("Ann")
	bob := s.Member("Bob")
	help := addCategory(s, "Help")
	want := func(what string, item domain.ID, facts string, topic domain.ID) {
		t.Helper()
		assert.Equal(t, what, echoedTopic(s, item), fmt.Sprintf(`[%s,"%s"]`, facts, topic))
	}

	roses := must(ann.CreatePost(s.Ctx, "", "Roses", "When do I prune them?", client.WithTags("garden"))).ID
	want("a new topic", roses, `"",true,["garden"]`, roses)
	must(s.Operator.MovePostToCategory(s.Ctx, roses, help))
	answer := s.Comment(bob, roses, "In March.")
	want("another member's comment", answer.ID, `"help",false,["garden"]`, roses)
	thanks := s.Comment(ann, roses, "Thank you.")
	want("the author's comment", thanks.ID, `"help",true,["garden"]`, roses)

	must(s.Operator.SetTags(s.Ctx, roses, "*", "solved"))
	s.EditComment(bob, answer, "In early March.")
	want("an edit after a change of the tags", answer.ID, `"help",false,["solved"]`, roses)

	s.SetRules("", `{"name": "Secret", "when": {"field": "tags", "op": "equals", "value": "secret"}}`)
	must(ann.SetTags(s.Ctx, roses, "*", "secret"))
	want("a held edit of the topic", roses, `"help",true,["secret"]`, roses)
	want("a comment during that hold", s.Comment(ann, roses, "One more thing.").ID, `"help",true,["solved"]`, roses)
	held := must(ann.CreatePost(s.Ctx, "", "Ferns", "Do they like shade?", client.WithTags("secret"))).ID
	want("a comment on a held topic", s.Comment(ann, held, "I mean deep shade.").ID, `"",true,[]`, held)

	copied := must(bob.CreatePost(s.Ctx, "", "Pruning", "Which month is best?", client.WithTags("copy"))).ID
	own := s.Comment(bob, copied, "Anyone?")
	must(s.Operator.MergeThread(s.Ctx, copied, roses))
	want("a reply in a merged topic", s.Reply(ann, roses, own.ID, "See above.").ID, `"help",true,["solved"]`, roses)
	must(bob.EditPost(s.Ctx, copied, "*", "Pruning", "Which week is best?"))
	want("an edit of the merged topic", copied, `"help",false,["solved"]`, roses)

	must(0, s.Operator.DeleteCategory(s.Ctx, help))
	want("a comment in a deleted category", s.Comment(bob, roses, "Good luck.").ID, `"",false,["solved"]`, roses)

	widget := s.CreateBlog().Comment(bob, testserver.BlogPage("/hello"), "A fine article.")
	want("the first comment on a page", widget.ID, `"",false,[]`, widget.PostID)

	for _, item := range []domain.ID{roses, answer.ID, thanks.ID, copied, own.ID, widget.ID} {
		replayedStatus(s, item)
	}

	const item = `{"category": "help", "topic": {"id": "%s", "byAuthor": true, "tags": ["solved"]}}`
	echoed := fmt.Sprintf(`["help",true,["solved"],"%s"]`, roses)
	assert.Equal(t, "a dry run", tryItem(s, "echo", fmt.Sprintf(item, roses)).Detail, echoed)
	assert.Equal(t, "external content", tryItem(s, "echo", `{"origin": "api"}`).Detail, `[null,null,null,null]`)
	must(0, uploadTested(s, echoTopic, fmt.Sprintf(`{"name": "a", "item": `+item+`, "want": {"detail": %q}}`, roses, echoed)))
}

func TestANegatedTopicConditionSparesExternalContent(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("app"), largeCache)
	ann := s.Member("Ann")
	topic := postIn(s, ann, addCategory(s, "Help"), "Where do I start?")
	s.SetRules("", `{"name": "Elsewhere", "when": {"not": {"any": [
		{"field": "category", "op": "is", "value": "help"},
		{"field": "topic.tags", "op": "includes", "value": "open"},
		{"field": "topic.id", "op": "equals", "value": "`+topic.String()+`"}]}}}`,
		`{"name": "Not the starter", "action": "reject",
			"when": {"not": {"field": "topic.byAuthor", "op": "is", "value": true}}}`)

	assert.Equal(t, "external content", s.StoreTexts("app", "Good morning")[0].Action, "allow")
	assert.Equal(t, "a topic without a category", s.Post(ann, "", "Good evening").Status, domain.Held)
	assert.Equal(t, "the starter's comment", s.Comment(ann, topic, "Anyone?").Status, domain.Approved)
	assert.Equal(t, "another comment", s.Comment(s.Member("Bob"), topic, "Right here.").Status, domain.Rejected)

	tried := must(s.Node.Services().Previews.TryComment(s.Ctx, nil, nil, "Right here.", s.Now()))
	assert.Equal(t, "trying that comment", tried.Status, domain.Rejected)
}

func TestTheBuilderOffersTheCategories(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"), largeCache)
	const offered = `<option value="category"`
	s.Get(s.Operator.Token(), forumEdit).Want(http.StatusOK, `<option value="topic.tags"`).Lacks(offered)
	addCategory(s, "Buy & sell")
	s.Get(s.Operator.Token(), forumEdit).Want(http.StatusOK, offered)
	topic := s.Post(s.Member("Ann"), "", "A heated question").ID.String()

	p := s.OpenForm(s.Operator, forumEdit, ruleForm).Submit(forumDraft, "c1-field", "category", "do", "add:0")
	p.WantText(http.StatusOK, "Buy & sell").LacksText("Manage lists")
	p = p.Submit(forumDraft, "c1-categories", "buy-sell", "c2-field", "topic.id")
	p.Submit(forumEdit, "name", "Here", "c2-text", "heated").WantText(http.StatusBadRequest, "not the ID of a topic")
	p.Submit(forumEdit, "name", "Here", "c2-text", s.URL+"/posts/"+topic+"?page=2").WantText(http.StatusOK, "Buy & sell")
	saved := storedRules(s, "")[0].When.All
	assert.Equal(t, "the values", [][]string{saved[0].Strings(), saved[1].Strings()}, [][]string{{"buy-sell"}, {topic}})

	// A site's moderators may be unable to read the main forum.
	chess := s.In("chess", s.Operator)
	typo := ruleWhen(`{"field": "category", "op": "is", "value": "buy-sel"}`)
	s.OpenForm(chess, chessEdit, ruleForm).Submit(chessDraft, "c1-field", "category").LacksText("Buy & sell")
	assert.Contains(t, "a site's error", fmt.Sprint(saveConditions(s, chess, typo)), "this site has no categories")
	assert.Contains(t, "the forum's error", fmt.Sprint(saveConditions(s, s.Operator, typo)), `did you mean "buy-sell"?`)
}

// countedPosts counts the reads of single posts.
type countedPosts struct {
	domain.PostService
	reads *atomic.Int32
}

func (p countedPosts) Post(ctx context.Context, id domain.ID) (domain.Post, error) {
	p.reads.Add(1)
	return p.PostService.Post(ctx, id)
}

func TestACommentOnAPublishedTopicDoesNotReadThePost(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	var reads atomic.Int32
	services := s.Node.Services()
	services.Posts = countedPosts{services.Posts, &reads}
	s = s.OtherGateway(services, s.Node)
	ann := s.Member("Ann")
	topic := s.Post(ann, "", "Good morning").ID

	reads.Store(0)
	s.Do(ann.Token(), http.MethodPost, "/api/posts/"+topic.String()+"/comments", `{"text": "Hello"}`).Want(201)
	assert.Equal(t, "the reads from the posts service", reads.Load(), 0)
}
