package spaces_test

import (
	"fmt"
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
)

// tells is a rule that publishes content with a word, and tells the author.
func tells(word, message string) string { return onWord(word, "notify", `"message":"`+message+`",`) }

func (s *site) messagesAre(p person, want ...string) {
	s.t.Helper()
	var got []string
	for _, n := range must(p.Notices(s.ctx, client.Page{Limit: 100})).Items {
		if n.Kind == "message" {
			got = append(got, n.Message)
		}
	}
	s.equal("the messages", got, want)
}

func TestStoryPublishAndTellTheAuthor(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	const advice = "Please name your <version>."
	const escaped = "Please name your &lt;version&gt;."
	s.conditions("", tells("crash", advice))

	p := s.post(ada, "", "A crash at startup")
	s.equal("the post", []any{p.Status, p.Reason}, []any{domain.Approved, ""})
	s.messagesAre(ada, advice)
	s.expect(ada.Token(), "GET", "/dashboard/notices", "", 200, "An automatic message about your post", escaped)
	s.expect(ada.Token(), "GET", "/posts/"+p.ID.String(), "", 200, escaped)
	s.equal("a visitor's page", strings.Contains(s.page("", "/posts/"+p.ID.String()), "Please name"), false)
	s.expect(s.Operator.Token(), "GET", "/decisions/"+s.lastDecision(p).ID.String()+"/explanation", "", 200,
		"told the author")
	s.equal("an appeal", statusOf(ada.Appeal(s.ctx, domain.KindPost, p.ID, "Why?")) >= 400, true)

	must(ada.EditPost(s.ctx, p.ID, "*", "A crash in 1.2", "It happens at startup."))
	for _, name := range []string{"bob", "cyd", "dee"} {
		must(s.person(name, "").Report(s.ctx, domain.KindPost, p.ID, "A duplicate."))
	}
	s.messagesAre(ada, advice)
	s.equal("the page after the edit", strings.Contains(s.page(ada.Token(), "/posts/"+p.ID.String()), escaped), false)

	comment := must(ada.CreateComment(s.ctx, "", p.ID, domain.ID{}, "Now there is a second crash."))
	s.messagesAre(ada, advice, advice)
	s.expect(ada.Token(), "GET", "/posts/"+p.ID.String(), "", 200, escaped)
	must(ada.DeleteComment(s.ctx, p.ID, comment.ID, "*"))
	s.messagesAre(ada, advice)
}

func TestHeldContentGetsItsMessageAtApproval(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	ada := s.person("ada", "")
	s.conditions("", tells("crash", "Name your version."), onWord("casino", "hold"), onLabel("trusted", "allow"))
	ticket := s.ticketAbout(s.post(ada, "", "A crash in the casino"))
	s.messagesAre(ada)

	must(s.Operator.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	s.messagesAre(ada, "Name your version.")
	s.expect(ada.Token(), "GET", "/api/users/me/notices", "", 200, `"kind":"approved"`)
	must(s.Operator.Undo(s.ctx, ticket.ID))
	s.messagesAre(ada)
	must(s.Operator.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	s.messagesAre(ada, "Name your version.")

	must(s.Operator.CreateAuthorLabel(s.ctx, "", client.NewAuthorLabel{User: ada.id, Name: "trusted"}))
	s.post(ada, "", "Yet another crash")
	s.messagesAre(ada, "Name your version.")
}

func TestMessagesInTheModerationAPI(t *testing.T) {
	t.Parallel()
	s, skip := newSiteWithClock(t)
	s.conditions("chess", tells("xylophone", "You wrote {{match}} there."), onWord("casino", "hold"))
	hook := must(s.Operator.CreateWebhook(s.ctx, client.NewWebhook{}))
	const told = "You wrote xylophone there."
	want := []string{told}

	s.equal("a stored item", s.says("1", "My xylophone").Messages, want)
	s.equal("a retry", s.says("1", "My xylophone").Messages, want)
	s.equal("the item", must(s.Operator.ExternalItem(s.ctx, "chess", "kim", "1")).Messages, want)
	edit := client.JudgedText{ID: "1", Keep: true, Revision: 2, Text: "Your xylophone",
		Author: client.Writer{ID: "kim"}}
	s.equal("an edit", must(s.Operator.Judge(s.ctx, "chess", edit)).Messages, "[]")

	s.equal("a held item", s.says("2", "A xylophone in a casino").Messages, "[]")
	approval := client.ExternalDecision{ID: "2", Decision: "approve"}
	s.equal("its approval", must(s.Operator.DecideExternal(s.ctx, "chess", approval)).Messages, want)
	s.equal("the approved item", must(s.Operator.ExternalItem(s.ctx, "chess", "kim", "2")).Messages, want)

	var events []string
	for _, e := range must(s.Operator.WebhookEvents(s.ctx, hook.ID, 0, client.Page{Limit: 100})).Items {
		if d := e.Event.Data; d.Messages != nil {
			events = append(events, d.Item.ID)
		}
	}
	s.equal("the events with messages", events, "[1 2]")

	keyed := `{"id":"3","keep":true,"text":"The xylophone","author":{"id":"kim"}}`
	s.Do(t, s.Operator.Token(), "POST", "/api/spaces/chess/judge", keyed, "Idempotency-Key", "item-three").Want(200, told)
	s.inBackup(true, told)
	for _, id := range []string{"1", "2", "3"} {
		s.until("the erasure", func() bool {
			return s.Do(t, s.Operator.Token(), "DELETE", "/api/spaces/chess/items?author=kim&id="+id, "").Status == 204
		})
	}
	s.inBackup(false, told)

	skip(1)
	for i := range domain.MaxDailyMessages + 1 {
		v := s.says("", fmt.Sprint("A xylophone with ", i, " bars"))
		s.equal(fmt.Sprint("whether check ", i, " has a message"), v.Messages != nil, i < domain.MaxDailyMessages)
	}
	skip(1)
	s.equal("the next day", s.says("", "One more xylophone").Messages, want)
}

func TestGuestsReadMessagesInTheWidget(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.conditions("", tells("crash", "Name your version."))
	b := s.embedding("", domain.GuestsHeld)
	gil, _ := b.Tokens("guestName", "Gil")
	other, _ := b.Tokens("guestName", "Gus")
	const page = "https://default.example/article"
	told := func(token string) bool {
		return strings.Contains(b.Fetch(token, "GET", "/api/embed/thread?url="+page, "").Want(200).Body, "Name your")
	}

	made := b.Fetch(gil, "POST", "/api/embed/comments", `{"url":"`+page+`","text":"I had a crash."}`).Want(201)
	s.equal("while it is held", told(gil), false)

	ticket := s.ticket(func(t client.Ticket) bool { return t.Subject.String() == made.Field("id") })
	must(s.Operator.Decide(s.ctx, ticket.ID, "*", "approve", ""))
	s.equal("who reads it", []bool{told(gil), told(other), told("")}, "[true false false]")
}
