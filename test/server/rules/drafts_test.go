package rules_test

import (
	"fmt"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/browser"
	"ticketing/test/testutil/testserver"
)

var wantsPrice = []string{"reject: Add a **price**."}

func TestStoryRuleSpeaksBeforeSending(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("Ada")
	s.SetRules("", priceRule)
	check := func(body string) browser.Response { return s.Do(ada.Token(), "POST", "/api/drafts/check", body) }

	check(`{"title": "Bike", "text": "I am selling it."}`).Want(200, `"action":"reject"`, `strong`)
	check(`{"title": "Bike", "text": "I am selling it for $40."}`).Want(200, `{"notes":[]}`)
	check(`{"title": "Selling a bike", "text": ""}`).Want(200, "price")
	check(`{"text": "Selling"}`).Want(400, "Provide either a post or a title.")
	assert.Equal(t, "the tickets", len(s.OpenTickets()), 0)

	skipped := must(ada.CreatePost(s.Ctx, "", "Bike", "I am selling it."))
	s.WantPostStatus(ada, skipped, domain.Rejected)
}

func TestOnlyMarkedRulesAnswer(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("Ada").Client
	draft := client.Draft{Title: new("Bike"), Text: "Selling it. Write to ada@example.org. " + testserver.HeldText}
	assert.Equal(t, "the notes by default", draftNotes(s, ada, draft), nil)

	s.SetRules("", priceRule, `{"name": "Secret", "action": "reject", "priority": 9,
		"when": {"field": "text", "op": "containsWord", "value": "marmot"}}`)
	assert.Equal(t, "the notes", draftNotes(s, ada, draft), wantsPrice)
	draft.Text += " marmot"
	assert.Equal(t, "the notes when an unmarked rule decides", draftNotes(s, ada, draft), wantsPrice)

	change := client.RuleChange{Active: s.PluginDigest("personal-info"), BeforeSending: new(true)}
	must(s.Operator.SetRule(s.Ctx, "personal-info", "*", change))
	assert.Contains(t, "the notes with personal information", fmt.Sprint(draftNotes(s, ada, draft)), "email address")
	must(0, markPlugin(s, "personal-info", false))
	assert.Equal(t, "the notes without its mark", draftNotes(s, ada, draft), wantsPrice)
}

func TestRuleThatWouldRevealTooMuchCannotBeMarked(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.SetRules("", priceRule)
	assert.Contains(t, "marking spam", fmt.Sprint(markPlugin(s, "spam", true)), "spammers could test")
	assert.Contains(t, "marking the builder", fmt.Sprint(markPlugin(s, "conditions", true)), "one by one")

	for _, leaf := range []string{
		`"score.spam", "op": "gte", "value": 50`,
		`"labels", "op": "includes", "value": "insult"`,
		`"author.labels", "op": "includes", "value": "watch"`,
		`"linked.networkBanned", "op": "gte", "value": 1`,
		`"raid.similarAuthors", "op": "gte", "value": 2`,
		`"images.lists", "op": "includes", "value": "scams"`,
		`"model.score", "op": "gte", "value": 50`,
		`"reports", "op": "gte", "value": 1`,
	} {
		config := `{"rules": [{"name": "Price", "beforeSending": true, "when": {"not": {"field": ` + leaf + `}}}]}`
		assert.Contains(t, leaf, fmt.Sprint(saveConditions(s, s.Operator, config)), "only staff may know")
	}

	const nosy = `export default item => ({ action: "hold", detail: "Labels: " + item.authorLabels })`
	activateScript(s, "nosy", nosy, "{}")
	assert.Contains(t, "marking a script", fmt.Sprint(markPlugin(s, "nosy", true)), "author_labels")
	nosyVersion := must(s.Operator.Rule(s.Ctx, "nosy"))

	activateScript(s, "nosy", `export default item => ({ action: "hold", detail: "Wait." })`, "{}")
	must(0, markPlugin(s, "nosy", true))
	change := nosyVersion.Change()
	change.AllowOlder = true
	_, err := s.Operator.SetRule(s.Ctx, "nosy", "*", change)
	assert.Contains(t, "activating a version under the mark", fmt.Sprint(err), "author_labels")

	assert.Equal(t, "the mark after a rollback", must(s.Operator.Rollback(s.Ctx, "nosy", "")).BeforeSending, false)
	assert.Equal(t, "the notes", draftNotes(s, s.Member("Ada").Client, client.Draft{Title: new("Hi"), Text: "Hi"}), nil)
}

func TestCheckNeedsTheRightToPost(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("board"))
	s.SetRules("board", priceRule)
	ada := s.Member("Ada")
	dora := s.MemberOf("Dora", "member", "board")
	private := s.Post(s.Operator, "board", "For the board only.")
	public := s.Post(s.Operator, "", "For everybody.")
	status := func(by *client.Client, draft client.Draft) int {
		draft.Text = "Selling it."
		return testserver.StatusOf(by.CheckDraft(s.Ctx, draft))
	}

	assert.Equal(t, "a member's notes", draftNotes(s, dora.Client, client.Draft{Post: private.ID, Text: "Selling"}),
		wantsPrice)
	assert.Equal(t, "the notes on another site", draftNotes(s, dora.Client, client.Draft{Post: public.ID, Text: "Selling"}),
		nil)
	assert.Equal(t, "an outsider's comment", status(ada.Client, client.Draft{Post: private.ID}), 404)
	assert.Equal(t, "an outsider's topic", status(ada.Client, client.Draft{Title: new("A"), Space: "board"}), 400)
	assert.Equal(t, "a visitor's comment", status(s.Client("", ""), client.Draft{Post: public.ID}), 401)
	assert.Equal(t, "a visitor's topic", status(s.Client("", ""), client.Draft{Title: new("A")}), 401)
	assert.Equal(t, "somebody else's edit", status(ada.Client, client.Draft{Edit: public.ID}), 403)

	s.Do(s.Operator.Token(), "POST", "/api/categories", `{"name": "News", "staffThreads": true}`).WantSuccess()
	assert.Equal(t, "a staff category", status(ada.Client, client.Draft{Title: new("A"), Category: new("news")}), 403)
	s.Do(s.Operator.Token(), "PUT", "/api/posts/"+private.ID.String()+"/lock", "").WantSuccess()
	assert.Equal(t, "a locked topic", status(dora.Client, client.Draft{Post: private.ID}), 403)
	s.Suspend(ada)
	assert.Equal(t, "a banned member", status(ada.Client, client.Draft{Post: public.ID}), 403)
}

func TestGuestsCheckCreatesNoGuestAndNoPage(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	blog := s.CreateBlog()
	s.SetRules("blog", priceRule)
	draft := client.Draft{EmbedPage: testserver.BlogPage("/first"), Text: "Selling my bike.", GuestName: "Gil"}
	assert.Equal(t, "without guests", testserver.StatusOf(blog.Visitor.CheckDraft(s.Ctx, draft)), 401)

	settings := domain.EmbedSettings{Origins: []string{testserver.BlogOrigin}, Guests: domain.GuestsAllowed}
	must(blog.Operator.SetEmbedSettings(s.Ctx, settings))
	s.WaitIdle()
	before := commandsSent(s)
	assert.Equal(t, "the notes", draftNotes(s, blog.Visitor, draft), wantsPrice)
	assert.Equal(t, "the commands", commandsSent(s), before)

	s.Do("", "POST", "/api/drafts/check?space=blog", `{"url": "`+draft.URL+`", "text": "Selling"}`,
		"Origin", "https://elsewhere.example").Want(403)
}

func TestChecksAreRateLimited(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithRateLimits())
	s.SetRules("", priceRule)
	ada := s.Member("Ada")

	checks := 0
	for checks < 100 && s.Do(ada.Token(), "POST", "/api/drafts/check", `{"title": "A", "text": "B"}`).Status == 200 {
		checks++
	}
	assert.Equal(t, fmt.Sprint("the limit after ", checks, " checks"), checks >= 60 && checks < 100, true)
	must(ada.CreatePost(s.Ctx, "", "Bike", "Sending still works."))
}
