package rules_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

// notifyRule is a rule that publishes content with a word, and tells the author.
func notifyRule(word, message string) string {
	return testserver.WordRule(word, "notify", `"message":"`+message+`",`)
}

func wantMessages(s *testserver.Site, p testserver.Member, want ...string) {
	s.T.Helper()
	var got []string
	for _, n := range must(p.Notices(s.Ctx, client.Page{Limit: 100})).Items {
		if n.Kind == "message" {
			got = append(got, n.Message)
		}
	}
	assert.Equal(s.T, "the messages", got, want)
}

func TestStoryPublishAndTellTheAuthor(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	const advice = "Please name your <version>."
	const escaped = "Please name your &lt;version&gt;."
	s.SetRules("", notifyRule("crash", advice))

	p := s.Post(ada, "", "A crash at startup")
	assert.Equal(t, "the post: status", p.Status, domain.Approved)
	assert.Equal(t, "the post: reason", p.Reason, "")
	wantMessages(s, ada, advice)
	s.Get(ada.Token(), "/dashboard/notices").Want(200, "An automatic message about your post", escaped)
	s.Get(ada.Token(), "/posts/"+p.ID.String()).Want(200, escaped)
	s.Get("", "/posts/"+p.ID.String()).Want(200).Lacks("Please name")
	s.Get(s.Operator.Token(), "/decisions/"+s.LastDecision(p.ID).ID.String()+"/explanation").
		Want(200, "told the author")
	assert.Equal(t, "an appeal", testserver.StatusOf(ada.Appeal(s.Ctx, domain.KindPost, p.ID, "Why?")) >= 400, true)

	must(ada.EditPost(s.Ctx, p.ID, "*", "A crash in 1.2", "It happens at startup."))
	for _, name := range []string{"bob", "cyd", "dee"} {
		must(s.Member(name).Report(s.Ctx, domain.KindPost, p.ID, "A duplicate."))
	}
	wantMessages(s, ada, advice)
	s.Get(ada.Token(), "/posts/"+p.ID.String()).Want(200).Lacks(escaped)

	comment := must(ada.CreateComment(s.Ctx, "", p.ID, domain.ID{}, "Now there is a second crash."))
	wantMessages(s, ada, advice, advice)
	s.Get(ada.Token(), "/posts/"+p.ID.String()).Want(200, escaped)
	must(ada.DeleteComment(s.Ctx, p.ID, comment.ID, "*"))
	wantMessages(s, ada, advice)
}

func TestHeldContentGetsItsMessageAtApproval(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	s.SetRules("", notifyRule("crash", "Name your version."), testserver.WordRule("casino", "hold"),
		onLabel("trusted", "allow"))
	ticket := s.TicketAbout(s.Post(ada, "", "A crash in the casino").ID)
	wantMessages(s, ada)

	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	wantMessages(s, ada, "Name your version.")
	s.Get(ada.Token(), "/api/users/me/notices").Want(200, `"kind":"approved"`)
	must(s.Operator.Undo(s.Ctx, ticket.ID))
	wantMessages(s, ada)
	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	wantMessages(s, ada, "Name your version.")

	must(s.Operator.CreateAuthorLabel(s.Ctx, "", client.NewAuthorLabel{User: ada.ID, Name: "trusted"}))
	s.Post(ada, "", "Yet another crash")
	wantMessages(s, ada, "Name your version.")
}

func TestMessagesInTheModerationAPI(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithSpaces("chess"))
	s.SetRules("chess", notifyRule("xylophone", "You wrote {{match}} there."), testserver.WordRule("casino", "hold"))
	hook := must(s.Operator.CreateWebhook(s.Ctx, client.NewWebhook{}))
	const told = "You wrote xylophone there."
	want := []string{told}

	assert.Equal(t, "a stored item", judgeByKim(s, "1", "My xylophone").Messages, want)
	assert.Equal(t, "a retry", judgeByKim(s, "1", "My xylophone").Messages, want)
	assert.Equal(t, "the item", must(s.Operator.ExternalItem(s.Ctx, "chess", "kim", "1")).Messages, want)
	edit := client.JudgedText{
		ID:       "1",
		Keep:     true,
		Revision: 2,
		Text:     "Your xylophone",
		Author:   client.Writer{ID: "kim"},
	}
	assert.Equal(t, "an edit", must(s.Operator.Judge(s.Ctx, "chess", edit)).Messages, nil)

	assert.Equal(t, "a held item", judgeByKim(s, "2", "A xylophone in a casino").Messages, nil)
	approval := client.ExternalDecision{ID: "2", Decision: "approve"}
	assert.Equal(t, "its approval", must(s.Operator.DecideExternal(s.Ctx, "chess", approval)).Messages, want)
	assert.Equal(t, "the approved item", must(s.Operator.ExternalItem(s.Ctx, "chess", "kim", "2")).Messages, want)

	var events []string
	for _, e := range must(s.Operator.WebhookEvents(s.Ctx, hook.ID, 0, client.Page{Limit: 100})).Items {
		if d := e.Event.Data; d.Messages != nil {
			events = append(events, d.Item.ID)
		}
	}
	assert.Equal(t, "the events with messages", events, []string{"1", "2"})

	keyed := `{"id":"3","keep":true,"text":"The xylophone","author":{"id":"kim"}}`
	s.Do(s.Operator.Token(), "POST", "/api/spaces/chess/judge", keyed, "Idempotency-Key", "item-three").Want(200, told)
	s.WantInBackup(told)
	for _, id := range []string{"1", "2", "3"} {
		s.Until("the erasure", func() bool {
			return s.Do(s.Operator.Token(), "DELETE", "/api/spaces/chess/items?author=kim&id="+id, "").Status == 204
		})
	}
	s.WantNotInBackup(told)

	skipDays(s, 1)
	for i := range domain.MaxDailyMessages + 1 {
		v := judgeByKim(s, "", fmt.Sprint("A xylophone with ", i, " bars"))
		assert.Equal(t, fmt.Sprint("whether check ", i, " has a message"), v.Messages != nil,
			i < domain.MaxDailyMessages)
	}
	skipDays(s, 1)
	assert.Equal(t, "the next day", judgeByKim(s, "", "One more xylophone").Messages, want)
}

func TestGuestsReadMessagesInTheWidget(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	s.SetRules("", notifyRule("crash", "Name your version."))
	b := s.Embed("", domain.GuestsHeld)
	gil, _ := b.Tokens("guestName", "Gil")
	other, _ := b.Tokens("guestName", "Gus")
	const page = "https://default.example/article"
	told := func(token string) bool {
		return strings.Contains(b.Fetch(token, "GET", "/api/embed/thread?url="+page, "").Want(200).Body, "Name your")
	}

	made := b.Fetch(gil, "POST", "/api/embed/comments", `{"url":"`+page+`","text":"I had a crash."}`).Want(201)
	assert.Equal(t, "while it is held", told(gil), false)

	ticket := s.Ticket(func(t client.Ticket) bool { return t.Subject.String() == made.Field("id") })
	must(s.Operator.Decide(s.Ctx, ticket.ID, "*", "approve", ""))
	assert.Equal(t, "the author sees it", told(gil), true)
	assert.Equal(t, "another guest sees it", told(other), false)
	assert.Equal(t, "a visitor sees it", told(""), false)
}

func TestWelcomeMessageIsSentOnce(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	const welcome = "Welcome!"
	const advice = "Name your version."
	s.SetRules("", testserver.WordRule("casino", "hold"), notifyRule("crash", advice),
		`{"name":"welcome","action":"notify","message":"`+welcome+`",
			"when":{"all":[{"field":"author.approved","op":"lt","value":1}]}}`)

	ada := s.Member("ada")
	first := s.Post(ada, "", "A crash in the casino")
	second := s.Post(ada, "", "The casino level ends with a crash")
	s.Decide(first.ID, "approve", "")
	s.Decide(second.ID, "approve", "")
	s.Post(ada, "", "Thanks for the quick fix")
	s.Get(ada.Token(), "/posts/"+first.ID.String()).Want(200, welcome, advice)
	s.Get(ada.Token(), "/posts/"+second.ID.String()).Want(200, advice).Lacks(welcome)
	notices := s.Get(ada.Token(), "/api/users/me/notices").Want(200).Body
	assert.Equal(t, "the greetings", strings.Count(notices, welcome), 1)

	bob := s.Member("bob")
	held := s.Post(bob, "", "Where is the casino?")
	s.Post(bob, "", "Hello from Lisbon")
	s.Decide(held.ID, "approve", "")
	wantMessages(s, bob, welcome)

	cyd := s.Member("cyd")
	undone := s.TicketAbout(s.Post(cyd, "", "My casino review").ID)
	must(s.Operator.Decide(s.Ctx, undone.ID, "*", "approve", ""))
	must(s.Operator.Undo(s.Ctx, undone.ID))
	s.Post(cyd, "", "Greetings from Oslo")
	wantMessages(s, cyd, welcome)
}

const (
	linkedMessage = `Read [the FAQ](/faq).\nOr <b>see</b> https://example.org/wiki`
	linkedHTML    = `/faq" rel="nofollow ugc noopener">the FAQ</a>.<br>Or &lt;b&gt;see&lt;/b&gt; <a href="https://example.org/wiki"`
)

func TestLinksInBuilderMessagesCanBeOpened(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	ada := s.Member("ada")
	message := `"message":"` + linkedMessage + `",`
	s.SetRules("", notifyRule("crash", linkedMessage), testserver.WordRule("pear", "reject", message),
		testserver.WordRule("plum", "hold", message))

	told := s.Post(ada, "", "A crash at startup")
	s.Get(ada.Token(), "/posts/"+told.ID.String()).Want(200, linkedHTML)
	s.Get(ada.Token(), "/dashboard/notices").Want(200, linkedHTML)
	s.Get("", "/posts/"+told.ID.String()).Want(200).Lacks("the FAQ")

	rejected := s.Post(ada, "", "A pear for sale")
	other := s.Post(ada, "", "Fruit in general")
	s.Comment(ada, other.ID, "I like a pear.")
	for _, page := range []string{"/posts/" + rejected.ID.String(), "/posts/" + other.ID.String(), "/dashboard/posts",
		"/dashboard/comments", "/appeal?post=" + rejected.ID.String(),
		"/statements/" + s.LastDecision(rejected.ID).ID.String()} {
		s.Get(ada.Token(), page).Want(200, linkedHTML)
	}
	s.Get(ada.Token(), "/dashboard/notices").Want(200).Lacks("[the FAQ]")

	s.Post(ada, "", "A plum for sale")
	s.Get(ada.Token(), "/").Want(200, linkedHTML)

	must(ada.Appeal(s.Ctx, domain.KindPost, rejected.ID, "It is a quince."))
	s.Decide(rejected.ID, "reject", "It is [a pear](/pear).")
	s.Get(ada.Token(), "/posts/"+rejected.ID.String()).Want(200, linkedHTML, "It is [a pear](/pear).")
}

func TestWidgetRendersOnlyBuilderMessages(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t)
	message := `"message":"` + linkedMessage + `",`
	s.SetRules("", notifyRule("crash", linkedMessage), testserver.WordRule("pear", "reject", message))
	activateScript(s, "echo", `export default ({text}) => text.includes("quince") ? {action: "reject", detail: text} : {}`, "{}")
	b := s.Embed("", domain.GuestsHeld)
	ada := s.Member("ada")
	token := s.WidgetToken(ada, "")
	const page = "https://default.example/article"
	for _, text := range []string{"I had a crash.", "I like a pear.", "A [quince](/quince) it is."} {
		b.Fetch(token, "POST", "/api/embed/comments", `{"url":"`+page+`","text":"`+text+`"}`).Want(201)
	}

	thread := b.Fetch(token, "GET", "/api/embed/thread?url="+page, "").Want(200, `"reason":"A [quince](/quince) it is."`)
	assert.Equal(t, "rendered messages", strings.Count(thread.Body, `"messageHtml"`), 1)
	assert.Equal(t, "rendered reasons", strings.Count(thread.Body, `"reasonHtml"`), 1)
	assert.Equal(t, "absolute links", strings.Count(thread.Body, s.URL+"/faq"), 2)
	b.Fetch("", "GET", "/api/embed/thread?url="+page, "").Want(200).Lacks("the FAQ")
	s.Get(ada.Token(), "/dashboard/comments").Want(200, "<bdi>A [quince](/quince) it is.</bdi>")
}
